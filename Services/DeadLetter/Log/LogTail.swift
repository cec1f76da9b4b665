import CarameloAMQP

/// A hash of the messages that a replica has read since the latest marker, including that marker.
///
/// A power loss truncates the stream, and recovery appends the lost records at offsets that may differ. Markers are not
/// journaled, so a marker that is still in place proves that everything before it is unchanged. No other record proves
/// this, because recovery may append a record at its former offset.
struct LogTail: Equatable {
    /// The offset of the marker, or 0 before the first marker.
    let start: Int
    private var hash = 0

    init(start: Int) { self.start = start }

    mutating func add(_ message: AMQPMessage) {
        var hasher = Hasher()
        hasher.combine(hash)
        hasher.combine(message.fingerprint)
        hash = hasher.finalize()
    }
}
