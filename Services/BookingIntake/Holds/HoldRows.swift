import CarameloContract
import CarameloPostgres

extension Hold {
    fileprivate var granted: HoldAnswer? { if case .answered(let hold) = reply { hold } else { nil } }

    fileprivate var json: String {
        switch reply {
        case .answered(let hold): String(decoding: JSON.encode(hold), as: UTF8.self)
        case .failed(let refusal): String(decoding: JSON.encode(refusal), as: UTF8.self)
        }
    }
}

/// The statements that create and release holds, in the tables `holds` and `held_seats`.
enum HoldRows {
    /// Queues an advisory lock for each publisher, which serializes the transactions that add its holds. This protects
    /// the uniqueness of hold ids and the limit on held seats.
    /// - Parameter publishers: must be sorted, to avoid deadlocks.
    private static func lockPublishers(_ publishers: [String], on connection: isolated PostgresConnection) {
        connection.enqueue(
            "SELECT pg_advisory_xact_lock(hashtextextended(name, 2)) FROM unnest(\(publishers)::text[]) AS name")
    }

    /// Locks the flights and the publishers of holds, and loads the data that ``HoldBatch`` needs, in one round trip.
    static func lock(
        _ commands: [(key: HoldKey, hold: SeatHold)], _ settings: SaleSettings,
        on connection: isolated PostgresConnection
    ) throws(PostgresError) -> HoldBatch {
        let publishers = Set(commands.map(\.key.publisher)).sorted()
        let flights = FlightRows.lock(
            Set(commands.flatMap(\.hold.flights).map { StoredKey($0.flightID) }), on: connection)
        lockPublishers(publishers, on: connection)
        let known = find(commands.map(\.key), on: connection)
        let terms = connection.enqueue(PublisherRows.select(publishers))
        let (held, now) = try seatsHeld(by: publishers, on: connection)
        return HoldBatch(
            settings: settings, flights: try flights(), known: try known(), held: held,
            terms: try PublisherRows.read(connection.rows(of: terms)), now: now)
    }

    static func find(_ keys: [HoldKey], on connection: isolated PostgresConnection) -> Queued<[HoldKey: Hold]> {
        let lookup = connection.enqueue(
            """
            SELECT h.publisher, h.hold_id, h.content_hash, h.reply
            FROM \(HoldKey.input(keys).allRows), LATERAL (SELECT * FROM holds h WHERE \(HoldKey.isNamed) LIMIT 1) h
            """)
        return { () throws(PostgresError) in try read(try connection.rows(of: lookup)) }
    }

    private static func read(_ rows: PostgresRows) throws(PostgresError) -> [HoldKey: Hold] {
        var holds: [HoldKey: Hold] = [:]
        for row in rows {
            let key = try HoldKey(row)
            let json = Array(try row.string("reply").utf8)
            let reply = try? JSON.decode(Answer<HoldAnswer>.self, from: json)
            holds[key] = Hold(
                key: key, contentHash: try row.int("content_hash"),
                reply: reply ?? .failed(.failed(.requestIDReused, "the stored reply to this hold_id can't be read")))
        }
        return holds
    }

    /// The seats in the valid holds of each publisher, and the database's time.
    private static func seatsHeld(by publishers: [String], on connection: isolated PostgresConnection)
        throws(PostgresError) -> (seats: [String: Int], now: Timestamp)
    {
        let rows = try connection.run(
            """
            SELECT name, seats_held_by_publisher(name, statement_timestamp()) AS seats,
                \(milliseconds: "statement_timestamp()") AS now_ms
            FROM unnest(\(publishers)::text[]) AS name
            """)
        var seats: [String: Int] = [:]
        for row in rows { seats[try row.string("name")] = try row.int("seats") }
        return (seats, try rows[0].time("now_ms"))
    }

