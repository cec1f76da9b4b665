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
        \(milliseconds: "accepted_at") AS accepted_ms, \(milliseconds: "settled_at") AS settled_ms,
        \(.currency) AS currency
        """

    let database: Database
    let scope: Scope

    /// - Returns: the visible bookings by their ids, and the ids of the other bookings.
    func bookings(withIDs ids: [String]) async throws -> (visible: [String: AlikeAnswer.Booking], foreign: Set<String>)
    {
        if ids.isEmpty { return ([:], []) }
        var visible: [String: AlikeAnswer.Booking] = [:]
        var foreign: Set<String> = []
        for row in try await database.run("SELECT \(Self.columns) FROM bookings WHERE request_id = ANY(\(ids)::text[])")
        {
            if try scope.publisher == nil || scope.publisher == row.optionalString("publisher") {
                visible[try row.string("request_id")] = try AlikeAnswer.Booking(row)
            } else {
                foreign.insert(try row.string("request_id"))
            }
        }
        return (visible, foreign)
    }

    /// Passes each booking that may resemble one of the tickets to `use`, once.
    func forEachCandidate(of tickets: [Ticket], _ use: (PostgresRow) throws -> Void) async throws {
        let seats = tickets.filter { $0.flight != nil }
        let others = tickets.filter { $0.flight == nil }
        if tickets.isEmpty { return }
        let onFlight: PostgresStatement = seats.isEmpty ? "false" : Self.isOnFlight(of: seats)
        let ofAddress: PostgresStatement = others.isEmpty ? "false" : Self.hasAddress(of: others)
        var after: Int? = 0
        while let last = after {
            // `+ 0` keeps PostgreSQL from scanning the primary key for its order.
            let rows = try await database.run(
                """
                SELECT \(Self.columns) FROM bookings
                WHERE (\(onFlight) OR \(ofAddress))
                    AND number > \(last) AND number <= \(scope.lastBooking ?? .max)::bigint
                    AND status <> 'rejected' AND passenger_name IS NOT NULL AND email IS NOT NULL
                    AND (publisher = \(scope.publisher) OR \(scope.publisher)::text IS NULL)
                ORDER BY number + 0 LIMIT \(constant: Self.pageSize)
                """)
            try rows.forEach(use)
            after = rows.count < Self.pageSize ? nil : try rows.last?.int("number")
        }
    }

    /// Selects the passengers of the tickets' flights who have about the age, or the address, of one of the tickets.
    private static func isOnFlight(of tickets: [Ticket]) -> PostgresStatement {
        let flights = PostgresBinding(.texts(tickets.map(\.flight)))
        return """
            flight_id = ANY(\(flights)::text[]) AND (
                (flight_id, passenger_age::bigint) IN (
                    SELECT flight, age + years FROM generate_series(-1, 1) AS years,
                        unnest(\(flights)::text[], \(tickets.map { $0.age ?? 0 })::bigint[]) AS t(flight, age))
                OR lower(email) IN (SELECT lower(unnest(\(tickets.map(\.email))::text[]))))
            """
    }

    /// Selects the bookings of the tickets' addresses; for past sales, only those of the same period.
    private static func hasAddress(of tickets: [Ticket]) -> PostgresStatement {
        let hasAddress: PostgresStatement = """
            \(.addressKey(of: "email")) = ANY(ARRAY(SELECT DISTINCT \(.addressKey(of: "address"))
                FROM unnest(\(tickets.map(\.email))::text[]) AS address))
            """
        let times = tickets.compactMap(\.sale?.at)
        guard times.count == tickets.count, let first = times.min(), let last = times.max() else { return hasAddress }
        return """
            \(hasAddress) AND settled_at BETWEEN \(time: first.advanced(bySeconds: -Ticket.saleToleranceSeconds))
                AND \(time: last.advanced(bySeconds: Ticket.saleToleranceSeconds))
            """
    }
}

extension PostgresRow {
    /// The passenger in a row from ``AlikeRows/forEachCandidate(of:_:)``.
    var person: Person {
        get throws(PostgresError) {
            Person(name: try string("passenger_name"), age: try int("passenger_age"), email: try string("email"))
        }
    }
}

extension AlikeAnswer.Booking {
    /// - Parameter row: a row from ``AlikeRows``.
    init(_ row: PostgresRow) throws(PostgresError) {
        var ticket = Ticket()
        ticket.name = try row.optionalString("passenger_name")
        ticket.age = try row.optionalInt("passenger_age")
        ticket.email = try row.optionalString("email")
        ticket.destination = try row.optionalString("destination")
        ticket.flight = try row.optionalString("flight_id")
        ticket.pet = try row.optionalBool("has_pet")
        ticket.promotion = try row.optionalBool("has_promotion")
        if try row.optionalInt("total_price") != nil {
            let price = Price(
                baseFare: try row.int("base_fare"), discount: try row.int("discount"), tax: try row.int("tax"),
                petTax: try row.int("pet_tax"))
            ticket.sale = Ticket.Sale(at: try row.time("settled_ms"), price: price, isRecord: try row.bool("is_record"))
        }
        self.init(
            requestID: try row.string("request_id"), number: try row.int("number"),
            status: BookingLine.Status(rawValue: try row.string("status")) ?? .pending,
            storedAt: try row.time("accepted_ms"), ticket: ticket)
        var requested = ticket
        if let details = try row.details("confirmed_as") {
            (requested.name, requested.email, requested.flight) = (
                details.passengerName, details.email, details.flightID
            )
        }
        requested.flight = try row.details("moved_from")?.flightID ?? requested.flight
        if requested != ticket { original = requested }
        if ticket.sale != nil { currency = try row.string("currency") }
        reason = try row.optionalString("reason").map(BookingOutcome.Reason.init(rawValue:))
        problems = try row.optionalString("problems").flatMap(StoredProblems.read)
    }
}
