import CarameloConnections
import CarameloContract
import CarameloPostgres

extension PostgresStatement {
    /// Identifies the database and its schema while the server runs. A stored id would not do, because a dump copies it.
    /// It has the form of `RequiredDatabase.id`.
    static let databaseID: PostgresStatement = """
        concat_ws('/', (date_part('epoch', pg_postmaster_start_time()) * 1000000)::bigint,
            (SELECT oid FROM pg_database WHERE datname = current_database()), to_regclass('heartbeat')::oid)
        """

    /// The name of the schema that has the tables, which need not be the first in the search path; null without tables.
    static let schemaOfTables: PostgresStatement = """
        (SELECT nspname FROM pg_namespace
            WHERE oid = (SELECT relnamespace FROM pg_class WHERE oid = to_regclass('schema_versions')))
        """
}

/// One of the servers in `DATABASE_URL`.
struct DatabaseServer: Sendable {
    let url: String
    let files: TLSFiles

    var address: String { PostgresConnection.address(inURL: url) }
}

/// What a server has answered.
struct Inspection: Sendable {
    enum State { case writable, readOnly, unreachable }

    let address: String
    /// Is the same for all addresses of a server.
    var serverID: String?
    var state = State.unreachable
    /// Nil if the database lacks the tables, because it is empty or older than schema 14.
    var history: DatabaseHistory?
}

extension Database {
    /// Inspects the server that the pool leads to.
    func inspect() async throws -> Inspection {
        try await inStatements { connection throws(PostgresError) in try Inspection(on: connection) }
    }

    /// Inspects the other servers of the URL, each with a temporary connection.
    func inspectServers(besides first: Inspection) async -> [Inspection] {
        guard servers.count > 1 else { return [] }
        let tasks = servers.filter { $0.address != first.address }.map { server in
            Task {
                let connection = PostgresConnection(
                    url: server.url, applicationName: "booking-intake", files: server.files,
                    statementTimeout: .seconds(PostgresConnection.defaultConnectSeconds))
                let found = try? await connection.statements { connection throws(PostgresError) in
                    try Inspection(on: connection)
                }
                await connection.close()
                return found ?? Inspection(address: server.address)
            }
        }
        var others: [Inspection] = []
        for task in tasks { others.append(await task.value) }
        return others.filter { $0.serverID != first.serverID }
    }
}

extension Inspection {
    fileprivate init(on connection: isolated PostgresConnection) throws(PostgresError) {
        let isReadOnly = try connection.run("SELECT current_setting('transaction_read_only')::boolean AS is_read_only")
        let (address, id) = connection.server
        self.init(
            address: address, serverID: id, state: try isReadOnly[0].bool("is_read_only") ? .readOnly : .writable)
        do {
            history = try DatabaseHistory(connection.run(DatabaseHistory.query), at: address)
        } catch {
            // A table or a function does not exist.
            guard [.server(sqlState: "42P01"), .server(sqlState: "42883")].contains(error.code) else { throw error }
        }
    }
}

extension DatabaseHistory {
    /// Selects a row for each epoch. The row of an epoch in `epochs` says how the preceding epoch ended.
    fileprivate static let query: PostgresStatement = """
        SELECT (date_part('epoch', applied_at) * 1000000)::bigint AS created_at,
            (SELECT split_part(server_history(), '/', 1)) AS cluster,
            (SELECT oid FROM pg_database WHERE datname = current_database()) || '/' || \(.schemaOfTables) AS place,
            heartbeat.tableoid::bigint AS table_oid, \(.databaseID) AS id,
            (date_part('epoch', pg_postmaster_start_time()) * 1000000)::bigint AS server_start,
            epoch, cause, coalesce(lead(last_beat) OVER later, beat) AS last_beat,
            \(milliseconds: "coalesce(lead(complete_until) OVER later, at)") AS end_ms
        FROM schema_versions, heartbeat, (
            SELECT epoch, cause, last_beat, complete_until FROM epochs UNION ALL SELECT 0, '', NULL, NULL) AS periods
        WHERE version = 1 WINDOW later AS (ORDER BY epoch) ORDER BY epoch
        """

    /// - Returns: nil while a dump has created the tables, but not filled them.
    fileprivate init?(_ rows: PostgresRows, at address: String) throws(PostgresError) {
        var periods: [Period] = []
        for row in rows {
            periods.append(
                Period(
                    epoch: try row.int("epoch"),
                    isReplacement: EpochCause(rawValue: try row.string("cause"))?.isReplacement == true,
                    lastBeat: try row.int("last_beat"), end: try row.time("end_ms")))
        }
        guard let row = rows.first, let current = periods.last else { return nil }
        let identity = DatabaseIdentity(
            address: address, createdAt: try row.int("created_at"), cluster: try row.optionalString("cluster"),
            place: try row.string("place"), table: try row.int("table_oid"), serverStart: try row.int("server_start"),
            id: try row.string("id"), epoch: current.epoch, beat: current.lastBeat, usedAt: current.end)
        self.init(identity: identity, periods: periods)
    }
}
