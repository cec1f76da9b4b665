import CarameloAMQP
import CarameloConnections
import CarameloContract
import CarameloLocking
import CarameloRuntime
import Logging
import Synchronization

/// The store's append-only log, and the state that this replica derives from it.
///
/// Every replica reads the log from its beginning and then tails it. After a compaction it follows the next generation.
actor ReplicatedLog {
    private let thread = ConnectionThread(name: "letter-log")
    nonisolated var unownedExecutor: UnownedSerialExecutor { thread.asUnownedSerialExecutor() }
    private let service: ServiceContext
    /// The most bytes of memory for letters. Beyond it, new letters wait at the broker.
    private let memoryLimit: Int
    private let state = Locked(StoreState())
    /// Whether the log has been read up to the end that it had at the start.
    private let isCurrent = Atomic(false)
    private var applier = LogApplier()
    private var connection: StoreConnection?
    private let trimming: BackgroundWork
    private var maintenanceTask: Task<Void, Never>?
    /// The journals' end marks, and when they were set. A new connection resets them.
    private var marks: (ends: [String?], at: SuspendingClock.Instant) = ([], .now)

    private static let compacting = AMQPError(.connectionLost, "a compaction is in progress")

    init(service: ServiceContext, memoryLimit: Int) {
        self.service = service
        self.memoryLimit = memoryLimit
        trimming = BackgroundWork("trimming journals", logger: service.logger)
        service.health.report("store", "not loaded yet")
    }

    /// Starts reading, and returns when this replica has caught up.
    ///
    /// Later calls throw while the log can't be written. That keeps letters in their queue, where each redelivery would
    /// count against the delivery limit.
    func start() async throws {
        if maintenanceTask != nil {
            if try withState({ $0.generation.isFormat1 || $0.end != nil }) {
                throw DependencyUnavailable("the store", Self.compacting)
            }
            _ = try append([LogRecord(.marker)])
        }
        // This job connects to the log, so it must start before the jobs of the service's plan.
        let job = BackgroundJob("following the log", every: .seconds(1), startsAtOnce: true) { await self.maintain() }
        maintenanceTask = maintenanceTask ?? Task { await job.run(logger: service.logger) }
        while !isCurrent.load(ordering: .acquiring) { try await Task.sleep(for: .milliseconds(20)) }
    }

    func stop() {
        maintenanceTask?.cancel()
        thread.watch(nil, for: self)
        connection.take()?.close()
    }

    /// Reads the state under its lock.
    /// - Throws: `DependencyUnavailable` until this replica has caught up.
    nonisolated func withState<T: Sendable>(_ body: (borrowing StoreState) -> T) throws -> T {
        try state.withLock { state in
            if isCurrent.load(ordering: .acquiring) { return body(state) }
            throw DependencyUnavailable("the store", AMQPError(.connectionLost, "it is being loaded"))
        }
    }

    /// Whether new letters must wait, because the limit for memory or for the broker's disk is reached.
    nonisolated var isFull: Bool { get throws { try withState { $0.size > memoryLimit || $0.storedBytes > 1 << 30 } } }

    func append(_ record: LogRecord) throws -> StoreState.Outcome { try append([record])[0] }

    /// Appends records, and waits until they are journaled and read back. Only then is their outcome known, because
    /// another replica's record may precede them.
    /// - Throws: `DependencyUnavailable` while the broker is unavailable. The records may have been appended anyway;
    ///   appending them again is harmless.
    func append(_ records: [LogRecord]) throws -> [StoreState.Outcome] {
        let (generation, isSealed) = try withState { ($0.generation, $0.end != nil) }
        let isMarker = records.allSatisfy { $0.kind == .marker }
        var outcomes: [StoreState.Outcome?] = []
        var acceptsRecords: Bool { !isSealed && (!generation.isFormat1 || records[0].kind == .seal) }
        if isMarker || acceptsRecords {
            try connected { connection in
                let messages = records.flatMap { $0.messages(for: generation) }
                try isMarker
                    ? connection.send(messages, to: generation.stream)
                    : RecoveryJournal(stream: generation.stream).send(messages, from: applier.next, on: connection)
                while let (message, offset) = try connection.next(isAwaited: outcomes.count < records.count) {
                    guard let (id, outcome) = apply(message, offset), id == records.dropFirst(outcomes.count).first?.id
                    else { continue }
                    outcomes.append(outcome)
                    // If this message is lost, ``Maintenance`` sends it again.
                    if let step = outcome?.next?.message() { try connection.send([step.message], to: step.routingKey) }
                }
            }
        }
        // Records behind a seal are ignored. The caller retries, and appends them to the next generation.
        guard outcomes.count(where: { $0 != nil }) == records.count else {
            throw DependencyUnavailable("the store", Self.compacting)
        }
        return outcomes.compactMap(\.self)
    }

    // MARK: The connection

    private func apply(_ message: AMQPMessage, _ offset: Int) -> (String, StoreState.Outcome?)? {
        state.withLock { applier.apply(message, at: offset, into: &$0) }
    }

    /// Runs `body` with the connection, then applies the records that have arrived. An error drops the connection.
    private func connected(mayConnect: Bool = false, _ body: (StoreConnection) throws -> Void = { _ in }) throws {
        if connection == nil, !mayConnect {
            throw DependencyUnavailable("the store", AMQPError(.connectionLost, "not connected"))
        }
        do {
            let current = try connection.take() ?? connect()
            try body(current)
            while let (message, offset) = try current.next(isAwaited: false) { _ = apply(message, offset) }
            connection = current
        } catch {
            thread.watch(nil, for: self)
            if (error as? AMQPError)?.code == .server(404) { reset(to: StoreState()) }
            service.health.report("store", "\(error)")
            service.logger.warning("no connection", metadata: ["connection": "dead-letter log", "error": "\(error)"])
            throw DependencyUnavailable("the store", error)
        }
    }

    private func connect() throws -> StoreConnection {
        let connection = try StoreConnection.open(service.settings.broker.shuffled(), "log")
        try connection.use { try service.topology.declareOnce(on: &$0, channel: $1) }
        try service.topology.require(QueueName.deadLetterStore)
        try follow(GenerationRegistry.recoveredGeneration(at: service.settings.broker, on: connection), on: connection)
        marks = ([nil, nil], .now)
        thread.watch(
            .init(socket: connection.socket, interval: 2_000) { try? self.assumeIsolated { try $0.connected() } },
            for: self)
        return connection
    }

    /// Reads a generation to its end and stays subscribed. Resumes where the previous connection stopped, if it can.
    private func follow(_ generation: LogGeneration, on connection: StoreConnection) throws {
        let end = try connection.end(of: generation.stream)
        // After a power loss the stream may have other records at offsets that were already read.
        var canResume = state.withLock { $0.generation == generation } && (1...end + 1).contains(applier.next)
        if canResume {
            var tail = LogTail(start: applier.tail.start)
            try connection.read(generation.stream, from: tail.start, to: applier.next - 1) { message, _ in
                tail.add(message)
            }
            canResume = tail == applier.tail
        }
        if !canResume { reset(to: StoreState(generation)) }
        try connection.subscribe(generation.stream, from: .int(Int64(applier.next)))
        while applier.next <= end, let (message, offset) = try connection.next() { _ = apply(message, offset) }
        if !isCurrent.exchange(true, ordering: .releasing) {
            service.logger.info(
                "the store has been loaded", metadata: ["entries": "\(end)", "stream": "\(generation.stream)"])
        }
        service.health.report("store", nil)
    }

    private func reset(to empty: StoreState) {
        isCurrent.store(false, ordering: .releasing)
        service.health.report("store", "not loaded yet")
        state.withLock { $0 = empty }
        applier = LogApplier()
    }

    /// Reconnects, switches to the next generation after a compaction, and trims the journals.
    func maintain(at now: SuspendingClock.Instant = .now) async {
        // A run that was already due would reconnect after ``stop()``.
        if Task.isCancelled { return }
        let broker = service.settings.broker
        try? connected(mayConnect: true) { connection in
            guard let old = try withState({ $0.end == nil ? nil : $0.generation }) else { return }
            if let new = try StoreConnection.with(broker, GenerationRegistry.init).current, new != old {
                try follow(new, on: connection)
            }
        }
        // The kernel flushes within a minute. So what was journaled two minutes ago is on disk in the streams, provided
        // that the broker has run since.
        guard connection != nil, now - marks.at > .seconds(120) else { return }
        await trimming.attempt { try trim() }
        marks.at = max(now, .now)
    }

    private func trim() throws {
        marks.ends = try StoreConnection.with(service.settings.broker) { other in
            // Fails if the log's connection was lost before this one was made.
            _ = try append(LogRecord(.marker))
            return try zip([QueueName.deadLetterStore, withState { $0.generation.stream }], marks.ends).map {
                try RecoveryJournal(stream: $0).read(deletingUpTo: $1, on: other)
            }
        }
    }
}
