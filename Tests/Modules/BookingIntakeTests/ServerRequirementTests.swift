import CarameloConnections
import CarameloPostgres
import CarameloSupport
import Logging
import Testing

@testable import CarameloBookingIntake

@Suite("Requirements of the database", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct ServerRequirementTests {
    private let servers = TestEnvironment.shared

    private func store(_ url: String) -> Database {
        Database(url: url, files: TLSFiles(), logger: Logger(label: "tests"))
    }

    private func withDatabase(_ options: String = "", _ body: (_ name: String) async throws -> Void) async throws {
        let name = "requirements_\(TestEnvironment.newNumber())"
        try await servers.administer("CREATE DATABASE \(name) \(options)")
        try await attempt {
            try await body(name)
        } finally: {
            try? await servers.administer("DROP DATABASE \(name) WITH (FORCE)")
        }
    }

    @Test("a new database must be able to store every name, and a database in use only causes a warning")
    func encoding() async throws {
        try await withDatabase("TEMPLATE template0 ENCODING 'LATIN1' LOCALE 'C'") { name in
            let store = store(servers.databaseURL(name))
            let error = await #expect(throws: ServerRequirements.RequirementError.self) { try await store.migrate() }
            #expect(error?.description.contains("LATIN1") == true)
            try await store.run("CREATE TABLE schema_versions (version int PRIMARY KEY)")
            try await store.migrate()
            #expect(try await ServerRequirements(of: store).encodingProblem?.contains("UTF8") == true)
        }
    }

    @Test("a user who may not create tables is told the statement that grants the permission")
    func permission() async throws {
        try await withDatabase { name in
            try await servers.administer("CREATE ROLE \(name) LOGIN")
            let store = store(servers.databaseURL(name).replacing("postgres@", with: name + "@"))
            let error = await #expect(throws: ServerRequirements.RequirementError.self) { try await store.migrate() }
            let grant = "GRANT USAGE, CREATE ON SCHEMA public TO \(name)"
            #expect(error?.description.hasSuffix(grant) == true)
            try await self.store(servers.databaseURL(name)).run("GRANT CREATE ON SCHEMA public TO PUBLIC")
            try await store.migrate()
        }
    }

    /// The ways in which an installation's tables get on the search path, each with their schema.
    private static let searchPaths = [
        ("public", ""), ("sales", "ALTER DATABASE %s SET search_path = sales"), ("\"Sales 2\"", ""),
    ]

    @Test(
        "the search path that another client has left in a pooler's session has no effect, and stays as it is",
        .enabled(if: Pooler.isInstalled, "\(Pooler.hint)"), arguments: searchPaths, ["''", "other"])
    func pooler(installation: (schema: String, setup: String), leftPath: String) async throws {
        try await withDatabase { name in
            let direct = PostgresConnection(
                url: servers.databaseURL(name), applicationName: "tests", connectSeconds: 60)
            try await direct.execute(
                script: """
                    CREATE SCHEMA IF NOT EXISTS \(installation.schema); SET search_path = \(installation.schema);
                    CREATE SCHEMA other; CREATE TABLE other.bookings AS SELECT 1 AS number;
                    \(installation.setup.replacing("%s", with: name))
                    """)
            let option = installation.schema.replacing("\"", with: "%22").replacing(" ", with: "%5C%20")
            try await store(servers.databaseURL(name) + "?options=-csearch_path%3D" + option).migrate()
            try await direct.run("DROP INDEX \(BackgroundIndex.flights.name)")

            let pooler = try await Pooler(mode: "transaction", sessions: 1)
            let other = PostgresConnection(url: pooler.databaseURL(name), applicationName: "tests", connectSeconds: 60)
            try await other.execute(script: "SET search_path = \(leftPath)")
            let store = store(pooler.databaseURL(name))
            try await store.migrate()
            #expect(try await store.run("SELECT FROM bookings").isEmpty)
            let rows = try await store.inTransaction { db throws(PostgresError) in try db.run("SELECT FROM bookings") }
            #expect(rows.isEmpty)
            await store.buildIndexes(url: pooler.databaseURL(name), files: TLSFiles())
            #expect(try await direct.run(BackgroundIndex.flights.validity).first?.bool("indisvalid") == true)
            try await other.execute(script: "DO $$ BEGIN ASSERT to_regclass('flights') IS NULL; END $$")
        }
    }

    @Test("sessions use read committed, whatever the database's default is")
    func isolation() async throws {
        try await withDatabase { name in
            try await servers.administer("ALTER DATABASE \(name) SET default_transaction_isolation = 'serializable'")
            #expect(try await ServerRequirements(of: store(servers.databaseURL(name))).isolationProblem == nil)
        }
    }
}
