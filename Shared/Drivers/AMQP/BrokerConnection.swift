import CarameloConnections

/// A connection to the broker that reconnects automatically. The actor runs on a ``ConnectionThread``, and owns the
/// ``ConnectionRole`` that defines what the connection is used for.
package actor BrokerConnection<Role: ConnectionRole> {
    /// The connection's thread. Tasks that often wait for the connection can run there, too.
    package nonisolated let thread: ConnectionThread
    private let ownsThread: Bool
    package nonisolated var unownedExecutor: UnownedSerialExecutor { unsafe thread.asUnownedSerialExecutor() }

    private let addresses: [AMQPAddress]
    private let name: String
    private let maxBackoff: Duration
    private let report: @Sendable (ConnectionEvent) -> Void
    private var role: Role
    private var connection: AMQPConnection?
    private var isStarted = false
    /// Whether ``stop()`` was called.
    package private(set) var isStopping = false
    private var wasReady = false
    /// Tasks that wait until the connection is open and ready.
    private var readyWaiters: [CheckedContinuation<Void, Never>] = []
    /// Tasks that wait until the connection is open, or every node has failed.
    private var connectWaiters: [CheckedContinuation<AMQPError?, Never>] = []
    /// The ``run()`` task, while it waits for the connection to close.
    private var closeWaiter: CheckedContinuation<Void, Never>?

    /// - Parameters:
    ///   - name: the connection's name on the broker's management page.
    ///   - addresses: the nodes of one cluster.
    ///   - role: what the connection is for.
    ///   - thread: another connection's thread to share; `nil` to start a new thread.
    ///   - maxBackoff: the maximum backoff between two attempts to connect.
    ///   - report: called with each change of the connection's state.
    package init(
        _ name: String, to addresses: [AMQPAddress], role: sending Role, thread: ConnectionThread? = nil,
        maxBackoff: Duration = .seconds(30), report: @escaping @Sendable (ConnectionEvent) -> Void
    ) {
        self.thread = thread ?? ConnectionThread(name: name)
        ownsThread = thread == nil
        self.name = name
        self.addresses = addresses
        self.role = role
        self.maxBackoff = maxBackoff
        self.report = report
    }

    deinit { if ownsThread { thread.stop() } }

    // MARK: Lifecycle

    /// Starts ``run()`` in a new task. Further calls have no effect.
    package func start() {
        guard !isStarted else { return }
        isStarted = true
        Task { await run() }
    }

    /// Keeps the connection open until ``stop()``. The first node is chosen at random, so that losing a node breaks
    /// only some connections.
    package func run() async {
        var node = Int.random(in: addresses.indices)
        var attempt = 0
        while !isStopping, !Task.isCancelled {
            do throws(AMQPError) {
                try connect(to: addresses[node])
                attempt = 0
                // The connection may have closed during its setup. In that case, do not wait for it to close.
                await withCheckedContinuation { if connection == nil { $0.resume() } else { closeWaiter = $0 } }
            } catch {
                fail(error)
                if (attempt + 1) % addresses.count == 0 { resumeConnectWaiters(error) }
            }
            guard !isStopping else { return }
            node = (node + 1) % addresses.count
            attempt += 1
            // Try the cluster's next node soon, but give the queues time to elect new leaders. The backoff grows each
            // time all nodes have failed.
            let hasTriedAllNodes = attempt % addresses.count == 0
            let delay = hasTriedAllNodes ? Backoff.delay(attempt / addresses.count - 1) : .seconds(1)
            try? await Task.sleep(for: min(delay, maxBackoff))
        }
    }

    private func connect(to address: AMQPAddress) throws(AMQPError) {
        var connection = try AMQPConnection(
            to: address, name: name, onlyReads: Role.onlyReads, heartbeatSeconds: role.heartbeatSeconds)
        try role.open(on: &connection)
        self.connection = consume connection
        report(.connected(address))
        resumeConnectWaiters(nil)
        read()
    }

    /// Closes the connection and ends ``run()``.
    package func stop() {
        isStopping = true
        thread.watch(nil, for: self)
        role.connectionClosed(nil)
        if let connection = connection.take() { connection.close() }
        report(.stopped)
        resumeConnectWaiters(.stopped)
        resumeCloseWaiter()
        for task in readyWaiters { task.resume() }
        readyWaiters = []
    }

    /// Closes the connection, and discards everything in flight. ``run()`` then reconnects.
    package func end(because error: AMQPError) { if connection != nil { fail(error) } }

    private func fail(_ error: AMQPError) {
        connection = nil
        wasReady = false
        thread.watch(nil, for: self)
        role.connectionClosed(error)
        if !isStopping { report(.lost(error)) }
        resumeCloseWaiter()
    }

    private func resumeCloseWaiter() {
        closeWaiter?.resume()
        closeWaiter = nil
    }

    private func resumeConnectWaiters(_ error: AMQPError?) {
        for task in connectWaiters { task.resume(returning: error) }
        connectWaiters = []
    }

    // MARK: Waiting for the connection

    /// Returns when the connection is open.
    /// - Throws: the last node's error, once each node has been tried.
    package func connect() async throws(AMQPError) {
        let error: AMQPError? = await withCheckedContinuation { waiter in
            if connection != nil { return waiter.resume(returning: nil) }
            if isStopping { return waiter.resume(returning: .stopped) }
            connectWaiters.append(waiter)
            start()
        }
        if let error { throw error }
    }

    /// Returns when the connection is open and its role is ready.
    /// - Throws: `CancellationError` after ``stop()``.
    package func ready() async throws(CancellationError) {
        while !isStopping, !isUsable {
            await withCheckedContinuation { if isStopping || isUsable { $0.resume() } else { readyWaiters.append($0) } }
        }
        if isStopping { throw CancellationError() }
    }

    private var isUsable: Bool { connection != nil && role.isReady }

    // MARK: Using the connection

    /// Runs `body` with the role and the connection. An error closes the connection.
    /// - Returns: `nil` if there is no connection, or `body` failed.
    @discardableResult
    package func perform<T: Sendable>(
        _ body: @Sendable (inout Role, inout AMQPConnection) throws(AMQPError) -> T
    ) -> T? {
        guard var current = connection.take() else { return nil }
        do throws(AMQPError) {
            let result = try body(&role, &current)
            let hasUnread = current.hasUnread
            connection = consume current
            if hasUnread { read() }
            return result
        } catch {
            fail(error)
            return nil
        }
    }

    /// Like ``perform(_:)``, but returns at once. The bodies run in the order of the calls.
    package nonisolated func performLater(
        _ body: @escaping @Sendable (inout Role, inout AMQPConnection) throws(AMQPError) -> Void
    ) {
        Task(executorPreference: thread) { await self.perform(body) }
    }

    /// Passes all received messages and notifications to the role, and then watches the socket for more.
    private func read() {
        guard var current = connection.take() else { return }
        do throws(AMQPError) {
            repeat {
                while let incoming = try current.next() {
                    reportAlarm(incoming)
                    try role.receive(incoming, on: &current)
                }
                try role.pause(on: &current)
            } while current.hasUnread
            let socket = current.socket
            let interval = role.maxIdleMilliseconds
            connection = consume current
            thread.watch(
                .init(socket: socket, interval: interval) { [weak self] in self?.assumeIsolated { $0.read() } },
                for: self)
            resumeReadyWaiters()
        } catch {
            fail(error)
        }
    }

    private func reportAlarm(_ incoming: AMQPIncoming) {
        switch incoming {
        case .blocked(let reason): report(.blocked(reason: reason))
        case .unblocked: report(.unblocked)
        default: break
        }
    }

    private func resumeReadyWaiters() {
        let isReady = isUsable
        if isReady, !wasReady { report(.ready) }
        wasReady = isReady
        guard isReady else { return }
        for task in readyWaiters { task.resume() }
        readyWaiters = []
    }
}

extension AMQPError {
    fileprivate static let stopped = AMQPError(.connectionLost, "the connection was closed")
}

/// Delays between attempts to reach a server.
package enum Backoff {
    /// Exponential backoff from 0.5 s to 30 s. Jitter subtracts up to half, so that replicas do not all reconnect at
    /// the same time.
    package static func delay(_ attempt: Int) -> Duration {
        let maxMilliseconds = min(30_000, 500 << min(attempt, 10))
        return .milliseconds(Int.random(in: maxMilliseconds / 2...maxMilliseconds))
    }
}
