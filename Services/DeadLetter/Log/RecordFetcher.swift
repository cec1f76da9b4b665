import CarameloAMQP
import CarameloConnections
import CarameloRuntime

/// Fetches messages from the log by position, because the state does not keep headers or large bodies in memory.
actor RecordFetcher {
    private let thread = ConnectionThread(name: "letter-reader")
    nonisolated var unownedExecutor: UnownedSerialExecutor { thread.asUnownedSerialExecutor() }
    private let addresses: [AMQPAddress]
    private let log: ReplicatedLog
    private var connection: StoreConnection?

    init(addresses: [AMQPAddress], log: ReplicatedLog) {
        self.addresses = addresses
        self.log = log
    }

    /// Returns the messages of the records at `positions`, keyed by position.
    /// - Throws: `DependencyUnavailable` if the broker is unavailable, a read times out, or the positions belong to an
    ///   old generation.
    func messages(at positions: [Int]) throws -> [Int: AMQPMessage] {
        if positions.isEmpty { return [:] }
        let (generation, starts) = try log.withState { ($0.generation, $0.starts) }
        let wasConnected = connection != nil
        do {
            let current = try connection.take() ?? StoreConnection.open(addresses, "reader")
            let found = try current.messages(at: positions, of: generation, starts)
            connection = current
            return found
        } catch {
            // The broker closes idle connections, so retry once with a new connection.
            if wasConnected { return try messages(at: positions) }
            throw DependencyUnavailable("the store", error)
        }
    }
}

extension StoreConnection {
    /// Reads the messages of the records at `positions` from a generation's stream.
    /// - Parameter starts: see ``StoreState/starts``.
    func messages(at positions: [Int], of generation: LogGeneration, _ starts: [Int: Int]) throws -> [Int: AMQPMessage]
    {
        var wanted = Set(positions)
        var messages: [Int: AMQPMessage] = [:]
        var rest = wanted.map { (first: starts[$0] ?? $0, last: $0) }.sorted { $0.first < $1.first }[...]
        while let next = rest.popFirst(), next.first >= generation.base {
            var last = next.last
            // Read nearby records with one subscription. A longer gap is skipped with a new subscription, which takes
            // only milliseconds.
            while let near = rest.first, near.first - last <= 2_000 { last = max(last, rest.removeFirst().last) }
            var assembler = RecordAssembler()
            // The prefetch is small, because a message can have 128 kB and the messages in the gaps are also delivered.
            try read(generation.stream, from: next.first - generation.base, to: last - generation.base, prefetch: 100) {
                message, offset in
                let position = generation.base + offset
                // Decoding takes most of the time, and the messages in the gaps need none.
                guard wanted.contains(position) || message.body.starts(with: EncodedRecord.piece) else { return }
                let entry = assembler.add(message, at: offset)
                if let entry, wanted.remove(position) != nil { messages[position] = entry.record.message }
            }
        }
        guard wanted.isEmpty else { throw AMQPError(.connectionLost, "a compaction has moved the records") }
        return messages
    }
}
