import CarameloAMQP
import CarameloConnections
import CarameloContract
import CarameloLocking
import CarameloRuntime
import Logging
import Synchronization

/// The store's append-only log, and the state that this replica derives from the log.
///
/// Every replica reads the log from the beginning and then follows new records. After a compaction, the replica
/// switches to the next generation.
actor ReplicatedLog {
    private let thread = ConnectionThread(name: "letter-log")
    nonisolated var unownedExecutor: UnownedSerialExecutor { thread.asUnownedSerialExecutor() }
    private let service: ServiceContext
    /// The memory limit for letters, in bytes. Above the limit, new letters wait at the broker.
    private let memoryLimit: Int
    private let state = Locked(StoreState())
    /// Whether this replica has caught up: it has read all records that existed when it began to load the log.
    private let isCurrent = Atomic(false)
    private var applier = LogApplier()
    private var losses = StoreLossDetector()
    private var connection: StoreConnection?
    private let trimming: BackgroundWork
    private var maintenanceTask: Task<Void, Never>?
    /// The ids of the latest marks in the two journals, and the time at which they were appended. The next trim deletes
    /// the pages before these marks. A new connection resets the marks.
    private var marks: (ends: [String?], at: SuspendingClock.Instant) = ([], .now)

    private static let compacting = AMQPError(.connectionLost, "a compaction is in progress")

    init(service: ServiceContext, memoryLimit: Int) {
        self.service = service
        self.memoryLimit = memoryLimit
        trimming = BackgroundWork("trimming journals", logger: service.logger)
        service.health.report("store", "not loaded yet")
    }

    /// Starts reading the log, and returns when this replica has caught up.
    ///
    /// Later calls throw while the log can't be written. The service then leaves letters in their queue instead of
    /// consuming and requeuing them, which would count against the delivery limit.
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

    /// Appends records, and waits until they are journaled and have been read back. Their outcomes are not known
    /// earlier, because another replica's record may precede them.
    /// - Throws: `DependencyUnavailable` while the broker is unavailable, or during a compaction. The records may have
    ///   been appended anyway, but appending them again is harmless.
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
        // Records after a seal are ignored. The caller's retry appends them to the next generation.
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

    /// Reads a generation to its end, and stays subscribed. If possible, reading resumes where the previous connection
    /// stopped.
    private func follow(_ generation: LogGeneration, on connection: StoreConnection) throws {
        losses.record(generation)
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
        // Without this check, a run that was already due would reconnect after ``stop()``.
        if Task.isCancelled { return }
        let broker = service.settings.broker
        try? connected(mayConnect: true) { connection in
            guard let old = try withState({ $0.end == nil ? nil : $0.generation }) else { return }
            if let new = try StoreConnection.with(broker, GenerationRegistry.init).current, new != old {
                try follow(new, on: connection)
            }
        }
        service.health.warn(ServiceHealth.Problem.brokerData, losses.warning())
        // The kernel flushes written data within a minute. Records that were journaled two minutes ago are therefore on
        // disk in the streams, provided that the broker has been running since then.
        guard connection != nil, now - marks.at > .seconds(120) else { return }
        await trimming.attempt { try trim() }
        marks.at = max(now, .now)
    }

    private func trim() throws {
        marks.ends = try StoreConnection.with(service.settings.broker) { other in
            // This append fails if the log's connection was lost before `other` was opened. The broker may then have
            // restarted, so nothing may be trimmed.
            _ = try append(LogRecord(.marker))
            return try zip([QueueName.deadLetterStore, withState { $0.generation.stream }], marks.ends).map {
                try RecoveryJournal(stream: $0).read(deletingUpTo: $1, on: other)
            }
        }
    }
}
