extension PhaseChecker {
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
        let flown = possibleDepartures(of: booking)
        var allowed: Set<Reply> = [.refused("not_found")]
        if flown.contains(false) {
            allowed.insert(booking.decided.status == .rejected ? .refused("not_confirmed") : .done)
        }
        if flown.contains(true) { allowed.insert(.refused("flight_departed")) }
        let mayBeEarly = copies.filter { isNew && $0.1.mayPrecedeRequest }.map(\.1)
        let body = Command.cancel(id).body
        func followsRequest(_ issued: IssuedCommand) -> Bool { !isNew || !issued.mayPrecedeRequest }
        func mustTakeEffect(_ issued: IssuedCommand) -> Bool {
            let hasArrivedInTime = followsRequest(issued) && issued.isAcknowledged
            return hasArrivedInTime && flown == [false] || issued.reply == .done
        }
        for (_, issued) in copies {
            if followsRequest(issued), issued.reply == .refused("not_found") {
                report(id, "its cancellation was answered not_found, though it followed the request", .misordered)
            } else {
                checkReply(issued, id, allowed: allowed)
            }
        }
        if (flown.count > 1 ? copies.map(\.1) : mayBeEarly).contains(where: { !$0.wantsReply }) {
            after.possibleDeadLetters.insert(body)
        }
        if booking.decided.status == .rejected || booking.isCancelled {
            if cancelled != nil, !booking.isCancelled { report(id, "was cancelled, but never confirmed") }
            return
        }
        if let cancelled {
            if cancelled != booking.cancelled {
                report(id, "was cancelled as \(cancelled), but had been \(booking.decided)")
            }
            if flown == [true] { report(id, "was cancelled without force after its flight had departed") }
            after.bookings[id]?.isCancelled = true
        } else if copies.contains(where: { mustTakeEffect($0.1) }) {
            report(id, "was not cancelled", .lost)
        } else {
            // A cancellation without a `reply_to` becomes a dead letter if it arrives before its request, or
            // after the departure.
            for (_, issued) in copies where !issued.wantsReply { expectDeadLetter(body, issued) }
        }
        let isRefused = copies.allSatisfy { $0.1.reply == .refused("not_found") && !$0.1.isRepeated }
        if cancelled != nil, isRefused { report(id, "was cancelled, though that was refused") }
    }

    /// Whether a confirmed booking's flight had departed, for all times and schedules of this phase.
    private func possibleDepartures(of booking: Oracle.Booking) -> Set<Bool> {
        guard booking.isLive, let flight = booking.contents.flight else { return [false] }
        let departures = schedulesInForce(flight).map { $0?.departs ?? .max }
        return Set(departures.flatMap { [$0 <= phase.begins, $0 <= phase.ends] })
    }
}
