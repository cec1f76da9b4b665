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

    /// Applies the settings to the session, unless the link leads to a pooler. A pooler is detected by the backend's
    /// process id, which then differs from the id that was reported at login.
    /// - Returns: whether the link leads to a pooler, and the value of ``RequiredDatabase/prefix``.
    func configure(on link: PostgresLink) throws(PostgresError) -> (isPooled: Bool, database: String) {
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
        return (result.text(row: 0, column: 0) == "0", result.text(row: 0, column: 1) ?? "")
    }

    /// The script that begins a transaction behind a pooler. It sets the timeouts for this transaction only, because
    /// other clients share the session.
    var beginBehindPooler: String {
        "BEGIN ISOLATION LEVEL \(Self.isolation)" + timeouts.map { "; SET LOCAL \($0.name) = \($0.value)" }.joined()
    }
}
