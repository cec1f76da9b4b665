/// The settings of our sessions and transactions.
struct PostgresSession {
    /// How long the client waits for a statement.
    let statementLimit: Duration
    /// How long the server waits for the next statement of a transaction; `nil` for as long as a statement may take.
    let idleTimeout: Duration?

    /// The server times out before the client does. So it stops work that nobody waits for, and releases the locks of a
    /// transaction whose client was cut off.
    ///
    /// Neither limit applies to a commit that waits for a synchronous standby, and we never cancel a statement. A
    /// cancelled commit would succeed with a warning, and be visible although the standby lacks it.
    private var timeouts: [(name: String, value: String)] {
        let milliseconds = statementLimit.components.seconds * 1000 * 5 / 6
        let idle = idleTimeout.map { $0.components.seconds * 1000 } ?? milliseconds
        return [("statement_timeout", "\(milliseconds)"), ("idle_in_transaction_session_timeout", "\(idle)")]
    }

    /// Our statements find a few rows by their keys, so one plan is right for all parameters. Without these settings
    /// PostgreSQL may keep a plan from when a table was small, and scan the whole table ever after.
    /// Tests/Checks/Statements inspects each plan.
    private static let plannerSettings = [
        ("plan_cache_mode", "force_generic_plan"), ("enable_seqscan", "off"), ("enable_mergejoin", "off"),
        ("jit", "off"),
    ]

    /// A statement that follows a lock must see what the lock's previous holder has committed.
    private static let isolation = "READ COMMITTED"

    /// Applies the settings, unless there is a pooler. With one, the backend's pid differs from that of the login.
    /// - Returns: whether the session is ours alone.
    func configure(on link: PostgresLink) throws(PostgresError) -> Bool {
        let defaults = [
            ("timezone", "UTC"), ("datestyle", "ISO, YMD"), ("default_transaction_isolation", Self.isolation),
        ]
        let settings = (timeouts + defaults + Self.plannerSettings)
            .map { "('\($0)', '\($1)')" }.joined(separator: ", ")
        let script = """
            SELECT count(set_config(name, value, false)) FROM (VALUES \(settings)) AS settings (name, value)
            WHERE pg_backend_pid() = \(link.backendPID)
            """
        return try link.run(script: script, within: statementLimit).text(row: 0, column: 0) != "0"
    }

    /// Begins a transaction in a session that others use, too.
    var beginBehindPooler: String {
        "BEGIN ISOLATION LEVEL \(Self.isolation)" + timeouts.map { "; SET LOCAL \($0.name) = \($0.value)" }.joined()
    }
}
