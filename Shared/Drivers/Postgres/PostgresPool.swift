import CarameloConnections
import CarameloLocking

/// A pool of connections to one database, which are opened on demand.
///
/// The pool lends only open connections. If the server refuses an additional connection, the callers share the existing
/// connections. ``PoolState`` decides who gets which connection.
package final class PostgresPool: Sendable {
    /// How long the server lets a transaction stay idle. Our statements follow each other without a pause, so a client
    /// that is idle for this long is frozen or cut off, and other replicas may be waiting for its locks.
    private static let idleTimeout = Duration.seconds(5)

    private let url: String
    private let applicationName: String
    private let files: TLSFiles
    private let waitTimeout: Duration
    private let connectSeconds: Int
    private let telemetry = PoolTelemetry()
    private let state: Locked<PoolState>

    private let responses = Locked<(count: Int, fastest: Duration?, delay: Duration)>((0, nil, .zero))

    /// The number of successful round trips on all connections.
    package var responseCount: Int { responses.withLock(\.count) }

    /// The shortest round trip that has ended since the previous call; `nil` if none has ended. It shows the delay of
    /// the network, and not the waits for locks, commits or a free connection.
    package func takeFastestResponse() -> Duration? {
        responses.withLock { responses in
            responses.delay = responses.fastest ?? responses.delay
            return responses.fastest.take()
        }
    }

    /// The latest duration that ``takeFastestResponse()`` has returned.
    package var delay: Duration { responses.withLock(\.delay) }

    var waitingCount: Int { state.withLock { $0.waiters.count } }

    /// The error that has reduced the pool's capacity; `nil` if the pool has its full size. It is also `nil` if no
    /// connection is open, because the callers then receive the error directly.
    package var shortage: PostgresError? { state.withLock { $0.open > 0 ? $0.capacity.shortage : nil } }

    /// Creates a pool, which connects on first use.
    /// - Parameters:
    ///   - url: a libpq connection URI, as for `PostgresConnection`.
    ///   - applicationName: the name that the server shows for these connections.
    ///   - files: the TLS files, unless the URL names other files.
    ///   - size: the maximum number of connections, at least 1.
    package convenience init(
        url: String, applicationName: String, files: TLSFiles = TLSFiles(), size: Int
    ) {
        self.init(url: url, applicationName: applicationName, files: files, size: size, waitTimeout: .seconds(30))
    }

    init(
        url: String, applicationName: String, files: TLSFiles = TLSFiles(), size: Int, waitTimeout: Duration,
        connectSeconds: Int = PostgresConnection.defaultConnectSeconds
    ) {
        self.url = url
        self.applicationName = applicationName
        self.files = files
        state = Locked(PoolState(capacity: PoolCapacity(size: size)))
        self.waitTimeout = waitTimeout
        self.connectSeconds = connectSeconds
    }

    /// Sets one connection aside for the tasks on the caller's ``ConnectionThread``, and opens it. These tasks then
    /// neither change threads for a statement, nor wait for other callers.
    package nonisolated(nonsending) func dedicateConnection() async {
        guard let thread = ConnectionThread.current else { return }
        update { $0.owners.merge([ObjectIdentifier(thread): false]) { known, _ in known } }
        if state.withLock({ $0.reserve(for: thread) }) { await addConnection(on: thread) }
    }

    /// Lends a connection to `body`, which must not keep it. Waiting tasks are served in the order of their arrival.
    /// - Parameter isUrgent: whether the caller is served before the tasks that are already waiting.
    /// - Throws: what `body` throws; the error of the login if no connection is open; `PostgresError` with `.timedOut`
    ///   when no connection became free within 30 s; `CancellationError` when the task was cancelled while it waited.
    package nonisolated(nonsending) func with<T>(
        isUrgent: Bool = false, _ body: nonisolated(nonsending) (PostgresConnection) async throws -> T
    ) async throws -> T {
        try await lend(try await take(within: waitTimeout, isUrgent: isUrgent), to: body)
    }

    /// Like ``with(isUrgent:_:)``, but opens a temporary connection if the pool stays busy for a second. A probe uses this
    /// method, because a busy pool says nothing about the server.
    package nonisolated(nonsending) func withoutQueuing<T>(
        _ body: nonisolated(nonsending) (PostgresConnection) async throws -> T
    ) async throws -> T {
        let connection: PostgresConnection
        do {
            connection = try await take(within: .seconds(1))
        } catch let error as PostgresError where error.code == .timedOut {
            let spare = newConnection(on: nil)
            guard shortage == nil, await spare.open() == nil else { return try await with(body) }
            return try await body(spare)
        }
        return try await lend(connection, to: body)
    }

    private nonisolated(nonsending) func lend<T>(
        _ connection: PostgresConnection, to body: nonisolated(nonsending) (PostgresConnection) async throws -> T
    ) async throws -> T {
        var isOpen = true
        defer {
            update { state in
                if PeriodicWork.isCurrent { state.lentToPeriodicWork -= 1 }
                if isOpen { state.idle.append(connection) } else { state.remove(connection) }
            }
        }
        do {
            return try await body(connection)
        } catch {
            isOpen = await connection.isOpen
            throw error
        }
    }

    /// Runs `body` in a transaction on a connection of the pool; see `PostgresConnection.transaction` and `with`.
    package nonisolated(nonsending) func transaction<T: Sendable>(
        _ body: @Sendable (isolated PostgresConnection) throws(PostgresError) -> T
    ) async throws -> T {
        try await with { connection in try await connection.transaction(body) }
    }

    /// Opens and closes an extra connection, to test whether the server is at its connection limit. Call it regularly:
    /// a reduced pool grows only after this check, and a full pool would otherwise not notice that other replicas get
    /// no connection.
    package func checkConnectionLimit() async {
        let connection = newConnection(on: nil)
        let failure = await connection.open()
        await connection.close()
        update { state in
            if let failure {
                state.capacity.recordFailure(failure, open: state.open)
            } else {
                state.capacity.recordSpareConnection()
            }
        }
    }

    private nonisolated(nonsending) func take(within timeout: Duration, isUrgent: Bool = false) async throws
        -> PostgresConnection
    {
        let start = ContinuousClock.now
        defer { telemetry.recordWait(since: start) }
        let borrower = PoolState.Borrower(thread: .current, isPeriodic: PeriodicWork.isCurrent)
        if let thread = borrower.thread, state.withLock({ $0.reserve(for: thread) }) {
            Task.detached { await self.addConnection(on: thread) }
        }
        if let connection = update({ $0.take(for: borrower) }) { return connection }
        let id = state.withLock { state in
            state.nextID += 1
            return state.nextID
        }
        var timer: Task<Void, Never>?
        defer { timer?.cancel() }
        return try await withTaskCancellationHandler {
            try await withCheckedThrowingContinuation { continuation in
                let waiter = PoolState.Waiter(id: id, borrower: borrower, continuation: continuation)
                update { $0.waiters.insert(waiter, at: isUrgent ? 0 : $0.waiters.count) }
                // A timer that started earlier could expire before it can find the waiter.
                timer = Task.after(timeout) {
                    self.failWaiter(id, PostgresError(.timedOut, "timed out waiting for a connection from the pool"))
                }
                // If the task was cancelled earlier, the cancellation handler ran before this waiter was queued.
                if Task.isCancelled { failWaiter(id, CancellationError()) }
            }
        } onCancel: {
            failWaiter(id, CancellationError())
        }
    }

    private func failWaiter(_ id: Int, _ error: any Error) {
        let waiter = update { state in state.waiters.firstIndex { $0.id == id }.map { state.waiters.remove(at: $0) } }
        waiter?.continuation.resume(throwing: error)
    }

    private func newConnection(on thread: ConnectionThread?) -> PostgresConnection {
        PostgresConnection(
            url: url, applicationName: applicationName, files: files, idleTimeout: Self.idleTimeout,
            connectSeconds: connectSeconds, thread: thread
        ) { [weak self] duration in
            self?.responses.withLock { responses in
                responses.count += 1
                if let duration { responses.fastest = min(duration, responses.fastest ?? duration) }
            }
        }
    }

    /// Opens a connection that has been reserved. If that fails and no connection is open, all waiting callers get the
    /// login's error.
    private func addConnection(on thread: ConnectionThread?) async {
        let connection = newConnection(on: thread)
        guard let failure = await connection.open() else {
            update { state in
                state.opening -= 1
                state.open += 1
                state.idle.append(connection)
                state.capacity.recordSuccess()
            }
            return
        }
        let failed: [PoolState.Waiter] = update { state in
            state.remove(connection, wasOpen: false)
            state.capacity.recordFailure(failure, open: state.open)
            return state.open == 0 ? exchange(&state.waiters, with: []) : []
        }
        for waiter in failed { waiter.continuation.resume(throwing: failure) }
    }

    /// Applies a change to the state, and rebalances the pool: closes idle connections beyond the capacity, gives the
    /// other idle connections to waiting callers, and opens a connection if callers are still waiting.
    @discardableResult
    private func update<T>(_ change: (inout PoolState) -> T) -> T {
        var surplus: [PostgresConnection] = []
        var served: [(PoolState.Waiter, PostgresConnection)] = []
        var mustGrow = false
        let result = state.withLock { state in
            let result = change(&state)
            while let connection = state.takeSurplus() { surplus.append(connection) }
            while let pair = state.serveWaiter() { served.append(pair) }
            mustGrow = state.needsConnection && state.reserve(for: nil)
            telemetry.record(used: state.open - state.idle.count, idle: state.idle.count, waiting: state.waiters.count)
            return result
        }
        for connection in surplus { Task { await connection.close() } }
        for (waiter, connection) in served { waiter.continuation.resume(returning: connection) }
        if mustGrow { Task.detached { await self.addConnection(on: nil) } }
        return result
    }
}
