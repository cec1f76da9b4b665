import CarameloContract
import CarameloPostgres

/// Reads the bookings that `query.alike` compares. It selects fewer columns than ``StoredBooking`` has, because it may
/// read all passengers of many flights.
struct AlikeRows {
    struct Scope: Hashable {
        /// The only publisher whose bookings are visible; nil for all.
        let publisher: String?
        /// The highest number of a candidate; nil for no limit.
        let lastBooking: Int?
    }

    /// Limits the memory for a flight or an address with very many bookings.
    private static let pageSize = 20_000
    private static let columns: PostgresStatement = """
        number, request_id, status, publisher, passenger_name, passenger_age, email, destination, flight_id, has_pet,
        has_promotion, base_fare, discount, tax, pet_tax, total_price, is_record, confirmed_as, moved_from, reason, problems,
        phone, language, replaced_by, num_nonnulls(confirmed_as, moved_from, replaced_by) > 0 AS has_versions,
        \(milliseconds: "accepted_at") AS accepted_ms, \(milliseconds: "settled_at") AS settled_ms,
        \(.currency) AS currency
        """

    let database: Database
    let scope: Scope

    /// - Returns: the visible bookings by their ids, and the ids of the other bookings.
    func bookings(withIDs ids: [String]) async throws -> (visible: [String: BookingVersions], foreign: Set<String>) {
        var visible: [PostgresRow] = []
        var foreign: Set<String> = []
        for row in try await rows(withIDs: ids) {
            if try scope.publisher == nil || scope.publisher == row.optionalString("publisher") {
                visible.append(row)
            } else {
                foreign.insert(try row.string("request_id"))
            }
        }
        let bookings = try await versions(of: visible)
        return (Dictionary(uniqueKeysWithValues: bookings.map { ($0.booking.requestID, $0) }), foreign)
    }

    /// Reads the replacements and the changes of bookings. Bookings that have neither cost no statement.
    func versions(of bookings: [PostgresRow]) async throws -> [BookingVersions] {
        var known: [String: PostgresRow] = [:]
        var added = try bookings.filter { try $0.hasVersions }
        while !added.isEmpty {
            for row in added { known[try row.string("request_id")] = row }
            let ids = try added.compactMap { try $0.optionalString("replaced_by") }
            added = try await rows(withIDs: ids.filter { known[$0] == nil })
        }
        let changes = try await changes(of: known.values.map { try $0.int("number") })
        return try bookings.map { row in
            var replacements: [AlikeAnswer.Booking] = []
            var latest = row
            while let id = try latest.optionalString("replaced_by"), let next = known[id] {
                replacements.append(try AlikeAnswer.Booking(next))
                latest = next
            }
            return BookingVersions(try AlikeAnswer.Booking(row), replacements: replacements, changes: changes)
        }
    }

    func flights(of tickets: [Ticket]) async throws -> AlikeFlights {
        let seats = tickets.filter { $0.flight != nil }
        if seats.isEmpty { return AlikeFlights() }
        let requestedIDs = PostgresBinding(.texts(Array(Set(seats.map(\.flight)))))
        let rows = try await database.run(
            """
            WITH booked AS (
                SELECT DISTINCT flight_id FROM bookings
                WHERE \(Self.hasAddress(of: seats)) AND \(isInScope) AND status IN ('pending', 'confirmed'))
            SELECT flight_id, \(milliseconds: "departs_at") AS departs_ms, \(milliseconds: "arrives_at") AS arrives_ms,
                flight_id = ANY(\(requestedIDs)::text[]) AS is_requested,
                (flight_id IN (TABLE booked)) IS TRUE AS is_booked
            FROM flights WHERE flight_id = ANY(\(requestedIDs)::text[] || ARRAY(TABLE booked))
            """)
        func legs(where column: StaticString) throws -> [TripLeg] {
            try rows.filter { try $0.bool(column) }.map { row in
                TripLeg(
                    flightID: try row.string("flight_id"), departsAt: try row.time("departs_ms"),
                    arrivesAt: try row.optionalTime("arrives_ms"))
            }
        }
        return AlikeFlights(ofRows: try legs(where: "is_requested"), booked: try legs(where: "is_booked"))
    }

