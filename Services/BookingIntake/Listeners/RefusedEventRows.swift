import CarameloContract
import CarameloPostgres

/// An exchange and a routing key for which refused events are stored.
struct RefusedKey: Sendable {
    let exchange: String
    let routingKey: String

    fileprivate var condition: PostgresStatement { "exchange = \(exchange) AND routing_key = \(routingKey)" }
}

/// The statements of ``RefusedEvents``.
struct RefusedEventRows: Sendable {
    let database: Database

    /// The delay after an attempt doubles from 2 s to 5 minutes.
    private static let retryDelay: PostgresStatement = "least(2 << least(failures, 8), 300) * interval '1 second'"

    /// Stores refused events, except for duplicates. If a booking was erased while its event was in transit, the
    /// personal data is removed from the event.
    func add(_ events: [RefusedEvent]) async throws {
        if events.isEmpty { return }
        let numbers = events.map(\.bookingNumberIfPersonal)
        let input = [
            InputColumn("exchange", "text", .texts(events.map(\.exchange))),
            InputColumn("routing_key", "text", .texts(events.map(\.routingKey))),
            InputColumn("event_id", "text", .texts(events.map(\.eventID))),
            InputColumn("properties", "text", .texts(events.map(\.properties))),
            InputColumn("body", "text", .texts(events.map(\.body))),
            InputColumn("booking_number", "bigint", .ints(numbers)),
        ]
        try await database.inTransaction { connection throws(PostgresError) in
            // The update changes nothing. Its row lock keeps the key from being deleted as unused.
            try connection.run(
                """
                INSERT INTO refused_keys AS k (exchange, routing_key)
                SELECT DISTINCT * FROM unnest(\(events.map(\.exchange))::text[], \(events.map(\.routingKey))::text[])
                ORDER BY 1, 2 ON CONFLICT (exchange, routing_key) DO UPDATE SET since = k.since
                """)
            try connection.run(
                """
                INSERT INTO refused_events (exchange, routing_key, event_id, properties, body, booking_number)
                SELECT r.exchange, r.routing_key, r.event_id, r.properties, r.body, r.booking_number
                FROM \(input.allRows) ON CONFLICT DO NOTHING
                """)
            let erased = try BookingRows.select(
                where: "number = ANY(\(numbers)::bigint[]) AND erased_at IS NOT NULL", on: connection)
            try UndeliveredEvents.removePersonalData(of: erased.map(\.number), on: connection)
        }
    }

    /// Claims a key whose next attempt is due. The attempt counts as failed until an event is accepted.
    func claimKey() async throws -> RefusedKey? {
        let rows = try await database.run(
            """
            UPDATE refused_keys SET failures = failures + 1, attempted_at = now()
            WHERE (exchange, routing_key) = (
                SELECT exchange, routing_key FROM refused_keys
                WHERE attempted_at NOT BETWEEN now() - \(Self.retryDelay) AND clock_timestamp()
                ORDER BY attempted_at LIMIT 1 FOR UPDATE SKIP LOCKED)
            RETURNING exchange, routing_key
            """)
        return try rows.first.map {
            RefusedKey(exchange: try $0.string("exchange"), routingKey: try $0.string("routing_key"))
        }
    }

    /// Returns the least recently attempted events of a key, and marks them as attempted now.
    func events(of key: RefusedKey, limit: Int) async throws -> [RefusedEvent] {
        let rows = try await database.run(
            """
            WITH taken AS (
                UPDATE refused_events SET refused_at = clock_timestamp() WHERE ctid = ANY(ARRAY(
                    SELECT ctid FROM refused_events WHERE \(key.condition) ORDER BY refused_at LIMIT \(limit)::bigint))
                RETURNING event_id, properties, body, stored_at)
            SELECT event_id, properties, body FROM taken ORDER BY stored_at
            """)
        return try rows.map {
            RefusedEvent(
                exchange: key.exchange, routingKey: key.routingKey, eventID: try $0.string("event_id"),
                properties: try $0.string("properties"), body: try $0.string("body"))
        }
    }

    /// Records whether the queue of the key's publisher is at fault. The attempts then reach no other listener, so
    /// their delay stays at 16 s.
    func record(_ fault: PublisherQueue.Fault?, of key: RefusedKey) async throws {
        try await database.run(
            """
            UPDATE refused_keys SET publisher_queue = \(fault?.rawValue)::text,
                failures = CASE WHEN \(fault != nil)::boolean THEN least(failures, 3) ELSE failures END
            WHERE \(key.condition)
            """)
    }

    /// Deletes events that the broker has accepted, and resets their key's delay.
    func delete(_ events: [RefusedEvent], of key: RefusedKey) async throws {
        if events.isEmpty { return }
        try await database.run(
            "DELETE FROM refused_events WHERE \(key.condition) AND event_id = ANY(\(events.map(\.eventID))::text[])")
        try await database.run("UPDATE refused_keys SET failures = 0, attempted_at = now() WHERE \(key.condition)")
    }

    /// Deletes the key if it has no events.
    /// - Returns: whether the key was deleted.
    func deleteIfUnused(_ key: RefusedKey) async throws -> Bool {
        try await database.inTransaction { connection throws(PostgresError) in
            try connection.run("SELECT 1 FROM refused_keys WHERE \(key.condition) FOR UPDATE")
            return try connection.run(
                """
                DELETE FROM refused_keys
                WHERE \(key.condition) AND NOT EXISTS (SELECT FROM refused_events WHERE \(key.condition))
                """
            ).affected > 0
        }
    }

    /// Up to 20 keys: those of missing queues, and then those that have been refused for the longest time.
    static let refusals: PostgresStatement = """
        SELECT exchange, routing_key, publisher_queue, \(milliseconds: "since") AS since_ms FROM refused_keys
        ORDER BY publisher_queue, since LIMIT 20
        """
}

extension ServiceHealth.Refusal {
    init(_ row: PostgresRow) throws(PostgresError) {
        self.init(
            exchange: try row.string("exchange"), routingKey: try row.string("routing_key"),
            since: try row.time("since_ms"),
            publisherQueue: try row.optionalString("publisher_queue").flatMap(PublisherQueue.Fault.init))
    }
}

extension RefusedEvent {
    /// The number of the event's booking, if the event has personal data.
    fileprivate var bookingNumberIfPersonal: Int? {
        guard let fields = try? JSON.object(Array(body.utf8)),
            PassengerField.personal.contains(where: { fields[$0.name] != nil }) || fields["problems"] != nil
        else { return nil }
        return fields["booking_number"]?.integer.map(Int.init)
    }
}
