import CarameloPostgres
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("The place of the tables", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct SchemaPlaceTests {
    private func count(_ rows: PostgresStatement, in intake: Intake) async throws -> Int {
        try await intake.database.run("SELECT count(*) AS n FROM \(rows)")[0].int("n")
    }

    @Test("a start with the current schema runs no DDL")
    func currentSchema() async throws {
        try await Intake.with { intake in
            try await intake.execute(
                script: """
                    CREATE TABLE seen (command text);
                    CREATE FUNCTION note() RETURNS event_trigger LANGUAGE plpgsql AS
                        'BEGIN INSERT INTO seen VALUES (tg_tag); END';
                    CREATE EVENT TRIGGER provider ON ddl_command_end EXECUTE FUNCTION note()
                    """)
            try await intake.database.migrate()
            #expect(try await count("seen", in: intake) == 0)
        }
    }

    @Test("a new schema with the user's name changes no identity, and a migration creates nothing there")
    func schemaOfUser() async throws {
        try await Intake.with { intake in
            let before = try #require(try await intake.database.inspect().history)
            try await intake.execute(script: "DROP SCHEMA public CASCADE; CREATE SCHEMA public")
            for script in Database.migrations.prefix(29) { try await intake.execute(script: script) }
            try await intake.execute(
                script: """
                    CREATE TABLE schema_versions (version int PRIMARY KEY, applied_at timestamptz NOT NULL DEFAULT now());
                    INSERT INTO schema_versions SELECT generate_series(1, 29);
                    CREATE SCHEMA AUTHORIZATION CURRENT_USER
                    """)
            try await intake.database.migrate()
            #expect(try await count("schema_versions", in: intake) == Database.migrations.count)
            #expect(try await count("pg_class WHERE relnamespace = current_user::regnamespace", in: intake) == 0)
            #expect(try await intake.database.inspect().history?.identity.place == before.identity.place)
        }
    }

    @Test("tables outside the search path are named before others are created")
    func outsideOfPath() async throws {
        try await Intake.with { intake in
            try await intake.database.requireNoHiddenTables()
            try await intake.execute(script: "ALTER SCHEMA public RENAME TO sales; CREATE SCHEMA public")
            let error = await #expect(throws: ServerRequirements.RequirementError.self) {
                try await intake.database.requireNoHiddenTables()
            }
            #expect(error?.description.contains("SET search_path = sales") == true)
        }
    }
}

extension Intake {
    fileprivate func execute(script: String) async throws {
        try await database.inTransaction { connection throws(PostgresError) in try connection.execute(script: script) }
    }
}
