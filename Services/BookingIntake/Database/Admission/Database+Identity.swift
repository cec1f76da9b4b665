import CarameloContract
import CarameloPostgres

extension PostgresStatement {
    /// Identifies the database and its schema while the server runs. A stored id would not do, because a dump copies it.
    static let databaseID: PostgresStatement = """
        concat_ws('/', (date_part('epoch', pg_postmaster_start_time()) * 1000000)::bigint,
            (SELECT oid FROM pg_database WHERE datname = current_database()), to_regclass('heartbeat')::oid)
        """
    static let heartbeatTime: PostgresStatement = "(SELECT \(milliseconds: "max(at)") FROM heartbeat)"
}

extension Database {
    /// Reads the database's id and the time of its latest heartbeat. A database without Caramelo's tables has no
    /// heartbeat.
    func readIdentity() async throws -> (id: String, heartbeat: Timestamp?) {
        let row = try await run("SELECT \(.databaseID) AS id, to_regclass('heartbeat') IS NULL AS is_empty")[0]
        if try row.bool("is_empty") { return (try row.string("id"), nil) }
        let heartbeat = try await run("SELECT \(.heartbeatTime) AS heartbeat_ms")[0].optionalTime("heartbeat_ms")
        return (try row.string("id"), heartbeat)
    }
}
