import CarameloModel

/// Compares the observed state of the system with the state that the oracle expects.
package struct StateComparison {
    private let oracle: Oracle
    private let observed: Observations
    package private(set) var differences: [Difference] = []

    /// - Parameter undelivered: the bodies of the refused commands whose replies may have been undeliverable.
    package init(_ oracle: Oracle, _ observed: Observations, undelivered: Set<[UInt8]> = []) {
        self.oracle = oracle
        self.observed = observed
        compareBookings()
        for (filter, report) in observed.reports {
            let expected = oracle.statistics(of: filter.destination, days: filter.days, publisher: filter.publisher)
            differences += report.differences(from: expected, subject: "\(filter)")
        }
        for (filter, ledger) in observed.ledgers { differences += ledger.differences(from: oracle, filter) }
        compareFlights()
        compareCustomers()
        compareDestinations()
        compareDeadLetters(allowing: oracle.possibleDeadLetters.union(undelivered))
    }

    private mutating func report(_ subject: String, _ problem: String, _ kind: Difference.Kind = .unexpected) {
        differences.append(Difference(subject, problem, kind))
    }

    private mutating func compareBookings() {
        for (id, booking) in oracle.bookings {
            guard let actual = observed.bookings[id]?.outcome else {
                report(id, "no outcome, but \(booking.outcome)", .lost)
                continue
            }
            if actual != booking.outcome { report(id, "\(actual), but \(booking.outcome)") }
            if booking.isLive { compareDeparture(of: id) }
        }
        for (id, stored) in observed.bookings where oracle.bookings[id] == nil && stored.outcome != nil {
            report(id, "is stored, but was never requested: \(stored)")
        }
    }

    private mutating func compareDeparture(of id: String) {
        guard let actual = observed.bookings[id], let departs = actual.departs else { return }
        let scheduled = actual.flight.flatMap { oracle.flights[$0] }
        if departs != scheduled?.departs { report(id, "departs at \(departs), but its flight does not") }
    }

    private mutating func compareFlights() {
        let allTaken = oracle.seatsTaken(on: Set(oracle.flights.keys))
        for (id, scheduled) in oracle.flights {
            guard let actual = observed.flights[id] else {
                report(id, "is unknown", .lost)
                continue
            }
            let seats = scheduled.seats
            let taken = allTaken[id, default: 0]
            if actual.taken != taken {
                report(id, "\(actual.taken) seats taken, not \(taken)", .of(actual.taken, insteadOf: taken))
            }
            if actual.taken > seats { report(id, "\(actual.taken) of \(seats) seats taken") }
            if let held = actual.held, let free = actual.free, held != 0 || free < actual.scheduled.seats - actual.taken
            {
                report(id, "\(held) seats held and \(free) free after all holds have ended", .blocked)
            }
            let isAsScheduled =
                actual.scheduled.destination == scheduled.destination && actual.scheduled.departs == scheduled.departs
                && actual.scheduled.seats == seats && actual.scheduled.baseFare == scheduled.baseFare
            if !isAsScheduled { report(id, "\(actual.scheduled), but \(scheduled)") }
        }
    }

    private mutating func compareCustomers() {
        let customers = oracle.customers
        for (email, expected) in customers {
            guard let actual = observed.customers[email] else {
                report(email, "is unknown", .lost)
                continue
            }
            if actual.points != expected.points {
                report(
                    email, "\(actual.points) points, not \(expected.points)",
                    .of(actual.points, insteadOf: expected.points))
            }
            if actual.bookings != expected.bookings {
                report(
                    email, "\(actual.bookings) bookings, not \(expected.bookings)",
                    .of(actual.bookings, insteadOf: expected.bookings))
            }
        }
        for (email, actual) in observed.customers where customers[email] == nil {
            report(email, "is a customer without a confirmed booking: \(actual)")
        }
    }

    private mutating func compareDestinations() {
        for (name, known) in oracle.destinations {
            guard let actual = observed.destinations[name] else {
                report(name, "is unknown", .lost)
                continue
            }
            if actual != known.fare { report(name, "\(actual), but \(known.fare)") }
        }
        for name in observed.destinations.keys where oracle.destinations[name] == nil {
            report(name, "is known, but was never set")
        }
    }

    /// Checks that the bodies of the dead letters are exactly the expected bodies, byte for byte.
    private mutating func compareDeadLetters(allowing possible: Set<[UInt8]>) {
        func text(_ body: [UInt8]) -> String { String(decoding: body.prefix(160), as: UTF8.self) }
        var expected: [[UInt8]: Int] = [:]
        for body in oracle.deadLetters { expected[body, default: 0] += 1 }
        for letter in observed.deadLetters {
            if let missing = expected[letter.body], missing > 0 {
                expected[letter.body] = missing - 1
            } else if possible.contains(letter.body) {
                continue
            } else if expected[letter.body] != nil {
                report(text(letter.body), "is an extra dead letter", .duplicated)
            } else {
                report(text(letter.body), "is a dead letter (\(letter.reason))", .bystander)
            }
        }
        for (body, missing) in expected where missing > 0 {
            report(text(body), "\(missing) dead letters are missing", .lost)
        }
    }
}
