import CarameloAMQP

/// Applies a stream's messages to the state, and deduplicates records.
struct LogApplier {
    /// The offset of the next message.
    private(set) var next = 0
    private(set) var tail = LogTail(start: 0)
    private var assembler = RecordAssembler()
    /// The nonces of at least the latest 100,000 records. Duplicates occur because recovery may append a record that
    /// was not lost, but still in flight.
    private var nonces: (new: Set<Int>, old: Set<Int>) = ([], [])

    /// Applies the next message of the stream.
    /// - Returns: the id and outcome of the record that this message completes, or `nil` if it completes no new record.
    ///   A record after a seal has no outcome.
    @discardableResult
    mutating func apply(_ message: AMQPMessage, at offset: Int, into state: inout StoreState) -> (
        String, StoreState.Outcome?
    )? {
        guard offset >= next else { return nil }
        next = offset + 1
        state.storedBytes += message.body.count
        let position = state.generation.base + offset
        let completed = assembler.add(message, at: position)
        if completed?.record.kind == .marker { tail = LogTail(start: offset) }
        tail.add(message)
        guard let (record, start) = completed else { return nil }
        if nonces.new.count == 100_000 { nonces = ([], nonces.new) }
        if let nonce = record.nonce, nonces.old.contains(nonce) || !nonces.new.insert(nonce).inserted { return nil }
        return (record.id, state.apply(record, position: position, start: start))
    }
}
