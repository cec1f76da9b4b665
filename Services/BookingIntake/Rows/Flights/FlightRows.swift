import CarameloContract
import CarameloPostgres

extension SeatedFlight {
    /// The number of held seats on a flight `f`. The lookup is skipped if all holds of the flight have expired.
    /// `clock_timestamp()` is used because the time must be later than the statement's snapshot. Otherwise a hold that
    /// has just expired could be counted in addition to the booking that took its seat.
    static let heldSeats: PostgresStatement =
        "CASE WHEN f.held_until > now() THEN seats_held_on(f.flight_id, clock_timestamp()) ELSE 0 END"

    /// The present steps of a flight `f`.
    static let presentSteps = PostgresStatement.presentSteps(ofFlight: "f.flight_id")

    /// Selects flights, and returns them in the order of their departures.
    /// - Parameter condition: what follows `FROM flights f WHERE`, with any ORDER BY, LIMIT or locking clause.
    static func select(
        where condition: PostgresStatement, held: PostgresStatement = heldSeats, steps: PostgresStatement = presentSteps
    ) -> PostgresStatement {
        """
        WITH f AS MATERIALIZED (SELECT * FROM flights f WHERE \(condition))
        SELECT f.flight_id, f.origin, f.destination, f.seats, f.seats_taken, \(held) AS seats_held,
            \(milliseconds: "f.departs_at") AS departs_ms, \(milliseconds: "f.arrives_at") AS arrives_ms,
            \(milliseconds: "f.sale_ends_at") AS sale_ends_ms, f.departs_at <= now() AS has_departed,
            f.cancelled_at IS NOT NULL AS is_cancelled, (f.sale_ends_at <= now()) IS TRUE AS is_sale_closed,
            \(AmountColumns.ofFlight), \(steps) AS steps,
            d.base_fare, d.tax, d.pet_tax, d.time_zone AS destination_zone,
            (SELECT time_zone FROM destinations WHERE destination = f.origin) AS origin_zone
        FROM f LEFT JOIN LATERAL (SELECT * FROM destinations WHERE destination = f.destination LIMIT 1) d ON true
        ORDER BY f.departs_at, f.flight_id
        """
    }

    init(_ row: PostgresRow) throws(PostgresError) {
        destinationFare = try FareAmounts(row)
        offer = try row.steps()
        hasDeparted = try row.bool("has_departed")
        isSaleClosed = try row.bool("is_sale_closed")
        taken = try row.int("seats_taken")
        held = try row.int("seats_held")
        stored = Flight(
            flightID: try row.string("flight_id"), destination: try row.string("destination"),
            departsAt: try row.time("departs_ms"), seats: try row.int("seats"), seatsTaken: taken,
            status: try row.bool("is_cancelled") ? .cancelled : hasDeparted ? .departed : .scheduled)
        stored.origin = try row.optionalString("origin")
        stored.originTimeZone = try row.optionalString("origin_zone")
        stored.destinationTimeZone = try row.optionalString("destination_zone")
        stored.arrivesAt = try row.optionalTime("arrives_ms")
        for amount in FlightAmount.all { stored[keyPath: amount.inFlight] = try row.optionalInt(amount.ownColumn) }
        stored.saleEndsAt = try row.optionalTime("sale_ends_ms")
    }
}

extension FareAmounts {
    init(_ row: PostgresRow, discount: Int? = nil) throws(PostgresError) {
        self.init(
            baseFare: try row.int("base_fare"), tax: try row.int("tax"), petTax: try row.int("pet_tax"),
            discount: discount)
    }
}

/// Locks and reads rows of the table `flights`.
enum FlightRows {
    /// Queues the locks of flights in the order of their ids, and the lookup of their held seats and offers.
    /// - Returns: the flights that exist.
    static func lock(_ keys: Set<StoredKey>, on connection: isolated PostgresConnection) -> Queued<
        [StoredKey: SeatedFlight]
    > {
        if keys.isEmpty { return { [:] } }
        let isNamed: PostgresStatement = "flight_id = ANY(\(keys.map(\.text))::text[])"
        let locked = connection.enqueue(
            SeatedFlight.select(where: "\(isNamed) ORDER BY flight_id FOR UPDATE", held: "0", steps: "NULL::text"))
        // The holds are counted in a second statement, whose snapshot and time are taken after the locks were acquired.
        // Otherwise the count could miss a new hold, or include a hold that the previous transaction treated as expired
        // and whose seats it has sold. Likewise, the offer could be that of the flight's former destination.
        let now: PostgresStatement = "date_trunc('milliseconds', statement_timestamp())"
        let counts = connection.enqueue(
            """
            SELECT flight_id, CASE WHEN held_until > now() THEN seats_held_on(flight_id, \(now)) END AS held,
                \(milliseconds: now) AS now_ms, \(SeatedFlight.presentSteps) AS steps
            FROM flights f WHERE \(isNamed)
            """)
        return { () throws(PostgresError) in
            var flights: [StoredKey: SeatedFlight] = [:]
            for row in try connection.rows(of: locked) {
                let flight = try SeatedFlight(row)
                flights[StoredKey(flight.stored.flightID)] = flight
            }
            for row in try connection.rows(of: counts) {
                let id = StoredKey(try row.string("flight_id"))
                flights[id]?.offer = try row.steps()
                guard let held = try row.optionalInt("held") else { continue }
                flights[id]?.held = held
                flights[id]?.heldAt = try row.time("now_ms")
            }
            return flights
        }
    }

    /// The scheduled flights among `ids`, by id.
    static func find(_ ids: [String], in database: Database) async throws -> [String: SeatedFlight] {
        if ids.isEmpty { return [:] }
        let rows = try await database.run(SeatedFlight.select(where: "flight_id = ANY(\(ids)::text[])"))
        return Dictionary(try rows.map { try SeatedFlight($0) }.map { ($0.stored.flightID, $0) }) { first, _ in first }
    }
}
