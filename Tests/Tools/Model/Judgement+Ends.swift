extension Judgement {
    /// Checks the answer to a `flight.cancel`, and notes that the flight has ended unless it must be refused.
    mutating func judge(_ issued: Issued, ending flight: String, moveTo other: String, isForced: Bool) {
        let hasLeft = before.flights[flight].map { $0.departs <= phase.begins } ?? false
        guard hasLeft, !isForced else {
            check(issued, flight, allowed: [.done])
            if issued.isCertain { ended[flight] = other }
            return
        }
        check(issued, flight, allowed: [.refused("flight_departed")])
        if !issued.wantsReply { expectDeadLetter(issued.command.body, issued) }
    }

    /// Checks that each passenger of a cancelled flight has one seat on the other flight or one cancellation, that
    /// families stay together, and that nobody was cancelled while the other flight had room. Its passengers must be
    /// booked by a request alone, and the other flight must be empty.
    mutating func judgeEndedFlights() {
        if ended.isEmpty { return }
        var passengers: [String: [String: Oracle.Booking]] = [:]
        for (id, booking) in after.bookings where booking.isLive || booking.settled.reason == "flight_cancelled" {
            guard let flight = booking.contents.flight, ended[flight] != nil else { continue }
            passengers[flight, default: [:]][id] = booking
        }
        for (flight, other) in ended {
            // A cancelled flight has no seats, so that services before 0.3 take no bookings for it either.
            after.flights[flight]?.seats = 0
            after.cancelledFlights.insert(flight)
            judge(parties(of: passengers[flight] ?? [:]), from: flight, to: other)
        }
    }

    /// The request ids that move together: all under one address if one is a child's, and otherwise each by itself.
    private func parties(of passengers: [String: Oracle.Booking]) -> [[String]] {
        Dictionary(grouping: passengers) { $0.value.contents.email }.values.flatMap { family in
            let hasChild = family.contains { ($0.value.contents.age ?? .max) < before.rules.infantsBelow }
            return hasChild && family.count <= 9 ? [family.map(\.key)] : family.map { [$0.key] }
        }
    }

    private mutating func judge(_ parties: [[String]], from flight: String, to other: String) {
        var moved = 0
        var smallestLeft: Int?
        for party in parties {
            // A rejected one came after the end, or was pending and counted with its party.
            let live = party.filter { after.bookings[$0]?.isLive == true }
            let cancelled = live.filter { phase.outcomes[$0]?.cancelled != nil }
            for id in live { settle(id, movingTo: other) }
            moved += live.count - cancelled.count
            if cancelled.isEmpty { continue }
            smallestLeft = min(smallestLeft ?? .max, party.count)
            // A child that came after the end can't have kept the others together.
            if cancelled.count < live.count, live.count == party.count {
                report(flight, "of the family \(party.sorted()) only \(cancelled.sorted()) were cancelled")
            }
        }
        let seats = after.flights[other]?.seats ?? 0
        if moved > seats { report(flight, "\(moved) passengers moved to \(seats) seats of \(other)", .duplicated) }
        if let smallestLeft, moved + smallestLeft <= seats {
            report(
                flight, "\(smallestLeft) passengers were cancelled with \(moved) of \(seats) seats of \(other) taken")
        }
    }

    /// Takes over that a passenger was moved or cancelled.
    private mutating func settle(_ id: String, movingTo other: String) {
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
