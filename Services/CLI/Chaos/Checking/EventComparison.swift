import CarameloContract
import CarameloModel

/// Compares the published events with the events that the oracle expects.
package struct EventComparison {
    private let oracle: Oracle
    private let seen: SeenEvents
    private let events: Set<String>
    private let mayBeMissing: Set<String>
    package private(set) var differences: [Difference]

    /// The names of all events about a booking.
    package static let allEvents: Set = [
        "booking.confirmed", "booking.rejected", "booking.cancelled", "booking.accepted", "booking.priced",
        "candy.accounted", "loyalty.awarded", "customer.registered", "booking.changed",
    ]

    /// - Parameters:
    ///   - events: the events that the probe listened to.
    ///   - mayBeMissing: events whose cause was lost with a deleted queue.
    package init(_ oracle: Oracle, _ seen: SeenEvents, events: Set<String> = allEvents, mayBeMissing: Set<String> = [])
    {
        self.oracle = oracle
        self.seen = seen
        self.events = events
        self.mayBeMissing = mayBeMissing
        differences = seen.differences
        for (id, booking) in oracle.bookings { check(id, booking) }
        for id in seen.byRequest.keys where oracle.bookings[id] == nil {
            differences.append(Difference(id, "has events, but no request"))
        }
        for (id, changes) in seen.changes where !seen.hasAllChanges(id) {
            differences.append(Difference(id, "its changes were announced as \(changes.keys.sorted())", .lost))
        }
        checkBookingNumbers()
    }

    /// Checks that no two requests have the same booking number.
    private mutating func checkBookingNumbers() {
        var owners: [Int64: String] = [:]
        for id in oracle.bookings.keys where oracle.bookings[id]?.isRecord == false {
            guard let event = seen.event("booking.confirmed", of: id) ?? seen.event("booking.rejected", of: id) else {
                continue
            }
            guard let number = event.integer("booking_number") else {
                differences.append(Difference(id, "has no booking number"))
                continue
            }
            if let other = owners.updateValue(id, forKey: number) {
                differences.append(Difference(id, "has the booking number of \(other)"))
            }
        }
    }

    private mutating func check(_ id: String, _ booking: Oracle.Booking) {
        if booking.isRecord { return checkRecord(id, booking) }
        let wasConfirmed = booking.decided.status == .confirmed
        let candies = oracle.candies(of: booking)
        let points = booking.decided.points ?? 0
        let isFirst = booking.decided.isFirst == true
        let expected: [String: Bool] = [
            "booking.confirmed": wasConfirmed, "booking.rejected": !wasConfirmed,
            "booking.cancelled": booking.isCancelled, "booking.accepted": wasConfirmed, "booking.priced": wasConfirmed,
            "candy.accounted": candies != nil, "loyalty.awarded": points > 0, "customer.registered": isFirst,
        ]
        for (name, isExpected) in expected where events.contains(name) {
            let wasSeen = seen.event(name, of: id) != nil
            guard wasSeen != isExpected else { continue }
            if isExpected, mayBeMissing.contains(name) { continue }
            let problem = "\(isExpected ? "no" : "a") \(name), but the booking is \(booking.outcome)"
            differences.append(Difference(id, problem, isExpected ? .lost : .unexpected))
        }
        let others = Set((seen.byRequest[id] ?? [:]).keys).subtracting(expected.keys)
        if !others.isEmpty { differences.append(Difference(id, "unknown events: \(others)")) }
        let outcomes = seen.outcomes[id] ?? Outcomes()
        if let decided = outcomes.decided, decided != booking.decided {
            differences.append(Difference(id, "was announced as \(decided), but is \(booking.decided)"))
        }
        if let cancelled = outcomes.cancelled, cancelled != booking.cancelled {
            differences.append(Difference(id, "was cancelled as \(cancelled), but was \(booking.decided)"))
        }
        if events.contains("booking.changed"), let name = booking.correctedName,
            seen.changes[id]?.values.contains(where: { $0.name == name }) != true
        {
            differences.append(Difference(id, "its name \(name) was not announced", .lost))
        }
        guard let amounts = booking.decided.amounts else { return }
        compare("booking.accepted", id, ["base_fare": amounts.base, "tax": amounts.tax, "pet_tax": amounts.petTax])
        compare("booking.priced", id, ["discount": amounts.discount, "total_price": amounts.total])
        compare("loyalty.awarded", id, ["points": points])
        if let candies { compare("candy.accounted", id, ["count": candies.count, "cost": candies.cost]) }
        let address = seen.event("customer.registered", of: id)?.string("email")?.lowercased()
        if let address, oracle.firstBookings[address] != id {
            differences.append(Difference(id, "registers \(address), who had booked before"))
        }
    }

    /// A record causes no events except `candy.accounted`. Even that event may be missing if the record was cancelled
    /// before its candies were counted.
    private mutating func checkRecord(_ id: String, _ booking: Oracle.Booking) {
        let seenNames = Set((seen.byRequest[id] ?? [:]).keys)
        let others = seenNames.subtracting(["candy.accounted"])
        if !others.isEmpty { differences.append(Difference(id, "is a record, but has the events \(others)")) }
        guard events.contains("candy.accounted"), !mayBeMissing.contains("candy.accounted") else { return }
        let candies = oracle.candies(of: booking)
        if candies == nil, !seenNames.isEmpty {
            differences.append(Difference(id, "a candy.accounted for a passenger who is not a child"))
        }
        if candies != nil, seenNames.isEmpty, !booking.isCancelled {
            differences.append(Difference(id, "no candy.accounted for a child", .lost))
        }
        if let candies { compare("candy.accounted", id, ["count": candies.count, "cost": candies.cost]) }
    }

    /// Compares the integer fields of an event with the expected values, if the event was received.
    private mutating func compare(_ name: String, _ id: String, _ fields: [String: Int]) {
        guard let event = seen.event(name, of: id) else { return }
        for (field, value) in fields where event.integer(field) != Int64(value) {
            let body = String(decoding: event.body, as: UTF8.self)
            differences.append(Difference(id, "\(name) should have \(field) \(value): \(body)"))
        }
    }
}
