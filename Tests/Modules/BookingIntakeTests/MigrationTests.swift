import CarameloConnections
import CarameloPostgres
import CarameloRuntime
import CarameloSupport
import Foundation
import Logging
import Testing

@testable import CarameloBookingIntake

/// During an update, old replicas run on the new schema. So a migration may only add what the previous version can
/// ignore.
@Suite("Migrations", .enabled(if: TestEnvironment.hasDatabases, Comment(rawValue: TestEnvironment.databaseHint)))
struct MigrationTests {
    /// The columns that each migration drops, because the release before it no longer uses them.
    private static let removals = [
        34: ["group_askers.ignored", "unannounced.booking_number", "unannounced.event_id", "unannounced.since"]
            .map { "\($0) is gone" }
    ]

    @Test("Each migration leaves the previous version working")
    func expand() async throws {
        try await withSchema { database in
            var before = Schema()
            for (index, script) in Database.migrations.enumerated() {
                try await database.execute(script: script)
                let after = try await Schema(of: database)
                #expect(
                    after.problems(after: before) == Self.removals[index + 1, default: []], "migration \(index + 1)")
                before = after
            }
            #expect(before.columns.keys.contains("bookings.request_id"))
        }
    }

    @Test(
        "Schema changes that would break the previous version are detected",
        arguments: [
            "DROP TABLE askers", "ALTER TABLE askers RENAME TO replies", "ALTER TABLE bookings DROP COLUMN reason",
            "ALTER TABLE bookings RENAME COLUMN reason TO cause",
            "ALTER TABLE bookings ALTER COLUMN email SET NOT NULL",
            "ALTER TABLE bookings ALTER COLUMN passenger_age TYPE text",
            "ALTER TABLE bookings ALTER COLUMN has_askers DROP DEFAULT",
            "ALTER TABLE bookings ADD COLUMN channel text NOT NULL",
            "ALTER TABLE bookings ADD CHECK (total_price >= 0)",
            "ALTER TABLE bookings ADD UNIQUE (content_hash)", "CREATE UNIQUE INDEX ON bookings (content_hash)",
            "ALTER TABLE bookings DROP CONSTRAINT bookings_request_id_key",
            "ALTER TABLE askers ADD FOREIGN KEY (booking_number) REFERENCES bookings",
            """
            CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
            CREATE TRIGGER refuse BEFORE INSERT ON bookings FOR EACH ROW EXECUTE FUNCTION refuse()
            """,
        ])
    func contract(script: String) async throws { #expect(try await problems(after: script).count > 0) }

    @Test(
        "Schema changes that the previous version can ignore are allowed",
        arguments: [
            "CREATE TABLE notes (id int PRIMARY KEY, note text NOT NULL)", "CREATE INDEX ON bookings (email)",
            "ALTER TABLE bookings ADD COLUMN note text",
            "ALTER TABLE bookings ADD COLUMN channel text NOT NULL DEFAULT ''",
            "ALTER TABLE bookings ALTER COLUMN destination SET DEFAULT ''",
            "ALTER TABLE bookings ALTER COLUMN content_hash DROP NOT NULL",
        ])
    func harmless(script: String) async throws { #expect(try await problems(after: script) == []) }

    @Test("Every table has a primary key, which logical replication needs")
    func primaryKeys() async throws {
        try await withSchema { database in
            for script in Database.migrations { try await database.execute(script: script) }
            let schema = try await Schema(of: database)
            let keyless = Set(schema.columns.values.map(\.table)).filter { table in
                !schema.rules[table, default: []].contains { $0.hasPrefix("PRIMARY KEY") }
            }
            #expect(keyless.isEmpty)
        }
    }

    @Test("The unpublished outcomes of release 0.1 move to the current outbox")
    func formerOutbox() async throws {
        try await withSchema { database in
            for script in Database.migrations.prefix(3) { try await database.execute(script: script) }
            try await database.execute(script: "INSERT INTO unannounced VALUES ('a', 7)")
            for script in Database.migrations.dropFirst(3) { try await database.execute(script: script) }
            #expect(try await database.query("SELECT numbers::text FROM announcements")[0].string(0) == "{7}")
        }
    }

    @Test("A migration that a backup blocks times out, and succeeds later")
    func backup() async throws {
        try await withSchema { backup in
            let schema = try await backup.query("SELECT current_schema()")[0].string(0)
            for script in Database.migrations.prefix(4) { try await backup.execute(script: script) }
            try await backup.execute(
                script: """
                    CREATE TABLE schema_versions (version int PRIMARY KEY, applied_at timestamptz NOT NULL DEFAULT now());
                    INSERT INTO schema_versions SELECT generate_series(1, 4);
                    BEGIN; SELECT FROM bookings
                    """)
            let url = TestEnvironment.shared.databaseURL("postgres") + "?options=-csearch_path%3D\(schema)"
            let store = Database(url: url, files: TLSFiles(), logger: Logger(label: "tests"))
            await #expect(throws: DependencyUnavailable.self) { try await store.migrate() }
            try await backup.execute(script: "COMMIT")
            try await store.migrate()
            #expect(
                try await backup.query("SELECT max(version) FROM schema_versions")[0].int(0)
                    == Database.migrations.count)
        }
    }

    /// The compatibility problems that the script would cause as the next migration.
    private func problems(after script: String) async throws -> [String] {
        try await withSchema { database in
            for script in Database.migrations { try await database.execute(script: script) }
            let before = try await Schema(of: database)
            try await database.execute(script: script)
            return try await Schema(of: database).problems(after: before)
        }
    }

    /// Runs `body` in a temporary schema.
    private func withSchema<T: Sendable>(_ body: (PostgresConnection) async throws -> T) async throws -> T {
        let name = "migrations_\(UUID().uuidString.filter { $0 != "-" }.lowercased())"
        let database = PostgresConnection(
            url: TestEnvironment.shared.databaseURL("postgres"), applicationName: "tests", connectSeconds: 60)
        try await database.execute(script: "CREATE SCHEMA \(name); SET search_path = \(name)")
        let result: Result<T, any Error>
        do { result = .success(try await body(database)) } catch { result = .failure(error) }
        try await database.execute(script: "SET client_min_messages = warning; DROP SCHEMA \(name) CASCADE")
        await database.close()
        return try result.get()
    }
}
