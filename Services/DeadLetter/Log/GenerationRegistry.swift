import CarameloAMQP
import CarameloContract
import CarameloRuntime

/// The content of the stream `dead-letter.store`, which names the log's current generation.
///
/// If several generations claim the same predecessor, the first that is registered as complete wins. So the replicas
/// agree without a leader, and any of them may die at any time.
struct GenerationRegistry {
    /// `nil` before the first generation exists.
    private(set) var current: LogGeneration?
    /// Every generation that was begun. Each is registered before its stream is declared, so that the stream is found
    /// if its creator dies.
    private var begun: [LogGeneration] = []
    /// The generation from before the broker's upgrade to RabbitMQ 4, if a release then failed to read the registry and
    /// started a new log.
    private(set) var orphaned: LogGeneration?
    /// Whether such a release can't read the entry for the current generation.
    private var isUnreadable = false

    enum Kind: String { case begun, complete }

    /// The streams of old generations and of abandoned snapshots.
    var obsoleteStreams: [String] {
        begun.filter { $0.queue != current?.queue && $0.after != current?.queue }.map(\.stream)
    }

    mutating func apply(_ entry: AMQPMessage) {
        var entry = entry
        let isOld = entry.restoreProperties()
        guard let kind = entry.type.flatMap(Kind.init),
            let generation = try? JSON.decode(LogGeneration.self, from: entry.body)
        else { return }
        if kind == .begun { return begun.append(generation) }
        if generation.after.isEmpty, isUnreadable, !isOld {
            orphaned = current
        } else if generation.after != current?.queue ?? "" {
            return
        }
        current = generation
        isUnreadable = isOld
    }
}

extension GenerationRegistry {
    private static let journal = RecoveryJournal(stream: QueueName.deadLetterStore)

    init(on connection: StoreConnection) throws {
        try connection.read(QueueName.deadLetterStore) { entry, _ in apply(entry) }
    }

    /// The current generation, after recovery from the journals. Creates the first generation if there is none.
    static func recoveredGeneration(at broker: [AMQPAddress], on connection: StoreConnection) throws -> LogGeneration {
        let isNew = try journal.restore(at: broker, on: connection)
        let generation = try GenerationRegistry(on: connection).current ?? add(after: "", on: connection) { _ in }
        // A power loss may also drop a stream that was just declared. If an older one is missing, it was deleted on
        // purpose.
        if isNew { try connection.declare(generation.stream) }
        try RecoveryJournal(stream: generation.stream).restore(at: broker, on: connection)
        return generation
    }

    /// Creates the next generation, and lets `fill` write into it.
    /// - Returns: the current generation. If another replica won the race, that is its generation, and ours is deleted.
    static func add(after old: String, on connection: StoreConnection, fill: (inout LogGeneration) throws -> Void)
        throws -> LogGeneration
    {
        var generation = LogGeneration(after: old)
        func register(_ kind: Kind) throws {
            var entry = AMQPMessage(body: JSON.encode(generation))
            entry.type = kind.rawValue
            try journal.send([entry], on: connection)
            try connection.waitForConfirms()
            CrashPoints.pass("\(kind.rawValue):letters")
        }
        try register(.begun)
        try connection.declare(generation.stream)
        try fill(&generation)
        try register(.complete)
        let current = try GenerationRegistry(on: connection).current ?? generation
        if current != generation { try connection.use { try $0.deleteQueue(generation.stream, channel: $1) } }
        return current
    }
}
