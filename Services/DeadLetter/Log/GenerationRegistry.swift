import CarameloAMQP
import CarameloContract
import CarameloRuntime

/// The registry of log generations, which determines the current generation. Its entries are stored in the stream
/// `dead-letter.store`.
///
/// If several generations name the same predecessor, the first to be registered as complete wins. The replicas
/// therefore agree without a leader, and any replica may die at any time.
struct GenerationRegistry {
    /// The current generation, or `nil` before the first generation exists.
    private(set) var current: LogGeneration?
    /// All generations that were begun. A generation is registered before its stream is declared, so that the stream
    /// can be found if its creator dies.
    private var begun: [LogGeneration] = []
    /// A generation that was abandoned by accident. After the broker's upgrade to RabbitMQ 4, an earlier release of
    /// dead-letter may have failed to read the registry's old entries, and started a new log.
    private(set) var orphaned: LogGeneration?
    /// Whether that earlier release could not read the entry of the current generation.
    private var isUnreadable = false

    enum Kind: String { case begun, complete }

    /// The streams of old generations and of abandoned snapshots.
    var obsoleteStreams: [String] {
        begun.filter { $0.queue != current?.queue && $0.after != current?.queue }.map(\.stream)
    }

    /// Applies the next entry of the registry's stream.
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

    /// Recovers the registry and the log from their journals, and returns the current generation. Creates the first
    /// generation if there is none.
    static func recoveredGeneration(at broker: [AMQPAddress], on connection: StoreConnection) throws -> LogGeneration {
        let isNew = try journal.restore(at: broker, on: connection)
        let generation = try GenerationRegistry(on: connection).current ?? add(after: "", on: connection) { _ in }
        // A power loss may also drop a recently declared stream, so declare the stream again. A missing older stream
        // was deleted deliberately.
        if isNew { try connection.declare(generation.stream) }
        try RecoveryJournal(stream: generation.stream).restore(at: broker, on: connection)
        return generation
    }

    /// Creates the next generation, and calls `fill` to write its records.
    /// - Returns: the current generation. If another replica won the race, this is the winner's generation, and the
    ///   stream that was just written is deleted.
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
