extension PhaseChecker {
    /// Checks the reply to a `flight.cancel`, and records the cancellation unless it must be refused.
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

    /// Checks that each passenger of a cancelled flight was either moved or cancelled, that families stayed together,
    /// and that each party got the first alternative with enough seats. The passengers must have been booked by single
    /// requests, and the alternative flights must be empty.
    mutating func checkCancelledFlights() {
        if flightAlternatives.isEmpty { return }
        var passengers: [String: [String: Oracle.Booking]] = [:]
        for (id, booking) in after.bookings where booking.isLive || booking.decided.reason == "flight_cancelled" {
            guard let flight = booking.contents.flight, flightAlternatives[flight] != nil else { continue }
            passengers[flight, default: [:]][id] = booking
        }
        for (flight, alternatives) in flightAlternatives {
            // A cancelled flight has no seats.
            after.flights[flight]?.seats = 0
            after.cancelledFlights.insert(flight)
            checkMoves(of: parties(of: passengers[flight] ?? [:]), from: flight, to: alternatives)
        }
    }

    /// Divides the request ids into parties that move together. Up to nine passengers with the same e-mail address are
    /// one party if they include a child. Every other passenger moves alone.
    private func parties(of passengers: [String: Oracle.Booking]) -> [[String]] {
        Dictionary(grouping: passengers) { $0.value.contents.email }.values.flatMap { family in
            let hasChild = family.contains { ($0.value.contents.age ?? .max) < before.rules.infantsBelow }
            return hasChild && family.count <= 9 ? [family.map(\.key)] : family.map { [$0.key] }
        }
    }

    private mutating func checkMoves(of parties: [[String]], from flight: String, to alternatives: [String]) {
        var free = alternatives.map { after.flights[$0]?.seats ?? 0 }
        // Each party with the index of its new flight in `alternatives`. The index of a cancelled party is
        // `alternatives.count`.
        var placements: [(party: [String], position: Int)] = []
        for party in parties {
            // A rejected request either arrived after the flight was cancelled, or was pending and counted with its
            // party.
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
            // A family with a rejected member is exempt: a child who arrived too late cannot have kept it together.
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

    /// Records in the oracle that a passenger was moved or cancelled, and checks the cancellation's outcome.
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
