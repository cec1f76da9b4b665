import CarameloAMQP
import CarameloConnections
import CarameloContract
import CarameloRuntime
import Logging

/// Compacts the log when letters have expired, and deletes old generations. A compaction has three steps:
///
/// 1. A seal record ends the current generation. All replicas ignore later records.
/// 2. A snapshot of the state is written to a new stream, and confirmed by the broker.
/// 3. An entry in the registry makes that stream the current generation.
///
/// If the replica dies before step 3, another replica takes over after a timeout and writes its own snapshot.
actor Compactor {
    private let thread = ConnectionThread(name: "compactor")
    nonisolated var unownedExecutor: UnownedSerialExecutor { thread.asUnownedSerialExecutor() }
    private let log: ReplicatedLog
    private let service: ServiceContext
    /// How long the log may stay sealed before this replica takes over the compaction.
    private let takeoverTimeout: Duration
    /// The number of days after which a resolved letter expires.
    private let retentionDays: Int
    private var sealedSince: ContinuousClock.Instant?
    /// The generation whose predecessors have been deleted.
    private var cleared: LogGeneration?
    /// The registry lists every former stream, so this process skips the streams that it has already deleted.
    private var deletedStreams: Set<String> = []

    init(_ api: LetterAPI, retentionDays: Int) {
        log = api.log
        service = api.service
        self.retentionDays = retentionDays
        takeoverTimeout = .seconds(api.service.settings.fastRetry ? 3 : 30)
    }

    deinit { thread.stop() }

    nonisolated var job: BackgroundJob {
        BackgroundJob("moving letters", retryDelay: takeoverTimeout * 2) {
            try await self.runIfDue()
            return .after(.seconds(5))
        }
    }

    /// Compacts once a day if letters have expired, and immediately after a purge or if the stream has format 1. While
    /// the store is full, both the interval and the retention are one hour.
    private func runIfDue() async throws {
        let isFast = service.settings.fastRetry
        let day = isFast ? 3 : 86_400
        let hour = isFast ? 3 : 3_600
        guard let isFull = try? log.isFull,
            let (generation, end) = try? log.withState({ ($0.generation, $0.end) })
        else { return }
        let time = Timestamp.now.advanced(bySeconds: isFull ? -hour : -86_400 * retentionDays)
        let isOld = generation.since < Timestamp.now.advanced(bySeconds: isFull ? -hour : -day)
        let isDue =
            generation.isFormat1 || hasPurgedLetters || (isOld && hasLetters(resolvedBefore: time))
        sealedSince = end == nil ? nil : sealedSince ?? .now
        // If the log is already sealed, a compaction has begun. Take it over only after the timeout.
        let shouldCompact = sealedSince.map { .now - $0 > takeoverTimeout } ?? isDue
        if shouldCompact {
            try await compact(after: end == nil ? .seal(before: time) : LogRecord(.marker))
            sealedSince = nil
        } else if cleared != generation {
            try deleteObsolete()
            cleared = generation
        }
    }

    private var hasPurgedLetters: Bool { (try? log.withState { $0.hasPurged }) == true }

    private func hasLetters(resolvedBefore time: Timestamp) -> Bool {
        (try? log.withState { $0.letters.contains { $0.resolvedAt < time } }) == true
    }

    /// Appends a seal, or a marker if the log is already sealed, and then writes the next generation.
    private func compact(after record: LogRecord) async throws {
        // Connect before appending. A later power loss may change the letters' positions, but it also breaks this
        // connection, which aborts the compaction.
        let connection = try StoreConnection.open(service.settings.broker, "move")
        _ = try await log.append(record)
        CrashPoints.pass("sealed:letters")
        try compact(log.withState { copy $0 }, on: connection)
        connection.close()
    }

    private nonisolated func compact(_ state: StoreState, on connection: StoreConnection) throws {
        let broker = service.settings.broker
        guard let end = state.end else { return }
        service.logger.info("compaction started", metadata: ["from": "\(state.generation.stream)"])
        let new = try GenerationRegistry.add(after: state.generation.queue, on: connection) { generation in
            generation.base = end
            do { try state.copy(Array(state.letters.indices), from: broker, to: generation, on: connection) } catch {
                try? delete(generation.stream)
                throw error
            }
            CrashPoints.pass("copied:letters")
        }
        CrashPoints.pass("completed:letters")
        service.logger.info(
            "compaction finished", metadata: ["to": "\(new.stream)", "letters": "\(state.letters.count)"])
    }

    /// Deletes old generations and unfinished snapshots. The letters of an orphaned generation are migrated first.
    private func deleteObsolete() throws {
        let broker = service.settings.broker
        let registry = try StoreConnection.with(broker, GenerationRegistry.init)
        var failures: [(stream: String, error: any Error)] = []
        for stream in registry.obsoleteStreams where !deletedStreams.contains(stream) {
            do {
                if let orphaned = registry.orphaned, orphaned.stream == stream { try recover(orphaned) }
                try delete(stream)
                deletedStreams.insert(stream)
            } catch {
                failures.append((stream, error))
            }
        }
        let streams = failures.prefix(10).map(\.stream).joined(separator: ", ")
        service.health.warn(
            ServiceHealth.Problem.obsoleteStreams, failures.first.map { "cannot delete \(streams): \($0.error)" })
        if let failure = failures.first { throw failure.error }
    }

    private func recover(_ generation: LogGeneration) throws {
        let broker = service.settings.broker
        guard try Migration.status(of: generation.stream, at: broker) != nil else { return }
        let copy = try Migration(old: broker, new: broker).copy(generation, because: "the broker was upgraded")
        service.logger.notice(
            "recovered letters from before the broker's upgrade", metadata: ["letters": "\(copy.copied)"])
    }

    /// Uses a new connection, because a refusal closes the channel.
    private nonisolated func delete(_ stream: String) throws {
        try StoreConnection.with(service.settings.broker) { try $0.use { try $0.deleteQueue(stream, channel: $1) } }
    }
}
