import CarameloContract
import CarameloPostgres

/// The names and addresses that a booking has had, and the passenger's other bookings to which they lead. It is read
/// before the booking is erased, because the erasure destroys these links.
///
/// A cancelled or rejected booking cannot be changed, so it keeps its address when the passenger corrects that address.
struct PassengerTrace {
    let booking: StoredBooking
    /// In lower case, including the addresses of the bookings that this booking has replaced.
    private(set) var addresses: Set<String> = []
    private var names: Set<String> = []
    /// The numbers of the passenger's other bookings in this trip. They are erased too.
    private(set) var legs: [Int] = []
    /// The numbers of such bookings in other trips. They are only reported, because a former address may be an
    /// agency's, and the booking may be a namesake's.
    private(set) var related: [Int] = []

    private init(_ booking: StoredBooking) {
        self.booking = booking
        for details in [booking.details, booking.originalDetails] {
            add(name: details.passengerName, address: details.email)
        }
        add(name: nil, address: booking.customer)
    }

    private mutating func add(name: String?, address: String?) {
        if let name { names.insert(Text.folded(name)) }
        if let address, !address.isEmpty { addresses.insert(address.lowercased()) }
    }

    /// Whether a booking under one of the ``addresses`` has the same passenger. A former name counts only if that
    /// booking can no longer be renamed, because a name such as `TBA` also stands for other passengers.
    private func hasPassenger(of other: Booking, inSameTrip: Bool) -> Bool {
        guard let name = other.passengerName.map(Text.folded) else { return false }
        if let age = booking.passengerAge, let otherAge = other.passengerAge, abs(age - otherAge) > 1 { return false }
        let isFinal = other.status == .cancelled || other.status == .rejected
        return name == booking.passengerName.map(Text.folded) || inSameTrip && isFinal && names.contains(name)
    }
}

extension PassengerTrace {
    /// An address in lower case, and a folded name.
    private struct Passenger: Hashable {
        let address: String
        let name: String
    }

    /// The traces of bookings, without ``legs`` and ``related``.
    /// - Parameter bookings: ordered by number.
    static func read(_ bookings: [StoredBooking], on connection: isolated PostgresConnection) throws(PostgresError)
        -> [PassengerTrace]
    {
        if bookings.isEmpty { return [] }
        var traces = bookings.map(PassengerTrace.init)
        let indices = Dictionary(uniqueKeysWithValues: bookings.enumerated().map { ($1.number, $0) })
        let changes = try connection.run(
            """
            SELECT booking_number, details #>> '{before,passenger_name}' AS name, details #>> '{before,email}' AS address
            FROM booking_changes WHERE booking_number = ANY(\(bookings.map(\.number))::bigint[])
            """)
        for row in changes {
            guard let index = indices[try row.int("booking_number")] else { continue }
            traces[index].add(name: try row.optionalString("name"), address: try row.optionalString("address"))
        }
        var inherited: [String?: Set<String>] = [:]
        for index in traces.indices {
            traces[index].addresses.formUnion(inherited[bookings[index].requestID] ?? [])
            inherited[bookings[index].replacedBy] = traces[index].addresses
        }
        return traces
    }

    /// The traces of the bookings that a command erases, with the other bookings to which they lead.
    /// - Parameter own: the numbers of the person's bookings. The others were replaced by one of these, perhaps with
    ///   another passenger.
    static func follow(
        _ erased: [StoredBooking], own: Set<Int>, of command: CustomerForget, on connection: isolated PostgresConnection
    ) throws(PostgresError) -> [PassengerTrace] {
        var traces = try read(erased, on: connection)
        let starts = traces.indices.filter { own.contains(erased[$0].number) }
        // The other bookings under the current address either match the command themselves, or were not selected.
        let selected = command.address.map { [$0] } ?? starts.compactMap { erased[$0].email }
        let current = Set(selected.map { $0.lowercased() })
        var byPassenger: [Passenger: [Int]] = [:]
        for index in starts {
            for address in traces[index].addresses {
                for name in traces[index].names {
                    byPassenger[Passenger(address: address, name: name), default: []].append(index)
                }
            }
        }
        let former = Set(byPassenger.keys.map(\.address)).subtracting(current)
        let ids = erased.map(\.requestID)
        var found = try passengers(at: former, where: "true", on: connection)
        if command.requestIDs != nil {
            let isRejectedExchange: PostgresStatement = "status = 'rejected' AND replaces = ANY(\(ids)::text[])"
            found += try passengers(at: current, where: isRejectedExchange, on: connection)
        }
        found.removeAll { byPassenger[$0.passenger] == nil }
        if found.isEmpty { return traces }
        let others = try BookingRows.select(where: "number = ANY(\(found.map(\.number))::bigint[])", on: connection)
        let trips = Dictionary(uniqueKeysWithValues: erased.map { ($0.requestID, $0.booking.tripID) })
        for other in others where trips[other.requestID] == nil && !own.contains(other.number) {
            guard let address = other.email, let name = other.passengerName else { continue }
            // The booking of a rejected exchange belongs to no trip.
            let trip = other.replaces.flatMap { trips[$0] } ?? other.booking.tripID
            let candidates = byPassenger[Passenger(address: address.lowercased(), name: Text.folded(name))] ?? []
            func first(inSameTrip: Bool) -> Int? {
                candidates.first { index in
                    (erased[index].booking.tripID == trip) == inSameTrip
                        && traces[index].hasPassenger(of: other.booking, inSameTrip: inSameTrip)
                }
            }
            if let index = first(inSameTrip: true) {
                traces[index].legs.append(other.number)
            } else if command.requestIDs == nil, let index = first(inSameTrip: false) {
                traces[index].related.append(other.number)
            }
        }
        return traces
    }

    /// The passengers of the bookings that may have one of the addresses, and meet a condition. Only few columns are
    /// read, because an agency's address has many bookings.
    private static func passengers(
        at addresses: Set<String>, where condition: PostgresStatement, on connection: isolated PostgresConnection
    ) throws(PostgresError) -> [(number: Int, passenger: Passenger)] {
        if addresses.isEmpty { return [] }
        let keys: PostgresStatement = "SELECT \(.addressKey(of: "a")) FROM unnest(\(Array(addresses))::text[]) AS a"
        let rows = try connection.run(
            """
            SELECT number, email, passenger_name FROM bookings
            WHERE \(.addressKey(of: "email")) = ANY(ARRAY(\(keys))) AND passenger_name IS NOT NULL AND \(condition)
            """)
        return try rows.map { row throws(PostgresError) in
            let (address, name) = (try row.string("email"), try row.string("passenger_name"))
            return (try row.int("number"), Passenger(address: address.lowercased(), name: Text.folded(name)))
        }
    }
}
