import CarameloContract

/// Collects the bookings that resemble each row of a query. The rows are indexed, so that a booking is compared with
/// only a few of them.
struct SimilarBookings {
    private enum Journey: Hashable {
        case flight(String)
        case address(String)
    }

    private enum Key: Hashable {
        case age(Int, Journey)
        case name([Unicode.Scalar], Journey)
    }

    /// The maximum number of bookings for one row.
    private static let limit = 20

    private let rows: [AlikeQuery.Row]
    private let people: [Person?]
    private var index: [Key: [Int]] = [:]
    private var bookings: [AlikeAnswer.Booking] = []
    /// For each row, the positions in ``bookings``, and the number of fields in which each differs from the row.
    private var matches: [[(position: Int, distance: Int)]]

    init(to rows: [AlikeQuery.Row]) {
        self.rows = rows
        people = rows.map(\.ticket.passenger)
        matches = rows.map { _ in [] }
        for case (let position, let person?) in people.enumerated() {
            let journey = rows[position].ticket.flight.map(Journey.flight) ?? .address(person.email)
            let keys = person.adjacentAges.map { Key.age($0, journey) } + [.name(person.normalName, journey)]
            for key in keys { index[key, default: []].append(position) }
        }
    }

    /// The positions of the rows that may be for the passenger of a booking.
    func rows(near person: Person, onFlight flight: String?) -> Set<Int> {
        var found: Set<Int> = []
        for case let journey? in [flight.map(Journey.flight), .address(person.email)] {
            for key in [Key.age(person.age, journey), .name(person.normalName, journey)] {
                for position in index[key] ?? [] where people[position]?.mayBe(person) == true {
                    found.insert(position)
                }
            }
        }
        return found
    }

    mutating func add(_ booking: AlikeAnswer.Booking, to positions: Set<Int>) {
        let positions = positions.filter { rows[$0].ticket.hasSameJourney(as: booking.ticket) }
        for position in positions {
            matches[position].append((bookings.count, rows[position].ticket.differences(from: booking.ticket).count))
        }
        if !positions.isEmpty { bookings.append(booking) }
    }

    /// The bookings of a row, closest and latest first. Most of the equal bookings that earlier equal rows account for
    /// are skipped.
    subscript(position: Int) -> [AlikeAnswer.Booking] {
        let sorted = matches[position].sorted {
            ($0.distance, -bookings[$0.position].number) < ($1.distance, -bookings[$1.position].number)
        }
        let skipped = min(max(0, rows[position].rank - Self.limit / 2), sorted.count { $0.distance == 0 })
        return sorted.dropFirst(skipped).prefix(Self.limit).map { bookings[$0.position] }
    }
}
