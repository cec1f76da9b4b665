/// The reference model, which predicts what the system must store and reply after the commands that it was sent.
///
/// The oracle is based on the contract alone and shares no code with the services. The contract leaves some results
/// open, such as which request gets the last seat, or which of two simultaneous bookings is a customer's first. In
/// these cases the oracle accepts the published result if some order of the commands leads to it.
package struct Oracle: Sendable {
    /// A request that must be stored.
    package struct Booking: Sendable, Hashable {
        var contents: Contents
        /// The destination whose report counts the booking; nil if the request names none that was registered.
        package let destination: String?
        /// The confirmation or rejection.
        package let decided: Outcome
        /// Whether the booking came from a `booking.record`. Such a booking has no published outcome and earns no
        /// points.
        package var isRecord = false
        /// Whether a cancellation took effect after the confirmation.
        package internal(set) var isCancelled = false

        /// Whether the booking was cancelled together with its flight.
        var isFlightCancelled = false
        /// Whether the booking was cancelled by an exchange.
        var isExchanged = false
        /// The passenger's name, if it was corrected.
        package internal(set) var correctedName: String?
        /// The e-mail address, if it was corrected. The points stay with the original address.
        var correctedEmail: String?
        /// The last revision of each field that a change has set.
        var revisions: [String: Int] = [:]

        /// The current outcome.
        package var outcome: Outcome { isCancelled ? cancelled : corrected(decided) }
        /// The outcome that a cancellation of this booking must have.
        package var cancelled: Outcome {
            var outcome = decided.cancelled
            if isFlightCancelled { outcome.reason = "flight_cancelled" }
            if isExchanged { outcome.reason = "exchanged" }
            return corrected(outcome)
        }
        private func corrected(_ outcome: Outcome) -> Outcome {
            var outcome = outcome
            if let correctedName { outcome.echo["passenger_name"] = .text(correctedName) }
            if let correctedEmail { outcome.echo["email"] = .text(correctedEmail) }
            return outcome
        }
        /// Whether the booking is confirmed and not cancelled. Only such a booking has a seat and counts in all
        /// statistics.
        package var isLive: Bool { decided.status == .confirmed && !isCancelled }
        /// The loyalty points that the booking's price earns.
        func earned(by rules: Rules) -> Int { isRecord ? 0 : decided.amounts.map(rules.points) ?? 0 }
    }

    package let rules: Rules
    package internal(set) var destinations: [String: KnownDestination]
    package internal(set) var flights: [String: ScheduledFlight] = [:]
    var cancelledFlights: Set<String> = []
    /// The stored requests by id.
    package internal(set) var bookings: [String: Booking] = [:]
    /// The bodies that must be among the dead letters.
    package internal(set) var deadLetters: [[UInt8]] = []
    /// The bodies that may also be among the dead letters: unconfirmed commands, and commands that are refused in only
    /// some of the possible orders.
    package internal(set) var possibleDeadLetters: Set<[UInt8]> = []
    /// The request id of each customer's first booking, by lower-case e-mail address. Cancelled bookings are not
    /// removed.
    package internal(set) var firstBookings: [String: String] = [:]

    /// Starts with the destinations of a new database, unless other destinations are given.
    package init(destinations: [String: Fare] = Oracle.firstDestinations, rules: Rules = Rules()) {
        self.rules = rules
        self.destinations = destinations.mapValues { KnownDestination(fare: $0) }
    }

    /// The destinations of a new database.
    package static let firstDestinations = [
        "San Andrés": Fare(base: 32_000_000, tax: 2_560_000, petTax: 5_000_000),
        "Cartagena": Fare(base: 25_000_000, tax: 1_250_000, petTax: 4_000_000),
        "Bogotá": Fare(base: 18_000_000, tax: 720_000, petTax: 4_000_000),
        "Medellín": Fare(base: 19_000_000, tax: 760_000, petTax: 4_000_000),
        "Cali": Fare(base: 20_000_000, tax: 800_000, petTax: 4_000_000),
        "Santa Marta": Fare(base: 24_000_000, tax: 1_200_000, petTax: 4_000_000),
        "Leticia": Fare(base: 41_000_000, tax: 3_280_000, petTax: 6_000_000),
    ]

    /// Checks the results of a phase, and applies its commands to the oracle's state.
    /// - Returns: the results that break the rules. If there are any, the oracle's new state is only a guess.
    package mutating func check(_ phase: Phase) -> [Difference] {
        var checker = PhaseChecker(phase, of: self)
        checker.checkAll()
        self = checker.after
        return checker.differences
    }

    package func seatsTaken(on flight: String) -> Int { seatsTaken(on: [flight])[flight, default: 0] }

    /// Counts the taken seats of several flights. Flights without taken seats are omitted.
    package func seatsTaken(on flights: Set<String>) -> [String: Int] {
        var taken: [String: Int] = [:]
        for booking in bookings.values where booking.isLive {
            if let flight = booking.contents.flight, flights.contains(flight) { taken[flight, default: 0] += 1 }
        }
        return taken
    }

    /// The points and bookings of every customer who ever had a confirmed booking, by lower-case address.
    package var customers: [String: (points: Int, bookings: Int)] {
        var customers = firstBookings.mapValues { id in
            (points: bookings[id]?.isRecord == true ? 0 : rules.firstBookingPoints, bookings: 0)
        }
        for booking in bookings.values where booking.isLive {
            guard let email = booking.contents.email else { continue }
            customers[email, default: (0, 0)].points += booking.earned(by: rules)
            customers[email, default: (0, 0)].bookings += 1
        }
        return customers
    }

    /// The candies that a booking got with its confirmation; nil if none.
    package func candies(of booking: Booking) -> (count: Int, cost: Int)? {
        guard booking.decided.status == .confirmed, let age = booking.contents.age, age < rules.candyMaximumAge else {
            return nil
        }
        return (rules.candiesPerChild, rules.candiesPerChild * rules.candyCost)
    }

    // MARK: Reports

    /// The bookings that a report with these filters counts, by request id.
    package func bookings(to destination: String?, by publisher: String?) -> [String: Booking] {
        bookings.filter { id, booking in
            let matchesDestination = destination == nil || destination == booking.destination
            let matchesPublisher = publisher == nil || publisher == Publishers.names[Publishers.index(of: id)]
            return matchesDestination && matchesPublisher
        }
    }

    /// Computes a report, filtered by destination, days and publisher where given.
    package func statistics(
        of destination: String? = nil, days: ClosedRange<String>? = nil, publisher: String? = nil
    ) -> ReportStatistics {
        var statistics = ReportStatistics(counts: [:])
        var lines: [String: ReportStatistics.Line] = [:]
        for booking in bookings(to: destination, by: publisher).values {
            if let days, !days.contains(booking.decided.day) { continue }
            add(booking, to: &statistics)
            guard booking.isLive, let name = booking.contents.destination, let amounts = booking.decided.amounts else {
                continue
            }
            lines[name, default: .init(name)].bookings += 1
            lines[name, default: .init(name)].collected += amounts.total
            lines[name, default: .init(name)].tax += amounts.tax + amounts.petTax
        }
        // The contract does not specify how names are sorted. The model sorts them by code point, like all other data
        // that is not meant for people.
        statistics.lines = lines.values.sorted { left, right in
            if left.bookings != right.bookings { return left.bookings > right.bookings }
            return left.destination.unicodeScalars.lexicographicallyPrecedes(right.destination.unicodeScalars)
        }
        if destination == nil, days == nil, publisher == nil {
            statistics.customers = firstBookings.count
            statistics.preferred = statistics.lines.first?.destination
        }
        return statistics
    }

    private func add(_ booking: Booking, to statistics: inout ReportStatistics) {
        // The bonus points for a first booking are kept when that booking is cancelled.
        if booking.decided.isFirst == true, !booking.isRecord {
            statistics["loyalty_points"] += rules.firstBookingPoints
        }
        switch booking.outcome.status {
        case .rejected:
            statistics["bookings_rejected"] += 1
            statistics.rejections[booking.outcome.reason ?? "", default: 0] += 1
        case .cancelled: statistics["bookings_cancelled"] += 1
        case .confirmed:
            let contents = booking.contents
            let amounts = booking.decided.amounts
            statistics["bookings_confirmed"] += 1
            statistics["total_collected"] += amounts?.total ?? 0
            statistics["tax_collected"] += (amounts?.tax ?? 0) + (amounts?.petTax ?? 0)
            statistics["discounts"] += amounts?.discount ?? 0
            statistics["pets"] += contents.hasPet == true ? 1 : 0
            statistics["infants"] += (contents.age ?? .max) < rules.infantsBelow ? 1 : 0
            statistics["promotions"] += contents.hasPromotion == true ? 1 : 0
            statistics["loyalty_points"] += booking.earned(by: rules)
            statistics["candies"] += candies(of: booking)?.count ?? 0
            statistics["candy_cost"] += candies(of: booking)?.cost ?? 0
        }
    }
}
