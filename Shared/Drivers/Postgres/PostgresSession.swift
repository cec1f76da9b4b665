/// The server settings for each session and transaction, such as timeouts, planner options and the isolation level.
struct PostgresSession {
    /// How long the client waits for a statement.
    let statementTimeout: Duration
    /// How long the server waits for the next statement of a transaction; `nil` to use the server's statement timeout.
    let idleTimeout: Duration?

    /// The server-side timeouts, in milliseconds. They are shorter than the client's timeout, so the server stops work
    /// that nobody waits for, and releases the locks of a transaction whose client was cut off.
    ///
    /// Neither timeout applies to a commit that waits for a synchronous standby, and the client never cancels a
    /// statement. This is deliberate: a cancelled commit would succeed with a warning, and become visible although the
    /// standby has not received it.
    private var timeouts: [(name: String, value: String)] {
        let milliseconds = statementTimeout.components.seconds * 1000 * 5 / 6
        let idle = idleTimeout.map { $0.components.seconds * 1000 } ?? milliseconds
        return [("statement_timeout", "\(milliseconds)"), ("idle_in_transaction_session_timeout", "\(idle)")]
    }

    /// Our statements find a few rows by their keys, so one generic plan suits all parameters. Without these settings,
    /// PostgreSQL may keep a plan from when a table was small, and keep scanning the whole table as it grows.
    /// Tests/Checks/Statements inspects each plan.
    private static let plannerSettings = [
        ("plan_cache_mode", "force_generic_plan"), ("enable_seqscan", "off"), ("enable_mergejoin", "off"),
        ("jit", "off"),
    ]

    /// A statement that follows a lock must see what the lock's previous holder has committed.
    private static let isolation = "READ COMMITTED"

    /// What a connection learns when it logs in.
    struct Facts {
        /// Whether a pooler such as PgBouncer is in front of the server. A pooler may run each transaction in a
        /// different, shared session, so the connection must neither set nor rely on session state.
        var isPooled = false
        /// The value of ``RequiredDatabase/prefix``.
        var database = ""
        /// The host, port and database name.
        var address = ""
        /// The quoted schema that replaces the default search path behind a pooler.
        var schema: String?
    }

    /// Selects the schema of the user's tables, if only the pooler's configuration has put it on the search path. In a
    /// shared session, such a setting looks like one that another client has left behind, so the catalog must tell.
    private static let schemaOffDefaultPath = """
        SELECT quote_ident(min(nspname)) FROM pg_class JOIN pg_namespace n ON n.oid = relnamespace
        WHERE relname = 'booking_changes' AND relpersistence = 'p'
        HAVING count(*) = 1 AND bool_and(pg_get_userbyid(relowner) = current_user AND nspname NOT IN ('public', user))
            AND (SELECT reset_val = boot_val FROM pg_settings WHERE name = 'search_path')
        """

    /// Applies the settings to the session, unless the link leads to a pooler. A pooler is detected by the backend's
    /// process id, which then differs from the id that was reported at login.
    func configure(on link: PostgresLink) throws(PostgresError) -> Facts {
        let defaults = [
            ("timezone", "UTC"), ("datestyle", "ISO, YMD"), ("default_transaction_isolation", Self.isolation),
        ]
        let settings = (timeouts + defaults + Self.plannerSettings)
            .map { "('\($0)', '\($1)')" }.joined(separator: ", ")
        let script = """
            SELECT count(set_config(name, value, false)), \(RequiredDatabase.prefix)
            FROM (VALUES \(settings)) AS settings (name, value)
            WHERE pg_backend_pid() = \(link.backendPID)
            """
        let result = try link.run(script: script, within: statementTimeout)
        var facts = Facts(
            isPooled: result.text(row: 0, column: 0) == "0", database: result.text(row: 0, column: 1) ?? "",
            address: link.databaseAddress)
        if facts.isPooled {
            let found = try link.run(script: "SELECT (\(Self.schemaOffDefaultPath))", within: statementTimeout)
            facts.schema = found.text(row: 0, column: 0)
        }
        return facts
    }

    /// The script that begins a transaction behind a pooler. Its settings override those that other clients have left
    /// in the session, and end with the transaction.
    func beginBehindPooler(schema: String?) -> String {
        let settings = timeouts + [("search_path", schema ?? "DEFAULT")]
        return "BEGIN ISOLATION LEVEL \(Self.isolation)" + settings.map { "; SET LOCAL \($0) = \($1)" }.joined()
    }

    /// The statement that applies the same settings to a round trip outside of a transaction block. Null stands for
    /// the default of the role, the database or the server.
    func settingsBehindPooler(schema: String?) -> QueuedStatement {
        let others = timeouts.map { ", set_config('\($0)', '\($1)', true)" }.joined()
        return QueuedStatement("SELECT set_config('search_path', $1, true)" + others, [.text(schema)])
    }
}
