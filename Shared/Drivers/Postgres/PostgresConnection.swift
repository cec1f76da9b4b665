import CarameloConnections
import Metrics

/// A connection to PostgreSQL, which runs on its own thread or shares its owner's thread.
///
/// It connects on first use, and reconnects on the next use after a loss. The default timeouts are 5 s to connect to
/// each address of the server and 30 s for each statement. After a timeout the connection is closed. Cancelling a task
/// does not interrupt its statement.
package actor PostgresConnection {
    let thread: ConnectionThread
    /// Whether the connection has started its own thread, which it must also stop.
    let ownsThread: Bool
    private let url: String
    private let applicationName: String
    private let files: TLSFiles
    private let statementTimeout: Duration
    private let session: PostgresSession
    private let connectSeconds: Int
    /// Is called after each successful round trip, with its duration; a login has none.
    private let onResponse: @Sendable (Duration?) -> Void

    private var link: PostgresLink?
    private var facts = PostgresSession.Facts()
    /// The statements that have been used on this connection, keyed by their SQL text.
    private var statementCache: [String: Prepared] = [:]
    /// The duration metric for each ``StatementKind``.
    private var timers: [String: Timer] = [:]
    private var nextName = 0
    private var isInTransaction = false
    /// The first error in the current transaction. After an error, the server accepts only the end of the transaction.
    private var failure: PostgresError?
    /// The statements to send in the next round trip.
    private var queued: [QueuedStatement] = []

    private struct Prepared {
        /// The name of the prepared statement; `nil` if its text is sent each time.
        let name: String?
        let timer: Timer
    }

    package static let defaultConnectSeconds = 5
    private static let maxAttempts = 20
    /// The maximum number of prepared statements. It keeps generated SQL from filling the server's memory.
    private static let maxPrepared = 500

    /// Creates a connection, which opens on first use.
    /// - Parameters:
    ///   - url: a libpq connection URI. Validate it first with `problem(inURL:)`.
    ///   - applicationName: the name that the server shows for this connection, unless the URL sets a name.
    ///   - files: the TLS files, unless the URL names other files.
    ///   - statementTimeout: the timeout for a statement.
    ///   - connectSeconds: the timeout for connecting to an address.
    package init(
        url: String, applicationName: String, files: TLSFiles = TLSFiles(), statementTimeout: Duration = .seconds(30),
        connectSeconds: Int = defaultConnectSeconds
    ) {
        self.init(
            url: url, applicationName: applicationName, files: files, statementTimeout: statementTimeout,
            connectSeconds: connectSeconds, thread: nil)
    }

    /// - Parameter thread: a thread to share; `nil` to start a new thread. Each statement blocks the thread's other
    ///   users.
    init(
        url: String, applicationName: String, files: TLSFiles = TLSFiles(),
        statementTimeout: Duration = .seconds(30), idleTimeout: Duration? = nil,
        connectSeconds: Int = defaultConnectSeconds, thread: ConnectionThread? = nil,
        onResponse: @escaping @Sendable (Duration?) -> Void = { _ in }
    ) {
        self.onResponse = onResponse
        ownsThread = thread == nil
        self.thread = thread ?? ConnectionThread(name: "postgres")
        self.url = url
        self.applicationName = applicationName
        self.files = files
        self.statementTimeout = statementTimeout
        session = PostgresSession(statementTimeout: statementTimeout, idleTimeout: idleTimeout)
        self.connectSeconds = connectSeconds
    }

    deinit { if ownsThread { thread.stop() } }

    package nonisolated var unownedExecutor: UnownedSerialExecutor { unsafe thread.asUnownedSerialExecutor() }

    /// Runs `body` on the connection's thread, in one transaction that is rolled back if `body` throws.
    ///
    /// After a deadlock or a serialization failure, `body` is retried at once, up to 20 attempts in all. It must
    /// therefore have no side effects besides its statements. A failed statement fails the transaction, even if `body`
    /// catches the error. Unless `body` is a single `try …`, it must declare its error type: `{ db
    /// throws(PostgresError) in … }`.
    /// - Throws: the error of `body`, or the failure to begin or to commit. If `isUnavailable` is true, the
    ///   transaction may have been committed nevertheless.
    package func transaction<T: Sendable>(
        _ body: @Sendable (isolated PostgresConnection) throws(PostgresError) -> T
    ) async throws(PostgresError) -> T {
        try retrying { () throws(PostgresError) in try attemptTransaction(body) }
    }

    /// Runs `body` on the connection's thread in autocommit mode: each statement is a transaction of its own. That
    /// saves the round trip of COMMIT.
    /// - Throws: the error of `body`.
    package func statements<T: Sendable>(
        _ body: @Sendable (isolated PostgresConnection) throws(PostgresError) -> T
    ) throws(PostgresError) -> T {
        defer { queued = [] }
        let value = try body(self)
        try sendQueued()
        return value
    }

    /// Runs one statement. Outside of `transaction`, the statement is its own transaction, and is retried after a
    /// deadlock or a serialization failure.
    ///
    /// The statement is prepared at its first use on each connection, so `sql` should be constant. Services use
    /// ``run(_:)``, which numbers the parameters and keeps values out of the SQL text.
    /// - Throws: when the server refuses the statement, and for a lost or silent connection.
    package func query(_ sql: String, _ parameters: [PostgresParameter] = []) throws(PostgresError) -> PostgresRows {
        try rows(of: enqueue(QueuedStatement(sql, parameters)))
    }

    /// The rows of a statement that ``enqueue(_:)`` has queued. Sends the queued statements if necessary.
    /// - Throws: the first error of these statements.
    package func rows(of statement: QueuedStatement) throws(PostgresError) -> PostgresRows {
        if statement.rows == nil { try sendQueued() }
        guard let rows = statement.rows else { throw PostgresError(.unexpectedResult, "the statement has failed") }
        return rows
    }

    @discardableResult
    func enqueue(_ statement: QueuedStatement) -> QueuedStatement {
        queued.append(statement)
        return statement
    }

    /// Runs a script of statements without parameters, separated by `;`, such as a migration. The statements run in one
    /// transaction unless the script controls transactions itself. The whole script has the timeout of one statement.
    /// Behind a pooler, a script outside of `transaction` must name the schema of each table.
    /// - Throws: the error of the first statement that failed.
    package func execute(script: String) throws(PostgresError) {
        try sendQueued()
        let timer = timer(of: script)
        _ = try withLink { (link) throws(PostgresError) in
            try timed(timer) { () throws(PostgresError) in try link.run(script: script, within: statementTimeout) }
        }
    }

    /// Closes the connection; the next use opens it again.
    package func close() {
        link = nil
        statementCache = [:]
    }

    private func attemptTransaction<T>(
        _ body: (isolated PostgresConnection) throws(PostgresError) -> T
    ) throws(PostgresError) -> T {
        try begin()
        isInTransaction = true
        defer {
            isInTransaction = false
            failure = nil
        }
        do throws(PostgresError) {
            let value = try body(self)
            if let failure { throw failure }
            enqueue(QueuedStatement("COMMIT"))
            try sendQueued()
            return value
        } catch {
            queued = []
            failure = nil
            // If ROLLBACK fails, close the connection, which also rolls the transaction back.
            do throws(PostgresError) { try execute(script: "ROLLBACK") } catch { close() }
            throw error
        }
    }

    private func begin() throws(PostgresError) {
        _ = try usableLink()
        if facts.isPooled {
            try execute(script: session.beginBehindPooler(schema: facts.schema))
        } else {
            enqueue(QueuedStatement("BEGIN"))
        }
    }

    private func sendQueued() throws(PostgresError) {
        // Send nothing after a failure. If the failure came before BEGIN was sent, the server would run the remaining
        // statements outside the transaction.
        if let failure { throw failure }
        if queued.isEmpty { return }
        let statements = queued
        queued = []
        let results = try retrying { () throws(PostgresError) in
            try withLink { (link) throws(PostgresError) in try execute(statements, on: link) }
        }
        for (statement, result) in zip(statements, results) { statement.rows = PostgresRows(result) }
    }

    /// Retries after a conflict or a stale prepared statement. Within a transaction it throws instead, because the
    /// whole transaction must be retried.
    private func retrying<T>(_ attempt: () throws(PostgresError) -> T) throws(PostgresError) -> T {
        var count = 1
        while true {
            do throws(PostgresError) {
                return try attempt()
            } catch {
                let canRetry = error.isRetryable || error.isStaleStatement
                guard canRetry, !isInTransaction, count < Self.maxAttempts else { throw error }
                count += 1
            }
        }
    }

    /// Runs `body` with an open link. Closes the link if it has broken, or if its session is no longer usable.
    private func withLink<T>(_ body: (PostgresLink) throws(PostgresError) -> T) throws(PostgresError) -> T {
        let link = try usableLink()
        do throws(PostgresError) {
            return try body(link)
        } catch {
            if isInTransaction, failure == nil { failure = error }
            if link.isBroken || error.needsNewSession { close() }
            throw error
        }
    }

    private func usableLink() throws(PostgresError) -> PostgresLink {
        if let link, isInTransaction || !link.isClosed && RequiredDatabase.isSatisfied(by: facts.database) {
            return link
        }
        // Do not reconnect within a transaction, because its remaining statements would run outside the transaction.
        if isInTransaction { throw failure ?? PostgresError(.connectionLost, "closed within the transaction") }
        close()
        let login = try logIn()
        (link, facts) = login
        return login.link
    }

    /// Connects on a temporary thread, so that a slow login does not block the other users of a shared thread.
    /// - Returns: the error if the connection could not be opened; otherwise `nil`.
    nonisolated func open() async -> PostgresError? {
        let loginThread = ConnectionThread(name: "postgres login")
        defer { loginThread.stop() }
        return await Task(executorPreference: loginThread) {
            do throws(PostgresError) { await self.adopt(try self.logIn()) } catch { return error }
            return nil
        }.value
    }

    var isOpen: Bool { link != nil }

    /// The server that has answered the latest login: its address, and an id that all of its addresses share.
    package var server: (address: String, id: String) { (facts.address, facts.database) }

    private typealias Login = (link: PostgresLink, facts: PostgresSession.Facts)

    private nonisolated func logIn() throws(PostgresError) -> sending Login {
        var facts = PostgresSession.Facts()
        let link = try PostgresLink.connect(
            url: url, applicationName: applicationName, files: files, timeoutSeconds: connectSeconds
        ) { link throws(PostgresError) in
            onResponse(nil)
            facts = try session.configure(on: link)
            guard RequiredDatabase.isSatisfied(by: facts.database) else {
                throw PostgresError(.connectionLost, "\(link.address) has been restarted, or leads to another database")
            }
        }
        return (link, facts)
    }

    private func adopt(_ login: sending Login) { (link, facts) = login }

    /// Makes one round trip, which the metrics attribute to the last statement.
    private func execute(
        _ statements: [QueuedStatement], on link: PostgresLink
    ) throws(PostgresError) -> [PostgresResult] {
        var calls: [PostgresLink.Call] = []
        var timer: Timer?
        let settings = facts.isPooled && !isInTransaction ? [session.settingsBehindPooler(schema: facts.schema)] : []
        for statement in settings + statements {
            if isInTransaction, Abandonment.current?.applies() == true {
                throw PostgresError(.timedOut, "the transaction was abandoned")
            }
            let parameters = try CStrings(statement.parameters)
            let prepared = prepared(statement.sql)
            calls.append(PostgresLink.Call(sql: statement.sql, name: prepared.name, parameters: parameters))
            timer = prepared.timer
        }
        guard let timer else { return [] }
        do throws(PostgresError) {
            return try timed(timer) { () throws(PostgresError) in
                try link.execute(calls, within: statementTimeout).suffix(statements.count)
            }
        } catch {
            // A migration invalidates many prepared statements at once, so forget all of them. They are prepared again
            // under new names, because the old names still exist on the server.
            if error.isStaleStatement { statementCache = [:] }
            throw error
        }
    }

    private func prepared(_ sql: String) -> Prepared {
        if let prepared = statementCache[sql] { return prepared }
        let isCached = statementCache.count < Self.maxPrepared
        let prepared = Prepared(name: isCached && !facts.isPooled ? "s\(nextName)" : nil, timer: timer(of: sql))
        nextName += 1
        if isCached { statementCache[sql] = prepared }
        return prepared
    }

    /// Records the duration of a round trip, even if it fails.
    private func timed<T>(_ timer: Timer, _ body: () throws(PostgresError) -> T) throws(PostgresError) -> T {
        let start = ContinuousClock.now
        defer { timer.record(duration: ContinuousClock.now - start) }
        let result = try body()
        onResponse(.now - start)
        return result
    }

    private func timer(of sql: String) -> Timer {
        let kind = StatementKind.of(sql)
        if let cached = timers[kind] { return cached }
        let created = Timer(
            label: "db.client.operation.duration",
            dimensions: [("db.system.name", "postgresql"), ("db.operation.name", kind)])
        timers[kind] = created
        return created
    }
}
