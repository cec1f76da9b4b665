extension PhaseChecker {
    /// Checks all requests with one request id. The first request to arrive is decided. Each later request is either a
    /// duplicate of it, or is refused for reusing the id.
    mutating func checkRequests(_ copies: [(SentRequest, IssuedCommand)], of id: String) {
        if let stored = before.bookings[id] {
            for (request, issued) in copies {
                let isDuplicate = Contents(request, before.rules).duplicates(stored.contents)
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
        let candidates = Set(copies.map { Contents($0.0, before.rules) })
        let winners = candidates.filter { contents in
            contents.isEchoed(by: decided) && decisions(contents).contains { $0.allows(decided, before.rules) }
        }
        // Outcomes do not contain every field, so several candidates may match. The replies then show which was first.
        func isRefused(_ contents: Contents) -> Bool {
            copies.contains { Contents($0.0, before.rules) == contents && $0.1.reply == .refused("request_id_reused") }
        }
        func isAccepted(_ contents: Contents) -> Bool {
            copies.contains { Contents($0.0, before.rules) == contents && $0.1.reply != nil } && !isRefused(contents)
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
            let isDuplicate = Contents(request, before.rules).duplicates(winner)
            checkReply(issued, id, allowed: isDuplicate ? replies : [.refused("request_id_reused")])
            if issued.wantsReply { continue }
            if winners.count > 1, winners.contains(Contents(request, before.rules)) {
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

    /// Checks all cancellations of one request, which may be in flight together with the request itself.
    mutating func checkCancellations(
        _ copies: [(String, IssuedCommand)], of id: String, _ requests: [(SentRequest, IssuedCommand)]
    ) {
        let cancelled = phase.outcomes[id]?.cancelled
        guard let booking = after.bookings[id] else {
            if cancelled != nil { report(id, "was cancelled, but never confirmed") }
            for (_, issued) in copies where requests.isEmpty {
                checkReply(issued, id, allowed: [.refused("not_found")])
                if !issued.wantsReply { expectDeadLetter(Command.cancel(id).body, issued) }
            }
            // The request may never have arrived.
            if !requests.isEmpty { after.possibleDeadLetters.insert(Command.cancel(id).body) }
            return
        }
        let isNew = before.bookings[id] == nil
        let expected: Reply = booking.decided.status == .rejected ? .refused("not_confirmed") : .done
        let mayBeEarly = copies.filter { isNew && $0.1.mayPrecedeRequest }.map(\.1)
        let body = Command.cancel(id).body
        func followsRequest(_ issued: IssuedCommand) -> Bool { !isNew || !issued.mayPrecedeRequest }
        func mustTakeEffect(_ issued: IssuedCommand) -> Bool {
            let hasArrivedInTime = followsRequest(issued) && issued.isAcknowledged
            return hasArrivedInTime || issued.reply == .done
        }
        for (_, issued) in copies {
            if followsRequest(issued), issued.reply == .refused("not_found") {
                report(id, "its cancellation was answered not_found, though it followed the request", .misordered)
            } else {
                checkReply(issued, id, allowed: [expected, .refused("not_found")])
            }
        }
        if mayBeEarly.contains(where: { !$0.wantsReply }) { after.possibleDeadLetters.insert(body) }
        if booking.decided.status == .rejected || booking.isCancelled {
            if cancelled != nil, !booking.isCancelled { report(id, "was cancelled, but never confirmed") }
            return
        }
        if let cancelled {
            if cancelled != booking.cancelled {
                report(id, "was cancelled as \(cancelled), but had been \(booking.decided)")
            }
            after.bookings[id]?.isCancelled = true
        } else if copies.contains(where: { mustTakeEffect($0.1) }) {
            report(id, "was not cancelled", .lost)
        } else {
            // A cancellation without a `reply_to` becomes a dead letter if it arrives before its request.
            for (_, issued) in copies where !issued.wantsReply { expectDeadLetter(body, issued) }
        }
        let isRefused = copies.allSatisfy { $0.1.reply == .refused("not_found") && !$0.1.isRepeated }
        if cancelled != nil, isRefused { report(id, "was cancelled, though that was refused") }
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