    /// Passes each booking that may concern one of the tickets to `use`, once.
    func forEachPage(
        ofCandidatesFor tickets: [Ticket], on flights: AlikeFlights, _ use: (PostgresRows) async throws -> Void
    ) async throws {
        let seats = tickets.filter { $0.flight != nil }
        let others = tickets.filter { $0.flight == nil }
        if tickets.isEmpty { return }
        let onFlight: PostgresStatement = seats.isEmpty ? "false" : Self.isOnFlight(of: seats, or: flights.overlapping)
        let ofAddress: PostgresStatement = others.isEmpty ? "false" : Self.hasOrHadAddress(of: others)
        var after: Int? = 0
        while let last = after {
            // `+ 0` keeps PostgreSQL from scanning the primary key for its order, or for a range of numbers.
            let rows = try await database.run(
                """
                SELECT \(Self.columns) FROM bookings
                WHERE (\(onFlight) OR \(ofAddress)) AND number + 0 > \(last) AND \(isInScope)
                    AND (status <> 'rejected' OR replaced_by IS NOT NULL)
                    AND passenger_name IS NOT NULL AND email IS NOT NULL
                ORDER BY number + 0 LIMIT \(constant: Self.pageSize)
                """)
            try await use(rows)
            after = rows.count < Self.pageSize ? nil : try rows.last?.int("number")
        }
    }

    private func rows(withIDs ids: [String]) async throws -> [PostgresRow] {
        if ids.isEmpty { return [] }
        let rows = try await database.run("SELECT \(Self.columns) FROM bookings WHERE request_id = ANY(\(ids)::text[])")
        return Array(rows)
    }

    private func changes(of numbers: [Int]) async throws -> [Int: [ChangeDetails]] {
        if numbers.isEmpty { return [:] }
        var changes: [Int: [ChangeDetails]] = [:]
        let rows = try await database.run(
            "SELECT booking_number, details FROM booking_changes WHERE booking_number = ANY(\(numbers)::bigint[])")
        for row in rows {
            guard let json = try row.optionalString("details"), let change = ChangeDetails(json: json) else { continue }
            changes[try row.int("booking_number"), default: []].append(change)
        }
        return changes
    }

    private var isInScope: PostgresStatement {
        """
        number <= \(scope.lastBooking ?? .max)::bigint
            AND (publisher = \(scope.publisher) OR \(scope.publisher)::text IS NULL)
        """
    }

    /// Selects the passengers of the tickets' flights who have about the age, or the address, of one of the tickets,
    /// those of the overlapping flights who have such an address, and those who have left the tickets' flights.
    private static func isOnFlight(of tickets: [Ticket], or overlapping: Set<String>) -> PostgresStatement {
        let flights = Set(tickets.compactMap(\.flight))
        let (own, all): ([String], [String]) = (Array(flights), Array(flights.union(overlapping)))
        return """
            flight_id = ANY(\(all)::text[]) AND (
                (flight_id, passenger_age::bigint) IN (
                    SELECT flight, age + years FROM generate_series(-1, 1) AS years,
                        unnest(\(tickets.map(\.flight))::text[], \(tickets.map { $0.age ?? 0 })::bigint[]) AS t(flight, age))
                OR lower(email) IN (SELECT lower(unnest(\(tickets.map(\.email))::text[]))))
            OR number = ANY(ARRAY(
                SELECT booking_number FROM booking_changes WHERE \(.formerFlight) = ANY(\(own)::text[])))
            """
    }

    /// Also selects the bookings whose address has been changed from one of the tickets' addresses.
    private static func hasOrHadAddress(of tickets: [Ticket]) -> PostgresStatement {
        """
        \(hasAddress(of: tickets)) OR number = ANY(ARRAY(
            SELECT booking_number FROM booking_changes
            WHERE \(.formerAddress) IS NOT NULL AND \(isAddress(.formerAddress, of: tickets))))
        """
    }

    /// Selects the bookings of the tickets' addresses; for past sales, only those of the same period.
    private static func hasAddress(of tickets: [Ticket]) -> PostgresStatement {
        let hasAddress = isAddress("email", of: tickets)
        let times = tickets.compactMap(\.sale?.at)
        guard times.count == tickets.count, let first = times.min(), let last = times.max() else { return hasAddress }
        return """
            \(hasAddress) AND settled_at BETWEEN \(time: first.advanced(bySeconds: -Ticket.saleToleranceSeconds))
                AND \(time: last.advanced(bySeconds: Ticket.saleToleranceSeconds))
            """
    }

    private static func isAddress(_ column: PostgresStatement, of tickets: [Ticket]) -> PostgresStatement {
        """
        \(.addressKey(of: column)) = ANY(ARRAY(SELECT DISTINCT \(.addressKey(of: "address"))
            FROM unnest(\(tickets.map(\.email))::text[]) AS address))
        """
    }
}