    /// Stores new holds and their seats. The caller has locked their flights and publishers.
    static func insert(_ holds: [Hold], on connection: isolated PostgresConnection) {
        if holds.isEmpty { return }
        let replies: [InputColumn] = [
            InputColumn("content_hash", "bigint", .ints(holds.map(\.contentHash))),
            InputColumn("reply", "text", .texts(holds.map(\.json))),
            InputColumn("expires_ms", "bigint", .times(holds.map { $0.granted?.expiresAt })),
        ]
        let legs = holds.flatMap { hold in (hold.granted?.flights ?? []).map { (hold: hold, leg: $0) } }
        let seats: [InputColumn] = [
            InputColumn("flight_id", "text", .texts(legs.map(\.leg.flightID))),
            InputColumn("seats", "int", .ints(legs.map(\.leg.seats))),
            InputColumn("departs_ms", "bigint", .times(legs.map(\.leg.departsAt))),
            InputColumn("base_fare", "bigint", .ints(legs.map(\.leg.baseFare))),
            InputColumn("tax", "bigint", .ints(legs.map(\.leg.tax))),
            InputColumn("pet_tax", "bigint", .ints(legs.map(\.leg.petTax))),
            InputColumn("discount", "bigint", .ints(legs.map(\.leg.fare.specialDiscount))),
            InputColumn("expires_ms", "bigint", .times(legs.map { $0.hold.granted?.expiresAt })),
        ]
        let replyRows = (HoldKey.input(holds.map(\.key)) + replies).allRows
        let seatRows = (HoldKey.input(legs.map(\.hold.key)) + seats).allRows
        connection.enqueue(
            """
            WITH replies AS (INSERT INTO holds (publisher, hold_id, content_hash, reply, expires_at)
                SELECT publisher, hold_id, content_hash, reply, coalesce(to_timestamp(expires_ms / 1000.0), now())
                FROM \(replyRows)
            ), held AS (
                INSERT INTO held_seats (
                    publisher, hold_id, flight_id, seats, departs_ms, base_fare, tax, pet_tax, discount, expires_at)
                SELECT publisher, hold_id, flight_id, seats, departs_ms, base_fare, tax, pet_tax, discount,
                    to_timestamp(expires_ms / 1000.0)
                FROM \(seatRows) RETURNING flight_id, expires_at)
            UPDATE flights SET held_until = greatest(held_until, (SELECT max(expires_at) FROM held))
            WHERE flight_id = ANY(ARRAY(SELECT flight_id FROM held))
            """)
    }

    /// Stores a refusal for each unknown hold that is being released, in case the `seats.release` has overtaken its
    /// `seats.hold`.
    static func refuseUnknown(_ keys: [HoldKey], on connection: isolated PostgresConnection) throws(PostgresError) {
        lockPublishers(Set(keys.map(\.publisher)).sorted(), on: connection)
        let refusal = CommandReply.failed(.requestIDReused, "this hold_id has been released")
        let unknown = Set(keys).subtracting(try find(keys, on: connection)().keys)
        insert(unknown.map { Hold(key: $0, contentHash: Hold.anyContents, reply: .failed(refusal)) }, on: connection)
    }

    /// Frees the unused seats of stored holds. The stored replies remain, so a duplicate `seats.hold` does not hold the
    /// seats again.
    static func release(_ keys: [HoldKey], on connection: isolated PostgresConnection) {
        let rows = HoldKey.seats(of: HoldKey.input(keys).allRows)
        connection.enqueue(
            """
            SELECT FROM flights WHERE flight_id = ANY(ARRAY(SELECT h.flight_id FROM \(rows)))
            ORDER BY flight_id FOR UPDATE
            """)
        connection.enqueue("DELETE FROM held_seats WHERE ctid = ANY(ARRAY(SELECT h.place FROM \(rows)))")
    }

    /// Deletes the holds that expired more than a day ago. This only saves space: an expired hold blocks no seat.
    static func deleteExpired(in database: Database) async throws {
        let deleteChunk: PostgresStatement = """
            WITH gone AS (
                DELETE FROM holds WHERE ctid = ANY(ARRAY(
                    SELECT ctid FROM holds WHERE expires_at < now() - interval '1 day' ORDER BY expires_at LIMIT 10000))
                RETURNING publisher, hold_id
            ), unused AS (
                DELETE FROM held_seats WHERE ctid = ANY(ARRAY(SELECT h.place FROM \(HoldKey.seats(of: "gone r")))))
            SELECT count(*) AS deleted FROM gone
            """
        while try await database.run(deleteChunk)[0].int("deleted") > 0 {}
    }
}
