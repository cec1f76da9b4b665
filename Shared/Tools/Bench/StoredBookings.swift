import CarameloCommandLine
import CarameloHarness
import CarameloLanguages

/// Fills the database with generated bookings that resemble five years of use.
struct StoredBookings {
    let databaseURL: String
    let log: ProgressLog

    private static let batchSize = 500_000

    /// Adds `count` bookings, and one customer for every five bookings. Of every 100 bookings, five are cancelled, four
    /// form a group, ten have a flight, and one has an expired reply address. The tables must already exist.
    func fill(_ count: Int) async throws {
        for start in stride(from: 0, to: count, by: Self.batchSize) {
            let end = min(count, start + Self.batchSize)
            let numbers = "generate_series(\(start + 1), \(end)) n"
            try await executeSQL(
                on: databaseURL,
                """
                INSERT INTO bookings (number, request_id, content_hash, accepted_at, settled_at, cancelled_at, status, base_fare,
                    tax, pet_tax, discount, total_price, loyalty_points, passenger_age, has_pet, has_promotion, first_booking,
                    passenger_name, email, destination, publisher, group_id, flight_id)
                SELECT n, 'stored-' || gen_random_uuid(), n, at, at, CASE WHEN n % 20 = 7 THEN at + interval '1 hour' END,
                    CASE WHEN n % 20 = 7 THEN 'cancelled' ELSE 'confirmed' END, 32000000, 2560000, 0, 0, 34560000,
                    CASE WHEN n % 5 = 0 THEN 534 ELSE 34 END, 5 + n % 70, false, false, n % 5 = 0, 'Pasajero ' || n,
                    'stored' || n / 5 || '@example.com', (ARRAY['San Andrés', 'Cali', 'Leticia'])[1 + n / 1500 % 3],
                    'shop-' || n / 100 % 10, CASE WHEN n % 100 >= 96 THEN 'group-' || n / 100 END,
                    CASE WHEN n % 10 = 1 THEN 'flight-' || n / 1500 END
                FROM \(numbers),
                    LATERAL (SELECT current_date - 1827 + n::float / \(count) * interval '1825 days' AS at) time
                """,
                "INSERT INTO customers SELECT 'stored' || n / 5 || '@example.com', 670, 5 FROM \(numbers) WHERE n % 5 = 0",
                "INSERT INTO groups SELECT 'group-' || n / 100, n, ARRAY[n - 3, n - 2, n - 1, n] FROM \(numbers) WHERE n % 100 = 99",
                "INSERT INTO askers SELECT n, 'gone', '', now() - interval '2 days' FROM \(numbers) WHERE n % 100 = 0",
                """
                INSERT INTO flights SELECT 'flight-' || n / 1500, (ARRAY['San Andrés', 'Cali', 'Leticia'])[1 + n / 1500 % 3],
                    now(), 150, 150 FROM \(numbers) WHERE n % 1500 = 1
                """)
            log.line("  \(NumberFormat.count(end)) of \(NumberFormat.count(count))")
        }
        // Run VACUUM and CHECKPOINT here, or PostgreSQL would run them during the measurement.
        try await executeSQL(
            on: databaseURL, "ALTER TABLE bookings ALTER number RESTART \(count + 1)", "VACUUM ANALYZE", "CHECKPOINT")
    }

    /// Reverts the schema to release 0.2, so that booking-intake has to migrate it.
    func downgradeSchema() async throws {
        try await executeSQL(
            on: databaseURL,
            "DROP TABLE installation", "DROP FUNCTION zones_of", "ALTER TABLE destinations DROP time_zone",
            "ALTER TABLE bookings DROP replaces, DROP replaced_by, DROP exchange_id, DROP trip_start",
            "ALTER TABLE bookings DROP promised_total", "DROP FUNCTION commands_about",
            "ALTER TABLE bookings DROP held_departure_ms", "ALTER TABLE group_askers DROP ignored",
            "DROP TABLE holds, held_seats", "DROP FUNCTION schedule_of, seats_held_on, seats_held_by",
            "DROP INDEX flights_by_departure, flights_by_destination",
            "ALTER TABLE flights DROP origin, DROP arrives_at, DROP base_fare, DROP tax, DROP sale_ends_at",
            "ALTER TABLE flights DROP held_until", "ALTER TABLE bookings DROP current_total, DROP is_unmailed",
            "ALTER TABLE bookings DROP phone, DROP language, DROP phone_revision, DROP language_revision",
            "ALTER TABLE bookings DROP moved_from, DROP confirmed_schedule, DROP cancelled_schedule",
            "DROP TABLE refused_keys, refused_events, repeatable_commands",
            "ALTER TABLE checkpoints DROP is_only_row", "ALTER TABLE bookings DROP expires_ms",
            "DROP TABLE booking_changes, commands, changes, logins, comments, forgotten, inbox, leases, drains, mails",
            "DROP TABLE consumers",
            "ALTER TABLE bookings DROP name_revision, DROP email_revision, DROP flight_revision, DROP reads_spellings",
            "ALTER TABLE groups DROP reads_spellings", "DROP TABLE erasures",
            "ALTER TABLE bookings DROP erased_at, DROP erased_by, DROP cancelled_by",
            "ALTER TABLE bookings DROP confirmed_departure, DROP cancelled_departure",
            "ALTER TABLE bookings DROP accepted_epoch, DROP settled_epoch, DROP cancelled_epoch",
            "DROP TABLE lineage, heartbeat, epochs", "DROP FUNCTION current_epoch, server_history",
            "DROP FUNCTION departure_of", "DROP INDEX IF EXISTS bookings_of_addresses",
            "DROP INDEX IF EXISTS bookings_of_flights", "ALTER TABLE bookings DROP revision, DROP confirmed_as",
            "ALTER TABLE flights DROP cancelled_at", "ALTER TABLE checkpoints DROP pending",
            "ALTER TABLE customers DROP latest", "DELETE FROM schema_versions WHERE version > 6")
    }
}
