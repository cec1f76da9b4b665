import CarameloPostgres

extension PostgresStatement {
    /// Identifies the database and its schema while the server runs. A stored id would not do, because a dump copies it.
    /// It has the form of `RequiredDatabase.id`.
    static let databaseID: PostgresStatement = """
        concat_ws('/', (date_part('epoch', pg_postmaster_start_time()) * 1000000)::bigint,
            (SELECT oid FROM pg_database WHERE datname = current_database()), to_regclass('heartbeat')::oid)
        """
}

extension Database {
    /// Reads the database's identity, and whether the database contains an epoch.
    /// - Returns: no identity if the database lacks the tables, because it is empty or older than schema 14.
    func readIdentity(lookingFor epoch: Int = 0) async throws -> (identity: DatabaseIdentity?, hasEpoch: Bool) {
        let rows: PostgresRows
        do {
            rows = try await run(
                """
                SELECT (date_part('epoch', applied_at) * 1000000)::bigint AS created_at,
                    split_part(server_history(), '/', 1) AS cluster,
                    (SELECT oid FROM pg_database WHERE datname = current_database()) || '/' || current_schema() AS place,
                    heartbeat.tableoid::bigint AS table_oid, \(.databaseID) AS id, beat,
                    (date_part('epoch', pg_postmaster_start_time()) * 1000000)::bigint AS server_start,
                    (SELECT coalesce(max(epoch), 0) FROM epochs) AS epoch,
                    EXISTS (SELECT FROM epochs WHERE epoch = \(epoch)::bigint) AS has_epoch
                FROM schema_versions, heartbeat WHERE version = 1
                """)
        } catch let error as PostgresError where error.isAboutMissingObject {
            return (nil, false)
        }
        guard let row = rows.first else { return (nil, false) }
        let identity = DatabaseIdentity(
            address: address, createdAt: try row.int("created_at"), cluster: try row.optionalString("cluster"),
            place: try row.string("place"), table: try row.int("table_oid"), serverStart: try row.int("server_start"),
            id: try row.string("id"), epoch: try row.int("epoch"), beat: try row.int("beat"))
        return (identity, try epoch == 0 || row.bool("has_epoch"))
    }
}

extension PostgresError {
    /// Whether a table or a function does not exist.
    fileprivate var isAboutMissingObject: Bool {
        [.server(sqlState: "42P01"), .server(sqlState: "42883")].contains(code)
    }
}
