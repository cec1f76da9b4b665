import CarameloContract

/// Collects the bookings that resemble each row of a query, or did so before they were changed, and those on flights
/// that overlap in time. The rows are indexed, so that a booking is compared with only a few of them.
struct SimilarBookings {
    private enum Journey: Hashable {
        case flight(String)
        /// The sales of an address, for a row without a flight.
        case address(String)
        /// The seats of an address on other flights.
        case otherFlights(String)
    }

    private enum Key: Hashable {
        case age(Int, Journey)
        case name([Unicode.Scalar], Journey)
    }

    private struct Match {
        /// The position in ``SimilarBookings/bookings``.
        let position: Int
        /// The number of fields in which the booking differs from the row.
        let distance: Int
        /// Whether the booking's own values resemble the row.
        let isSimilar: Bool
    }

    /// The maximum number of bookings for one row.
    private static let limit = 20

    private let rows: [AlikeQuery.Row]
    private let people: [Person?]
    private let flights: AlikeFlights
    private var index: [Key: [Int]] = [:]
    private var bookings: [BookingVersions] = []
    private var matches: [[Match]]

    init(to rows: [AlikeQuery.Row], on flights: AlikeFlights) {
        self.rows = rows
        self.flights = flights
        people = rows.map(\.ticket.passenger)
        matches = rows.map { _ in [] }
        for case (let position, let person?) in people.enumerated() {
            let flight = rows[position].ticket.flight
            var journeys = [flight.map(Journey.flight) ?? .address(person.email)]
            if flight != nil, !flights.overlapping.isEmpty { journeys.append(.otherFlights(person.email)) }
            for journey in journeys {
                let keys = person.adjacentAges.map { Key.age($0, journey) } + [.name(person.normalName, journey)]
                for key in keys { index[key, default: []].append(position) }
            }
        }
    }

    /// Whether a row may be for the passenger of a booking that has never changed.
    func hasRow(near person: Person, onFlight flight: String?) -> Bool {
        !rows(near: person, journeys(of: person, onFlight: flight)).isEmpty
    }

    mutating func add(_ versions: BookingVersions) {
        let passengers = ([versions.present.ticket] + versions.former).compactMap { ticket in
            ticket.passenger.map { (person: $0, flight: ticket.flight) }
        }
        let allJourneys = Set(passengers.flatMap { journeys(of: $0.person, onFlight: $0.flight) })
        let position = bookings.count
        for row in Set(passengers.flatMap { rows(near: $0.person, allJourneys) }) {
            let (ticket, closest) = (rows[row].ticket, versions.closest(to: rows[row].ticket))
            let isSimilar = ticket.resembles(versions.booking.ticket)
            guard isSimilar || ticket.resembles(closest) || overlaps(ticket, versions.booking) else { continue }
            let distance = ticket.differences(from: closest).count
            if bookings.count == position { bookings.append(versions) }
            matches[row].append(Match(position: position, distance: distance, isSimilar: isSimilar))
        }
    }

    /// Adds the bookings of a row to its result, closest and latest first. Most of the equal bookings that earlier
    /// equal rows account for are skipped.
    func complete(_ result: inout AlikeAnswer.Result, ofRow row: Int) {
        let sorted = matches[row].sorted {
            ($0.distance, -bookings[$0.position].booking.number) < ($1.distance, -bookings[$1.position].booking.number)
        }
        let skipped = min(max(0, rows[row].rank - Self.limit / 2), sorted.count { $0.distance == 0 })
        let listed = sorted.dropFirst(skipped).prefix(Self.limit)
        let ticket = rows[row].ticket
        let similar = result.list(listed.filter(\.isSimilar).map { bookings[$0.position] }, for: ticket)
        let related = result.list(listed.filter { !$0.isSimilar }.map { bookings[$0.position] }, for: ticket)
        result.similar = similar
        result.related = related.isEmpty ? nil : related
        result.leg = flights.leg(of: ticket)
    }

    private func journeys(of person: Person, onFlight flight: String?) -> [Journey] {
        guard let flight else { return [.address(person.email)] }
        let others: [Journey] = flights.overlapping.contains(flight) ? [.otherFlights(person.email)] : []
        return [.address(person.email), .flight(flight)] + others
    }

    /// The positions of the rows that may be for a person.
    private func rows(near person: Person, _ journeys: some Sequence<Journey>) -> Set<Int> {
        let keys = journeys.flatMap { [Key.age(person.age, $0), .name(person.normalName, $0)] }
        return Set(keys.flatMap { index[$0] ?? [] }).filter { people[$0]?.mayBe(person) == true }
    }

    /// Whether the passenger of a ticket has a seat under the same address on a flight that overlaps in time.
    private func overlaps(_ ticket: Ticket, _ booking: AlikeAnswer.Booking) -> Bool {
        guard booking.isActive, let own = flights.leg(of: ticket), let other = flights.leg(of: booking.ticket) else {
            return false
        }
        return own.overlaps(other) && ticket.email?.lowercased() == booking.ticket.email?.lowercased()
            && ticket.mayHavePassenger(of: booking.ticket)
    }
}
