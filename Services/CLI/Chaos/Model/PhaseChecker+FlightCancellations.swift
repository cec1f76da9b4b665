extension PhaseChecker {
    /// Checks the answer to a `flight.cancel`, and notes that the flight has ended unless it must be refused.
    mutating func checkFlightCancellation(
        _ issued: IssuedCommand, of flight: String, moveTo alternatives: [String], isForced: Bool
    ) {
        let hasLeft = before.flights[flight].map { $0.departs <= phase.begins } ?? false
        guard hasLeft, !isForced else {
            checkReply(issued, flight, allowed: [.done])
            if issued.isAcknowledged { flightAlternatives[flight] = alternatives }
            return
        }
        checkReply(issued, flight, allowed: [.refused("flight_departed")])
        if !issued.wantsReply { expectDeadLetter(issued.command.body, issued) }
    }

    /// Checks that each passenger of a cancelled flight has one seat on another flight or one cancellation, that
    /// families stay together, and that each party got the first flight with room. The passengers must be booked by a
    /// request alone, and the other flights must be empty.
    mutating func checkCancelledFlights() {
        if flightAlternatives.isEmpty { return }
        var passengers: [String: [String: Oracle.Booking]] = [:]
        for (id, booking) in after.bookings where booking.isLive || booking.decided.reason == "flight_cancelled" {
            guard let flight = booking.contents.flight, flightAlternatives[flight] != nil else { continue }
            passengers[flight, default: [:]][id] = booking
        }
        for (flight, alternatives) in flightAlternatives {
            // A cancelled flight has no seats, so that services before 0.3 take no bookings for it either.
            after.flights[flight]?.seats = 0
            after.cancelledFlights.insert(flight)
            checkMoves(of: parties(of: passengers[flight] ?? [:]), from: flight, to: alternatives)
        }
    }

    /// The request ids that move together: all under one address if one is a child's, and otherwise each by itself.
    private func parties(of passengers: [String: Oracle.Booking]) -> [[String]] {
        Dictionary(grouping: passengers) { $0.value.contents.email }.values.flatMap { family in
            let hasChild = family.contains { ($0.value.contents.age ?? .max) < before.rules.infantsBelow }
            return hasChild && family.count <= 9 ? [family.map(\.key)] : family.map { [$0.key] }
        }
    }

    private mutating func checkMoves(of parties: [[String]], from flight: String, to alternatives: [String]) {
        var free = alternatives.map { after.flights[$0]?.seats ?? 0 }
        // Each party with the position of its new flight. A cancelled party is behind the last flight.
        var placements: [(party: [String], position: Int)] = []
        for party in parties {
            // A rejected one came after the end, or was pending and counted with its party.
            let live = party.filter { after.bookings[$0]?.isLive == true }
            let positions = live.map { id in
                if phase.outcomes[id]?.cancelled != nil { return alternatives.count }
                return alternatives.firstIndex { $0 == phase.traces[id]?.details.flight } ?? 0
            }
            for (id, position) in zip(live, positions) {
                recordMove(id, movingTo: alternatives.dropFirst(position).first)
                if position < alternatives.count { free[position] -= 1 }
            }
            if let last = positions.max() { placements.append((party, last)) }
            // A child that came after the end can't have kept the others together.
            if Set(positions).count > 1, live.count == party.count {
                report(flight, "the family \(party.sorted()) was separated")
            }
        }
        for (position, alternative) in alternatives.enumerated() {
            if free[position] < 0 {
                report(flight, "\(-free[position]) passengers too many moved to \(alternative)", .duplicated)
            }
            if let skipped = placements.first(where: { $0.position > position && $0.party.count <= free[position] }) {
                report(
                    flight,
                    "\(skipped.party.sorted()) did not move to \(alternative), which has \(free[position]) free seats"
                )
            }
        }
    }

    /// Takes over that a passenger was moved or cancelled.
    private mutating func recordMove(_ id: String, movingTo alternative: String?) {
        guard let observed = phase.outcomes[id]?.cancelled else {
            after.bookings[id]?.contents.flight = alternative
            return
        }
        after.bookings[id]?.isCancelled = true
        after.bookings[id]?.isFlightCancelled = true
        if let booking = after.bookings[id], observed != booking.outcome {
            report(id, "was cancelled as \(observed), but was \(booking.decided)")
        }
    }
}
