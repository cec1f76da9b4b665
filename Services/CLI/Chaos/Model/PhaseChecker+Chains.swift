extension PhaseChecker {
    /// Checks that the links of a chain took effect in their order. Its request must have been judged.
    mutating func checkChain(_ sent: SentChain) {
        let trace = phase.traces[sent.chain.subject] ?? Trace()
        switch sent.chain.links.first?.command {
        case .request?: checkBookingChain(sent, trace)
        case .set?: checkFareChain(sent, trace)
        default: checkScheduleChain(sent, trace)
        }
    }

    /// A booking, and how many of its changes have been announced.
    private struct Progress: Hashable {
        var booking: BookingState
        var published = 0
    }

    private mutating func checkBookingChain(_ sent: SentChain, _ trace: Trace) {
        let id = sent.chain.subject
        // A request that is lost has been reported.
        guard let booking = after.bookings[id] else { return allowDeadLetters(sent.chain.links[...]) }
        let isCancelled = phase.outcomes[id]?.cancelled != nil
        let isConfirmed = booking.decided.status == .confirmed
        // Without an id nobody can tell a redelivered change from a new one, so it may be announced again.
        let mayRepeat = !sent.isUndisturbed && sent.chain.links.contains { $0.messageID == nil }
        let changes = mayRepeat ? nil : trace.changes
        let refusal = moveRule(to: booking.contents.destination)
        let search = OrderSearch(sent: sent, start: Progress(booking: BookingState(booking))) { progress, link in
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
        // Also if it is wrong, so that one error isn't reported again for every figure.
        after.bookings[id]?.correct(to: trace.details)
        after.bookings[id]?.isCancelled = isCancelled
    }

    private mutating func checkFareChain(_ sent: SentChain, _ trace: Trace) {
        let search = OrderSearch<KnownDestination?>(sent: sent, start: nil) { known, link in
            guard case .set(let change) = link.command else { return nil }
            guard isNewer(change.revision, than: known?.revision) else {
                return link.outdated(isConflict: change.revision == known?.revision && change.fare != known?.fare)
            }
            known = KnownDestination(fare: change.fare, revision: change.revision ?? known?.revision)
            return .done
        } isFinal: { known in
            known?.fare == trace.fare
        }
        checkExplanations(search, seen: trace.fare.map { "\($0)" } ?? "unknown")
        after.destinations[sent.chain.subject] = trace.fare.map { KnownDestination(fare: $0) }
    }

    private mutating func checkScheduleChain(_ sent: SentChain, _ trace: Trace) {
        let search = OrderSearch<ScheduledFlight?>(sent: sent, start: nil) { flight, link in
            guard case .schedule(let change) = link.command else { return nil }
            let new = ScheduledFlight(
                destination: change.destination, departs: TimeParser.milliseconds(change.departs) ?? 0,
                seats: change.seats,
                revision: change.revision ?? flight?.revision)
            guard isNewer(change.revision, than: flight?.revision) else {
                return link.outdated(isConflict: change.revision == flight?.revision && new != flight)
            }
            flight = new
            return .done
        } isFinal: { flight in
            var flight = flight
            flight?.revision = nil
            return flight == trace.flight
        }
        checkExplanations(search, seen: trace.flight.map { "\($0)" } ?? "unknown")
        after.flights[sent.chain.subject] = trace.flight
    }

    /// Reports a chain that no allowed order explains, and expects the refused links without a `reply_to` as dead
    /// letters.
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
            // The cancellation of a rejected booking has nothing left to do.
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

extension Chain.Link {
    /// The result of a revision that is not new. The stored revision with other values needs a reply or a dead letter.
    fileprivate func outdated(isConflict: Bool) -> Reply {
        isConflict && !wantsReply ? .refused("revision_reused") : .superseded
    }
}

extension SentChain: CustomStringConvertible {
    /// The links with their answers, for a finding.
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
