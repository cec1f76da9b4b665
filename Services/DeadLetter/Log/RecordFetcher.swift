import CarameloAMQP
import CarameloConnections
import CarameloRuntime

/// Fetches messages from the log by position, for what the state does not keep in memory.
actor RecordFetcher {
    private let thread = ConnectionThread(name: "letter-reader")
    nonisolated var unownedExecutor: UnownedSerialExecutor { thread.asUnownedSerialExecutor() }
    private let addresses: [AMQPAddress]
    private let log: ReplicatedLog
    private var connection: StoreConnection?
    /// Caches the last result if it was one large message, because an export fetches it again for each chunk.
    private var last: [Int: AMQPMessage] = [:]

    init(addresses: [AMQPAddress], log: ReplicatedLog) {
        self.addresses = addresses
        self.log = log
    }

    /// - Throws: `DependencyUnavailable` if the broker is unavailable, a message times out, or the positions belong to
    ///   an old generation.
    func messages(at positions: [Int]) throws -> [Int: AMQPMessage] {
        if positions.allSatisfy({ last[$0] != nil }) { return last }
        let (generation, starts) = try log.withState { ($0.generation, $0.starts) }
        let wasConnected = connection != nil
        do {
            let current = try connection.take() ?? StoreConnection.open(addresses, "reader")
            let found = try current.messages(at: positions, of: generation, starts)
            connection = current
            last = found.count == 1 ? found.filter { $0.value.body.count > 1 << 20 } : [:]
            return found
        } catch {
            // The broker closes a connection that was idle.
            if wasConnected { return try messages(at: positions) }
            throw DependencyUnavailable("the store", error)
        }
    }
}

extension StoreConnection {
    /// The messages of the records at some positions.
    /// - Parameter starts: see ``StoreState/starts``.
    func messages(at positions: [Int], of generation: LogGeneration, _ starts: [Int: Int]) throws -> [Int: AMQPMessage]
    {
        var wanted = Set(positions)
        var messages: [Int: AMQPMessage] = [:]
        var rest = wanted.map { (first: starts[$0] ?? $0, last: $0) }.sorted { $0.first < $1.first }[...]
        while let next = rest.popFirst(), next.first >= generation.base {
            var last = next.last
            // A longer gap is skipped by subscribing again behind it, which takes milliseconds.
            while let near = rest.first, near.first - last <= 2_000 { last = max(last, rest.removeFirst().last) }
            var assembler = RecordAssembler()
            // A small prefetch, because a message can have 128 kB and the unwanted ones are delivered too.
            try read(generation.stream, from: next.first - generation.base, to: last - generation.base, prefetch: 100) {
                message, offset in
                let position = generation.base + offset
                let entry = assembler.add(message, at: offset)
                if let entry, wanted.remove(position) != nil { messages[position] = entry.record.message }
            }
        }
        guard wanted.isEmpty else { throw AMQPError(.connectionLost, "a compaction has moved the records") }
        return messages
    }
}
