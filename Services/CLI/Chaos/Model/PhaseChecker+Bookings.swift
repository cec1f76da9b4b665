extension PhaseChecker {
    /// Checks all requests with one request id. The first request to arrive is decided. Each later request is either a
    /// duplicate of it, or is refused for reusing the id.
    mutating func checkRequests(_ copies: [(SentRequest, IssuedCommand)], of id: String) {
        if let stored = before.bookings[id] {
            for (request, issued) in copies {
                let isDuplicate = contents(of: request).duplicates(stored.contents)
                checkReply(
                    issued, id, allowed: isDuplicate ? allowedReplies(stored, id) : [.refused("request_id_reused")])
                if !isDuplicate, !issued.wantsReply { expectDeadLetter(request.body, issued) }
            }
            return
        }
        guard let decided = phase.outcomes[id]?.decided else {
            if copies.contains(where: \.1.isAcknowledged) { report(id, "has no outcome", .lost) }
            return
        }
        // If the requests have different contents, any of them may have arrived first.
        let candidates = Set(copies.map { self.contents(of: $0.0) })
        let winners = candidates.filter { contents in
            contents.isEchoed(by: decided) && decisions(contents).contains { $0.allows(decided, before.rules) }
        }
        // Outcomes do not contain every field, so several candidates may match. The replies then show which was first.
        func isRefused(_ contents: Contents) -> Bool {
            copies.contains { self.contents(of: $0.0) == contents && $0.1.reply == .refused("request_id_reused") }
        }
        func isAccepted(_ contents: Contents) -> Bool {
            copies.contains { self.contents(of: $0.0) == contents && $0.1.reply != nil } && !isRefused(contents)
        }
        let likely = winners.first(where: isAccepted) ?? winners.first { !isRefused($0) }
        guard let winner = likely ?? winners.first else {
            let allowed = candidates.map { "\(decisions($0)) for \($0)" }.joined(separator: "; or ")
            report(id, "became \(decided); allowed: \(allowed)")
            // The outcome is stored anyway, so that this error is not reported again for every statistic.
            after.bookings[id] = candidates.first.map { makeBooking($0, decided) }
            return
        }
        let booking = makeBooking(winner, decided)
        after.bookings[id] = booking
        let replies = allowedReplies(booking, id).union([.pending])
        for (request, issued) in copies {
            let isDuplicate = contents(of: request).duplicates(winner)
            checkReply(issued, id, allowed: isDuplicate ? replies : [.refused("request_id_reused")])
            if issued.wantsReply { continue }
            if winners.count > 1, winners.contains(contents(of: request)) {
                // It is unknown which of the matching requests arrived first.
                after.possibleDeadLetters.insert(request.body)
            } else if !isDuplicate {
                expectDeadLetter(request.body, issued)
            }
        }
    }

    /// Creates the oracle's entry for a decided request.
    func makeBooking(_ contents: Contents, _ decided: Outcome) -> Oracle.Booking {
        let fares = contents.destination.map(faresInForce) ?? [nil]
        let isKnown = decided.reason != "unknown_destination" && fares != [nil]
        return Oracle.Booking(
            contents: contents, destination: isKnown ? contents.destination : nil, decided: decided)
    }

    /// The allowed replies to a duplicate request: the booking's current outcome, or its cancellation in this phase.
    private func allowedReplies(_ booking: Oracle.Booking, _ id: String) -> Set<Reply> {
        var replies: Set<Reply> = [.outcome(booking.outcome)]
        if let cancelled = phase.outcomes[id]?.cancelled { replies.insert(.outcome(cancelled)) }
        return replies
    }

    /// The possible results of a request, over all fares and schedules that were in force during the phase.
    func decisions(_ contents: Contents, keeping paid: Amounts? = nil) -> Set<Decision> {
        let fares = contents.destination.map(faresInForce) ?? [nil]
        let flights = contents.flight.map(schedulesInForce) ?? [nil]
        var decisions: Set<Decision> = []
        for time in [phase.begins, phase.ends] {
            for fare in fares {
                for flight in flights {
                    decisions.insert(.of(contents, at: time, fare: fare, flight: flight, keeping: paid))
                }
            }
        }
        if contents.isValid, let flight = contents.flight, flightAlternatives[flight] != nil {
            decisions.insert(.rejected("flight_cancelled"))
        }
        // Under a tariff, a flight whose destination has changed is not on sale until it has been priced again.
        if contents.isValid, phase.tariffSales != nil, Set(flights.compactMap { $0?.destination }).count > 1 {
            decisions.insert(.rejected("sale_closed"))
        }
        return decisions
    }

    /// Checks all records with one request id. The record must be stored exactly once, with its original values.
    mutating func checkRecords(_ copies: [(SentRecord, IssuedCommand)], of id: String) {
        for (_, issued) in copies { checkReply(issued, id, allowed: [.done]) }
        guard before.bookings[id] == nil, let record = copies.first?.0 else { return }
        guard let decided = phase.outcomes[id]?.decided else {
            if copies.contains(where: \.1.isAcknowledged) { report(id, "has no outcome", .lost) }
            return
        }
        let contents = Contents(record.request)
        let isCorrect =
            decided.status == .confirmed && decided.amounts == record.amounts && decided.points == 0
            && decided.isFirst != nil && contents.isEchoed(by: decided)
        if !isCorrect { report(id, "became \(decided), but was \(record)") }
        after.bookings[id] = Oracle.Booking(
            contents: contents, destination: contents.destination, decided: decided, isRecord: true)
    }

    /// Checks that exactly one confirmed booking of each customer is marked as the first.
    mutating func checkFirstBookings(_ requests: some Collection<String>) {
        var byAddress: [String: [(id: String, isFirst: Bool)]] = [:]
        for id in requests where before.bookings[id] == nil {
            guard let booking = after.bookings[id], booking.decided.status == .confirmed,
                let email = booking.contents.email
            else { continue }
            byAddress[email, default: []].append((id, booking.decided.isFirst == true))
        }
        for (email, bookings) in byAddress {
            let firsts = bookings.filter(\.isFirst).map(\.id)
            let expected = before.firstBookings[email] == nil ? 1 : 0
            if firsts.count != expected {
                report(email, "\(firsts.count) of \(bookings.map(\.id)) are first bookings, not \(expected)")
            }
            if before.firstBookings[email] == nil { after.firstBookings[email] = firsts.first ?? bookings.first?.id }
        }
    }
}
