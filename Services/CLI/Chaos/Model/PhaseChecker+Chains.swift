extension PhaseChecker {
    /// Checks that the links of a chain took effect in order. The chain's request must have been checked already.
    mutating func checkChain(_ sent: SentChain) {
        let trace = phase.traces[sent.chain.subject] ?? Trace()
        switch sent.chain.links.first?.command {
        case .request?: checkBookingChain(sent, trace)
        case .set?: checkFareChain(sent, trace)
        default: checkScheduleChain(sent, trace)
        }
    }

    /// The state of the search: the booking, and the number of its `booking.changed` events that are accounted for.
    private struct Progress: Hashable {
        var booking: BookingState
        var published = 0
    }

    private mutating func checkBookingChain(_ sent: SentChain, _ trace: Trace) {
        let id = sent.chain.subject
        // A lost request has been reported already.
        guard let booking = after.bookings[id] else { return allowDeadLetters(sent.chain.links[...]) }
        let isCancelled = phase.outcomes[id]?.cancelled != nil
        let isConfirmed = booking.decided.status == .confirmed
        // Without a message id, a redelivered change looks like a new change, so its event may be published again.
        let mayRepeat = !sent.isUndisturbed && sent.chain.links.contains { $0.messageID == nil }
        let changes = mayRepeat ? nil : trace.changes
        let refusal = moveRule(to: booking.contents.destination)
        let start = Progress(booking: BookingState(booking))
        let search = OrderSearch(sent: sent, start: start) { progress, link in
            let former = progress.booking.details
            let reply = progress.booking.apply(link.command, messageID: link.messageID, refusal)
            guard let changes, progress.booking.details != former else { return reply }
            progress.published += 1
            return changes.dropFirst(progress.published - 1).first == progress.booking.details ? reply : nil
        } isFinal: { progress in
            let state = progress.booking
            let detailsMatch = state.details == trace.details || !isConfirmed
            let statusMatches = (state.status == .cancelled) == isCancelled
            let eventsMatch = progress.published == (changes?.count ?? 0)
            return detailsMatch && state.comment == trace.comment && statusMatches && eventsMatch
        }
        let seen = "\(trace.details), \(isCancelled ? "" : "not ")cancelled, comment \(trace.comment ?? "none")"
        checkExplanations(search, seen: "\(seen), announced \(trace.changes ?? [])")
        if mayRepeat, let last = trace.changes?.last, last != trace.details {
            report(id, "is \(trace.details), but its last change was announced as \(last)", .lost)
        }
        guard isConfirmed else { return }
        // The observed state is adopted even if it is wrong, so that one error is not reported again for every
        // statistic.
        after.bookings[id]?.correct(to: trace.details)
        after.bookings[id]?.isCancelled = isCancelled
    }

    private mutating func checkFareChain(_ sent: SentChain, _ trace: Trace) {
        checkSettings(sent, result: trace.fare) { command in
            guard case .set(let change) = command else { return nil }
            return (change.fare, change.revision)
        }
        after.destinations[sent.chain.subject] = trace.fare.map { KnownDestination(fare: $0) }
    }

    private mutating func checkScheduleChain(_ sent: SentChain, _ trace: Trace) {
        checkSettings(sent, result: trace.flight) { command in
            guard case .schedule(let change) = command else { return nil }
            let departs = TimeParser.milliseconds(change.departs) ?? 0
            let flight = ScheduledFlight(destination: change.destination, departs: departs, seats: change.seats)
            return (flight, change.revision)
        }
        after.flights[sent.chain.subject] = trace.flight
    }

    /// Checks a chain whose links all set the values of one new flight or destination.
    private mutating func checkSettings<Values: Hashable>(
        _ sent: SentChain, result: Values?, read: @escaping (Command) -> (values: Values, revision: Int?)?
    ) {
        let search = OrderSearch(sent: sent, start: SettingState<Values>()) { state, link in
            read(link.command).map { state.set($0.values, revision: $0.revision, messageID: link.messageID) }
        } isFinal: { state in
            state.values == result
        }
        checkExplanations(search, seen: result.map { "\($0)" } ?? "unknown")
    }

    /// Reports a finding if no allowed order explains the chain. Otherwise, expects a dead letter for each refused link
    /// that has no `reply_to`.
    private mutating func checkExplanations<State>(_ search: OrderSearch<State>, seen: String) {
        let sent = search.sent
        let links = sent.chain.links
        let explanations = search.explanations(.orderAndReplies)
        if explanations.isEmpty {
            let problem = "is \(seen); after \(sent.description)"
            if !search.explanations(.order).isEmpty {
                report(sent.chain.subject, "has a wrong answer, and " + problem)
            } else {
                report(sent.chain.subject, problem, search.explanations(.effects).isEmpty ? .lost : .misordered)
            }
            return allowDeadLetters(links[...])
        }
        let confirmedCount = min(sent.confirmed, sent.resentFrom ?? .max)
        allowDeadLetters(links[confirmedCount...])
        for (index, link) in links.enumerated().prefix(confirmedCount) where !link.wantsReply {
            // Cancelling a rejected booking leaves nothing to do, so it causes no dead letter.
            if case .cancel = link.command { continue }
            let refusals = explanations.count { $0.contains(index) }
            if refusals == explanations.count {
                after.deadLetters.append(link.command.body)
            } else if refusals > 0 {
                after.possibleDeadLetters.insert(link.command.body)
            }
        }
    }

    private mutating func allowDeadLetters(_ links: ArraySlice<Chain.Link>) {
        for link in links where !link.wantsReply {
            if case .request = link.command { continue }
            after.possibleDeadLetters.insert(link.command.body)
        }
    }
}

extension SentChain: CustomStringConvertible {
    /// The links with their replies, for the text of a finding.
    package var description: String {
        let links = chain.links.enumerated().map { index, link in
            let what =
                switch link.command {
                case .request: "request"
                case .cancel: "cancel"
                case .comment(_, let text): "comment \(text)"
                case .change(let change): "change \(change.details)" + (change.revision.map { " r\($0)" } ?? "")
                default: String(decoding: link.command.body, as: UTF8.self)
                }
            return what + (link.messageID.map { " #\($0)" } ?? "") + (replies[index].map { " → \($0)" } ?? "")
        }
        let keys = chain.isNamed ? ", with named keys" : ""
        return "[\(links.joined(separator: "; "))]" + keys + (resentFrom.map { ", sent again from \($0)" } ?? "")
    }
}
