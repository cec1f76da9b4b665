import CarameloAMQP

extension StoreState {
    /// Writes a snapshot of the letters at `indices`, with their history, to another generation. Returns when the
    /// snapshot is durable.
    ///
    /// An unconfirmed publish fails the snapshot instead of being retried, because a new generation must not contain
    /// duplicates.
    /// - Parameters:
    ///   - broker: the nodes that have this state's stream.
    ///   - id: the snapshot's id, which is empty for a compaction. See ``PendingSnapshots/indexMaps``.
    ///   - progress: called with the number of letters copied so far.
    func copy(
        _ indices: [Int], from broker: [AMQPAddress], to target: LogGeneration, on connection: StoreConnection,
        snapshotID id: String = "",
        progress: (Int) -> Void = { _ in }
    ) throws {
        func write(_ records: [LogRecord]) throws {
            // Wait for the previous chunk only here, so that the broker confirms it while the next chunk is prepared.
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
