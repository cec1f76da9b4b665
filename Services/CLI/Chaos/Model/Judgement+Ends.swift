extension Judgement {
    /// Checks the answer to a `flight.cancel`, and notes that the flight has ended unless it must be refused.
    mutating func judge(_ issued: Issued, ending flight: String, moveTo others: [String], isForced: Bool) {
        let hasLeft = before.flights[flight].map { $0.departs <= phase.begins } ?? false
        guard hasLeft, !isForced else {
            check(issued, flight, allowed: [.done])
            if issued.isCertain { ended[flight] = others }
            return
        }
        check(issued, flight, allowed: [.refused("flight_departed")])
        if !issued.wantsReply { expectDeadLetter(issued.command.body, issued) }
    }

    /// Checks that each passenger of a cancelled flight has one seat on another flight or one cancellation, that
    /// families stay together, and that each party got the first flight with room. The passengers must be booked by a
    /// request alone, and the other flights must be empty.
    mutating func judgeEndedFlights() {
        if ended.isEmpty { return }
        var passengers: [String: [String: Oracle.Booking]] = [:]
        for (id, booking) in after.bookings where booking.isLive || booking.settled.reason == "flight_cancelled" {
            guard let flight = booking.contents.flight, ended[flight] != nil else { continue }
            passengers[flight, default: [:]][id] = booking
        }
        for (flight, others) in ended {
            // A cancelled flight has no seats, so that services before 0.3 take no bookings for it either.
            after.flights[flight]?.seats = 0
            after.cancelledFlights.insert(flight)
            judge(parties(of: passengers[flight] ?? [:]), from: flight, to: others)
        }
    }

    /// The request ids that move together: all under one address if one is a child's, and otherwise each by itself.
    private func parties(of passengers: [String: Oracle.Booking]) -> [[String]] {
        Dictionary(grouping: passengers) { $0.value.contents.email }.values.flatMap { family in
            let hasChild = family.contains { ($0.value.contents.age ?? .max) < before.rules.infantsBelow }
            return hasChild && family.count <= 9 ? [family.map(\.key)] : family.map { [$0.key] }
        }
    }

    private mutating func judge(_ parties: [[String]], from flight: String, to others: [String]) {
        var free = others.map { after.flights[$0]?.seats ?? 0 }
        // Each party with the position of its new flight. A cancelled party is behind the last flight.
        var places: [(party: [String], position: Int)] = []
        for party in parties {
            // A rejected one came after the end, or was pending and counted with its party.
            let live = party.filter { after.bookings[$0]?.isLive == true }
            let positions = live.map { id in
                if phase.outcomes[id]?.cancelled != nil { return others.count }
                return others.firstIndex { $0 == phase.traces[id]?.details.flight } ?? 0
            }
            for (id, position) in zip(live, positions) {
                settle(id, movingTo: others.dropFirst(position).first)
                if position < others.count { free[position] -= 1 }
            }
            if let last = positions.max() { places.append((party, last)) }
            // A child that came after the end can't have kept the others together.
            if Set(positions).count > 1, live.count == party.count {
                report(flight, "the family \(party.sorted()) was separated")
            }
        }
        for (position, other) in others.enumerated() {
            if free[position] < 0 {
                report(flight, "\(-free[position]) passengers too many moved to \(other)", .duplicated)
            }
            if let skipped = places.first(where: { $0.position > position && $0.party.count <= free[position] }) {
                report(
                    flight, "\(skipped.party.sorted()) did not move to \(other), which has \(free[position]) free seats"
                )
            }
        }
    }

    /// Takes over that a passenger was moved or cancelled.
    private mutating func settle(_ id: String, movingTo other: String?) {
        guard let told = phase.outcomes[id]?.cancelled else {
            after.bookings[id]?.contents.flight = other
            return
        }
        after.bookings[id]?.isCancelled = true
        after.bookings[id]?.lostFlight = true
        if let booking = after.bookings[id], told != booking.outcome {
            report(id, "was cancelled as \(told), but was \(booking.settled)")
        }
    }
}
