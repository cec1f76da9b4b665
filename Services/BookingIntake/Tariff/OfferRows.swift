import CarameloContract
import CarameloPostgres

/// The statements for the tables `offers` and `outdated_offers`. When a flight or a destination changes, the triggers
/// of schema version 30 outdate its offers.
enum OfferRows {
    /// Some outdated offers, with all inputs of the new offers.
    struct Batch: Sendable {
        /// The keys of the offers, in the order of the task's flights.
        var subjects: [StoredKey] = []
        /// The keys of the offers whose flight or destination no longer exists.
        var orphans: [StoredKey] = []
        let task: PricingTask
    }

    /// How long a replica's claim keeps the other replicas from asking for the same offers. A claim only avoids
    /// duplicate work.
    static let claimDuration = Duration.seconds(15)

    /// Counts the outdated offers, and selects the time since which the oldest has been outdated.
    static let summary: PostgresStatement =
        "SELECT count(*) AS offers, \(milliseconds: "min(since)") AS since_ms FROM outdated_offers"

    /// Queues the lock that the SQL function `lock_offers` describes.
    static func lock(isExclusive: Bool, on connection: isolated PostgresConnection) {
        connection.enqueue("SELECT lock_offers(\(isExclusive))")
    }

    /// Outdates the offers of all destinations and coming flights. The next departures get the highest numbers, and
    /// are therefore priced first.
    static func outdateAll(on connection: isolated PostgresConnection) {
        connection.enqueue(
            """
            SELECT outdate_offers(ARRAY(
                SELECT 'flight ' || flight_id FROM flights WHERE departs_at > now() AND cancelled_at IS NULL
                ORDER BY departs_at DESC) || ARRAY(SELECT 'destination ' || destination FROM destinations))
            """)
    }

    static func deleteAll(on connection: isolated PostgresConnection) {
        connection.enqueue("DELETE FROM outdated_offers")
        connection.enqueue("DELETE FROM offers WHERE subject > ''")
    }

    /// Outdates the offers that will end soon.
    static func outdateEnding(on connection: isolated PostgresConnection) {
        lock(isExclusive: true, on: connection)
        connection.enqueue(
            """
            WITH ending AS (UPDATE offers SET renew_at = NULL WHERE renew_at <= now() RETURNING subject)
            SELECT outdate_offers(ARRAY(SELECT subject FROM ending))
            """)
    }

    /// Claims the offers that were outdated last, so that a single new flight does not wait for a whole new tariff.
    static func claim(in database: Database) async throws -> [StoredKey] {
        try await database.inStatements { connection throws(PostgresError) in
            connection.commitAsynchronously()
            return try connection.run(
                """
                UPDATE outdated_offers SET claimed_at = now() WHERE number = ANY(ARRAY(
                    SELECT number FROM outdated_offers
                    WHERE (claimed_at BETWEEN \(ago: claimDuration) AND clock_timestamp()) IS NOT TRUE
                    ORDER BY number DESC LIMIT \(constant: PricingTask.maxFlights) FOR UPDATE SKIP LOCKED))
                RETURNING subject
                """
            ).map { row throws(PostgresError) in StoredKey(try row.string("subject")) }
        }
    }

    static func release(_ subjects: [StoredKey], in database: Database) async throws {
        if subjects.isEmpty { return }
        try await database.run(
            """
            UPDATE outdated_offers SET claimed_at = NULL WHERE number = ANY(ARRAY(
                SELECT number FROM outdated_offers WHERE subject = ANY(\(subjects.map(\.text))::text[])
                FOR UPDATE SKIP LOCKED))
            """)
    }

    /// Reads the current inputs of offers, in one round trip.
    static func inputs(of subjects: [StoredKey], on connection: isolated PostgresConnection) throws(PostgresError)
        -> Batch
    {
        let keys = PostgresBinding(.texts(subjects.map(\.text)))
        func names(after prefix: PostgresStatement) -> PostgresStatement {
            """
            ARRAY(SELECT substr(key, length('\(prefix)') + 1) FROM unnest(\(keys)::text[]) AS key
                WHERE starts_with(key, '\(prefix)'))
            """
        }
        let flights = connection.enqueue(
            SeatedFlight.select(where: "flight_id = ANY(\(names(after: "flight ")))", held: "0", steps: "NULL::text"))
        let destinations = connection.enqueue(
            DestinationRows.select(where: "destination = ANY(\(names(after: "destination ")))"))
        let (stored, now) = try TariffRows.read(on: connection)()
        var bases: [PriceBasis] = []
        for row in try connection.rows(of: destinations) { bases.append(stored.basis(of: try Destination(row))) }
        for row in try connection.rows(of: flights) { bases.append(stored.basis(of: try SeatedFlight(row))) }
        let found = bases.map {
            StoredKey(($0.flightID.map(Subject.flight) ?? .destination($0.flight.destination)).key)
        }
        return Batch(
            subjects: found, orphans: Array(Set(subjects).subtracting(found)),
            task: PricingTask(tariff: stored.tariff, now: now, flights: bases))
    }

    /// Stores the offers that are still outdated, and whose inputs are still those of the batch. A late or repeated
    /// answer therefore does no harm, and nor does a database that was restored meanwhile.
    /// - Parameter offers: for the first subjects of the batch.
    static func store(_ offers: [Offer], for batch: Batch, on connection: isolated PostgresConnection)
        throws(PostgresError)
    {
        lock(isExclusive: false, on: connection)
        let outdated = try connection.run(
            """
            SELECT subject FROM outdated_offers WHERE subject = ANY(\((batch.subjects + batch.orphans).map(\.text))::text[])
            ORDER BY subject FOR UPDATE
            """
        ).map { row throws(PostgresError) in StoredKey(try row.string("subject")) }
        let current = try inputs(of: outdated, on: connection)
        guard current.task.tariff == batch.task.tariff else { return }
        let bases = Dictionary(uniqueKeysWithValues: zip(current.subjects, current.task.flights))
        let valid = zip(batch.subjects.indices, offers).filter {
            bases[batch.subjects[$0.0]] == batch.task.flights[$0.0]
        }
        let subjects = valid.map { batch.subjects[$0.0].text }
        let input = [
            InputColumn("subject", "text", .texts(subjects)),
            InputColumn(
                "starts", "text", .texts(valid.map { $1.starts.map { "\($0.milliseconds)" }.joined(separator: " ") })),
            InputColumn("periods", "text", .texts(valid.map { $1.periods.joined(separator: "|") })),
            InputColumn("renew_ms", "bigint", .times(valid.map { $1.renewAt })),
        ]
        connection.enqueue(
            """
            INSERT INTO offers (subject, starts_ms, periods, renew_at)
            SELECT subject, string_to_array(starts, ' ')::bigint[], periods, \(timeOf: "renew_ms") FROM \(input.allRows)
            ON CONFLICT (subject) DO UPDATE SET
                starts_ms = excluded.starts_ms, periods = excluded.periods, renew_at = excluded.renew_at
            """)
        connection.enqueue(
            "DELETE FROM outdated_offers WHERE subject = ANY(\(subjects + current.orphans.map(\.text))::text[])")
    }
}
