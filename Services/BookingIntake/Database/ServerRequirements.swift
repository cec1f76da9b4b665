import CarameloPostgres
import CarameloRuntime

/// Checks the encoding, isolation level and permissions that booking-intake requires of its database. Each message
/// tells the operator how to correct the problem.
struct ServerRequirements: Sendable {
    struct RequirementError: Error, CustomStringConvertible {
        let description: String
    }

    private let encoding: String
    private let isolation: String
    /// The schema of the tables, or in which they would be created; nil if the search path names no usable schema.
    private let schema: String?
    private let user: String
    private let mayCreateTables: Bool
    private let isNew: Bool

    init(of database: Database) async throws {
        let row = try await database.run(
            """
            SELECT current_setting('server_encoding') AS encoding, current_setting('transaction_isolation') AS isolation,
                quote_ident(name) AS schema, quote_ident(current_user) AS login,
                coalesce(has_schema_privilege(name, 'CREATE'), false) AS may_create,
                to_regclass('schema_versions') IS NULL AS is_new
            FROM (SELECT coalesce(\(.schemaOfTables), current_schema()) AS name) AS own
            """)[0]
        encoding = try row.string("encoding")
        isolation = try row.string("isolation")
        schema = try row.optionalString("schema")
        user = try row.string("login")
        mayCreateTables = try row.bool("may_create")
        isNew = try row.bool("is_new")
    }

    /// Checks the requirements for a migration. An unsuitable encoding is an error only for a new database; for a
    /// database in use it causes a warning.
    /// - Throws: ``RequirementError`` if the schema cannot or should not be created.
    func requireForMigration() throws(RequirementError) {
        guard mayCreateTables else {
            throw RequirementError(
                description: "the database user has no permission to create tables: "
                    + "run GRANT USAGE, CREATE ON SCHEMA \(schema ?? "public") TO \(user)")
        }
        if isNew, let encodingProblem { throw RequirementError(description: encodingProblem) }
    }

    /// Nil if the encoding can store any text. That includes SQL_ASCII, which performs no conversion.
    var encodingProblem: String? {
        if ["UTF8", "SQL_ASCII"].contains(encoding) { return nil }
        return
            "the database's encoding is \(encoding), which cannot store every name: use a database with ENCODING 'UTF8'"
    }

    /// Nil if the isolation level is suitable. Behind a pooler, sessions are shared, so statements outside of a
    /// transaction block run with the server's default level.
    var isolationProblem: String? {
        if isolation.hasPrefix("read ") { return nil }
        return
            "the default isolation level behind the pooler is \(isolation), which causes conflicts between replicas: "
            + "run ALTER ROLE \(user) SET default_transaction_isolation = 'read committed'"
    }
}

extension Database {
    /// Refuses a database without tables in the search path, if the user has Caramelo's tables in another schema.
    func requireNoHiddenTables() async throws {
        let rows = try await run(
            """
            SELECT relnamespace::regnamespace::text AS schema, quote_ident(current_user) AS login FROM pg_class
            WHERE relname = 'booking_changes' AND pg_has_role(relowner, 'USAGE')
                AND to_regclass('schema_versions') IS NULL
            """)
        guard let row = rows.first else { return }
        let schema = try row.string("schema")
        throw ServerRequirements.RequirementError(
            description: "the schema \(schema) has the tables of an installation, but is not in the search path. "
                + "Run ALTER ROLE \(try row.string("login")) SET search_path = \(schema), "
                + "or add --yes to create empty tables beside them")
    }

    /// Reports a shortage of connections, a refused login and unmet requirements to the log and the health check.
    func serverChecks(_ health: Health) -> [BackgroundJob] {
        [
            BackgroundJob("connection check", every: .seconds(10), startsAtOnce: true) {
                await pool.checkConnectionLimit()
                let failure = pool.shortage
                let isLimit = failure?.code == .connectionLimit
                health.warn("database connections", isLimit ? failure?.description : nil)
                health.warn(loginTo: "PostgreSQL", isLimit ? nil : failure?.message)
            },
            BackgroundJob("database settings", every: .seconds(60), startsAtOnce: true) {
                let requirements = try await ServerRequirements(of: self)
                health.warn("database encoding", requirements.encodingProblem)
                health.warn("isolation level", requirements.isolationProblem)
            },
        ]
    }
}
