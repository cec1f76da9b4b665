import CarameloAMQP

extension StoreState {
    /// Writes a snapshot of some letters and their history into another generation, and returns when it is durable.
    ///
    /// A new generation must not have duplicates. So an unconfirmed publish is not retried; it fails the snapshot.
    /// - Parameters:
    ///   - broker: the nodes that have this state's stream.
    ///   - id: see ``PendingSnapshots/numbers``. Empty for a compaction.
    ///   - progress: called with the number of copied letters.
    func copy(
        _ indices: [Int], from broker: [AMQPAddress], to target: LogGeneration, on connection: StoreConnection,
        snapshotID id: String = "",
        progress: (Int) -> Void = { _ in }
    ) throws {
        func write(_ records: [LogRecord]) throws {
            // The broker confirms one chunk while the next is prepared.
            try connection.waitForConfirms()
            try RecoveryJournal(stream: target.stream).send(
                records.flatMap { EncodedRecord($0).messages }, on: connection)
        }
        for start in stride(from: 0, to: activities.count, by: 500) {
            try write(copyOfActivities(start..<min(start + 500, activities.count), snapshotID: id))
        }
        try write(copyOfReplays(snapshotID: id))
        try StoreConnection.with(broker) { source in
            var rest = indices[...]
            while !rest.isEmpty {
                var copies: [LetterCopy] = []
                var size = 0
                while copies.count < 500, size < 4 << 20, let letter = rest.popFirst().map(copy(of:)) {
                    copies.append(letter)
                    size += letter.size
                }
                let messages = try source.messages(
                    at: copies.flatMap { [$0.message] + $0.bodies }, of: generation, starts)
                try write(copies.flatMap { $0.records(messages, snapshotID: id) })
                progress(indices.count - rest.count)
            }
        }
        try connection.waitForConfirms()
    }
}
