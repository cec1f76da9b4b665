import CarameloConnections
import CarameloLocking
import Metrics

/// Connections to one database, opened when they are needed.
package final class PostgresPool: Sendable {
    private struct Waiter {
        let id: Int
        let continuation: CheckedContinuation<PostgresConnection, any Error>
    }

    private struct State {
        var idle: [PostgresConnection] = []
        var opened = 0
        var waiters: [Waiter] = []
        var nextID = 0
    }

    /// The statements of a transaction follow each other at once. A client that pauses for so long is frozen or cut
    /// off, and other replicas may be waiting for its locks.
    private static let idleLimit = Duration.seconds(5)

    private let url: String
    private let applicationName: String
    private let files: TLSFiles
    private let size: Int
    private let waitLimit: Duration
    private let telemetry = PoolTelemetry()
    private let state = Locked(State())

    var waitingCount: Int { state.withLock { $0.waiters.count } }

    /// Does not connect yet.
    /// - Parameters:
    ///   - url: libpq's URI, as for `PostgresConnection`.
    ///   - applicationName: the name that the server shows for these connections.
    ///   - files: for TLS, unless the URL names others.
    ///   - size: the maximum number of connections, at least 1.
    package convenience init(
        url: String, applicationName: String, files: TLSFiles = TLSFiles(), size: Int
    ) {
        self.init(url: url, applicationName: applicationName, files: files, size: size, waitLimit: .seconds(30))
    }

    init(
        url: String, applicationName: String, files: TLSFiles = TLSFiles(), size: Int, waitLimit: Duration
    ) {
        self.url = url
        self.applicationName = applicationName
        self.files = files
        self.size = max(1, size)
        self.waitLimit = waitLimit
    }

    /// Lends a connection to `body`, which must not keep it. The task that has waited longest gets the next one.
    /// - Throws: what `body` throws; `PostgresError` with `.timedOut` when no connection became free within 30 s;
    ///   `CancellationError` when the task was cancelled while it waited for one.
    package nonisolated(nonsending) func with<T>(
        _ body: nonisolated(nonsending) (PostgresConnection) async throws -> T
    ) async throws -> T {
        let connection = try await take()
        updateGauges()
        defer { giveBack(connection) }
        return try await body(connection)
    }

    /// Runs `body` in a transaction on a connection of the pool; see `PostgresConnection.transaction` and `with`.
    package nonisolated(nonsending) func transaction<T: Sendable>(
        _ body: @Sendable (isolated PostgresConnection) throws(PostgresError) -> T
    ) async throws -> T {
        try await with { connection in try await connection.transaction(body) }
    }

    private nonisolated(nonsending) func take() async throws -> PostgresConnection {
        let start = ContinuousClock.now
        defer { telemetry.waited(since: start) }
        let (free, id) = state.withLock { state in
            state.nextID += 1
            return (takeFree(&state), state.nextID)
        }
        if let free { return free }
        let timer = Task.after(waitLimit) {
            self.giveUp(id, PostgresError(.timedOut, "timed out waiting for a connection from the pool"))
        }
        defer { timer.cancel() }
        return try await withTaskCancellationHandler {
            try await withCheckedThrowingContinuation { continuation in
                wait(Waiter(id: id, continuation: continuation))
            }
        } onCancel: {
            giveUp(id, CancellationError())
        }
    }

    /// A connection that is free now. A caller on a connection's thread gets one on that thread, which saves a thread
    /// switch. One on another caller's thread would block that caller, so it is the last choice.
    private func takeFree(_ state: inout State) -> PostgresConnection? {
        let thread = ConnectionThread.current
        let fitting = state.idle.lastIndex { thread == nil ? $0.ownsThread : $0.thread === thread }
        if fitting == nil, state.opened < size {
            state.opened += 1
            return PostgresConnection(
                url: url, applicationName: applicationName, files: files, idleLimit: Self.idleLimit, thread: thread)
        }
        let index = fitting ?? state.idle.lastIndex(where: \.ownsThread) ?? state.idle.indices.last
        return index.map { state.idle.remove(at: $0) }
    }

    private func wait(_ waiter: Waiter) {
        let outcome: Result<PostgresConnection, any Error>? = state.withLock { state in
            // Under the lock: a later cancellation finds the waiter in the queue.
            if Task.isCancelled { return .failure(CancellationError()) }
            if let connection = takeFree(&state) { return .success(connection) }
            state.waiters.append(waiter)
            return nil
        }
        updateGauges()
        if let outcome { waiter.continuation.resume(with: outcome) }
    }

    private func giveUp(_ id: Int, _ error: any Error) {
        let waiter = state.withLock { state in
            state.waiters.firstIndex { $0.id == id }.map { state.waiters.remove(at: $0) }
        }
        updateGauges()
        waiter?.continuation.resume(throwing: error)
    }

    private func giveBack(_ connection: PostgresConnection) {
        let next: Waiter? = state.withLock { state in
            if state.waiters.isEmpty {
                state.idle.append(connection)
                return nil
            }
            return state.waiters.removeFirst()
        }
        updateGauges()
        next?.continuation.resume(returning: connection)
    }

    private func updateGauges() {
        // Under the lock, so that the last update is the current one.
        state.withLock { state in
            let idle = state.idle.count
            telemetry.record(used: state.opened - idle, idle: idle, waiting: state.waiters.count)
        }
    }
}

/// The metrics of a pool.
private struct PoolTelemetry: Sendable {
    // Not OpenTelemetry's db.client.connection.count: Prometheus reserves names that end in _count for histograms.
    private let used = Gauge(label: "caramelo.database.connections", dimensions: [("state", "used")])
    private let idle = Gauge(label: "caramelo.database.connections", dimensions: [("state", "idle")])
    private let waiting = Gauge(label: "db.client.connection.pending_requests")
    private let waits = Timer(label: "db.client.connection.wait_time")

    func record(used: Int, idle: Int, waiting: Int) {
        self.used.record(used)
        self.idle.record(idle)
        self.waiting.record(waiting)
    }

    /// Records how long a task waited for a connection.
    func waited(since start: ContinuousClock.Instant) { waits.record(duration: ContinuousClock.now - start) }
}
