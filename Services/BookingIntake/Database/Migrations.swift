import CarameloContract
import CarameloPostgres

extension Database {
    /// The script at index n takes a database from schema version n to n + 1.
    ///
    /// A released migration is never changed. Old and new replicas run side by side during an update, so each migration
    /// must leave the previous release working: expand first, contract in a later release.
    static let migrations = [
        Embedded.v1_initial_sql, Embedded.v2_checkpoints_sql, Embedded.v3_unannounced_sql,
        Embedded.v4_records_sql, Embedded.v5_publishers_sql, Embedded.v6_announcements_sql,
        Embedded.v7_latest_sql, Embedded.v8_aftersales_sql, Embedded.v9_forgetting_sql, Embedded.v10_inbox_sql,
        Embedded.v11_spellings_sql, Embedded.v12_stories_sql, Embedded.v13_erasures_sql, Embedded.v14_epochs_sql,
        Embedded.v15_operations_sql, Embedded.v16_duplicates_sql, Embedded.v17_selling_sql, Embedded.v18_turns_sql,
        Embedded.v19_checkouts_sql, Embedded.v20_footprints_sql, Embedded.v21_trips_sql,
        Embedded.v22_places_sql, Embedded.v23_failover_sql, Embedded.v24_fillfactor_sql, Embedded.v25_slowness_sql,
        Embedded.v26_hold_uses_sql, Embedded.v27_sellers_sql, Embedded.v28_old_erasures_sql, Embedded.v29_retries_sql,
        Embedded.v30_tariff_sql, Embedded.v31_terms_sql, Embedded.v32_listeners_sql,
        Embedded.v33_open_erasures_sql, Embedded.v34_leftovers_sql,
    ]

    /// Migrates the database to the newest version, and begins an epoch if necessary. Several replicas may call this at
    /// once. With a current schema it runs no DDL, which would end a provider's blue/green deployment.
    /// - Throws: ``DependencyUnavailable``, also if the database has another currency, or
    ///   ``ServerRequirements/RequirementError``.
    func migrate(withSampleDestinations hasSamples: Bool = false) async throws {
        try await ServerRequirements(of: self).requireForMigration()
        while try await migrateOneStep(hasSamples) {}
        try await requireOwnCurrency()
        try await runHeartbeat()
    }

    /// Sets the lock timeout to one second more than `deadlock_timeout`. A migration that waits for a backup's lock
    /// blocks all bookings, so it must time out soon and be retried. It must outlast `deadlock_timeout`, because only
    /// then does PostgreSQL cancel an autovacuum that holds the lock.
    private static let limitLockWaits: PostgresStatement = """
        SELECT set_config('lock_timeout', (setting::bigint + 1000)::text, true) FROM pg_settings
        WHERE name = 'deadlock_timeout'
        """

    /// Lets the transaction create objects beside the existing tables, even if another schema now precedes theirs in the
    /// search path. It returns no row if there are no tables.
    ///
    /// It reads `pg_class`, because the cache behind `to_regclass` may lack the tables of a replica that has just
    /// released the advisory lock.
    private static let preferSchemaOfTables: PostgresStatement = """
        SELECT set_config('search_path', relnamespace::regnamespace || ', ' || current_setting('search_path'), true)
        FROM (SELECT relnamespace FROM pg_class JOIN pg_namespace n ON n.oid = relnamespace
            WHERE relname = 'schema_versions' AND nspname = ANY (current_schemas(false))
            ORDER BY array_position(current_schemas(false), nspname) LIMIT 1) AS first_in_path
        """

    /// Applies all migrations to a new database, or only the next migration to a database in use. Holding the locks of
    /// several migrations would block the running replicas for longer, and could deadlock with them.
    /// - Returns: whether migrations remain.
    private func migrateOneStep(_ hasSamples: Bool) async throws -> Bool {
        try await inTransaction { connection throws(PostgresError) in
            // The lock lets only one replica migrate at a time. Its key is arbitrary.
            try connection.run("SELECT pg_advisory_xact_lock(7236180941)")
            try connection.run(Self.limitLockWaits)
            if try connection.run(Self.preferSchemaOfTables).isEmpty {
                try connection.execute(
                    script: """
                        CREATE TABLE schema_versions (
                            version int PRIMARY KEY, applied_at timestamptz NOT NULL DEFAULT now())
                        """)
            }
            let rows = try connection.run("SELECT coalesce(max(version), 0) AS version FROM schema_versions")
            let version = try rows[0].int("version")
            let target = version == 0 ? Self.migrations.count : version + 1
            for (index, script) in Self.migrations.enumerated() where (version..<target).contains(index) {
                try connection.execute(script: script)
                try connection.run("INSERT INTO schema_versions (version) VALUES (\(index + 1))")
            }
            if version == 0 {
                for index in BackgroundIndex.all { try connection.run(index.creation) }
                try connection.run("UPDATE installation SET currency = \(currency.code)")
                // The fares of the samples are in pesos.
                if !hasSamples || currency != .cop { try connection.run("DELETE FROM destinations") }
            }
            return target < Self.migrations.count
        }
    }
}
