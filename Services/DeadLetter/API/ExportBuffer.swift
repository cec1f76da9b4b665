import CarameloAMQP
import CarameloConnections

/// Keeps what an export has read ahead until its next requests, because a subscription to the log takes as long as
/// reading hundreds of records. A record never changes, so exports can share the buffer.
actor ExportBuffer {
    /// The contents are dropped after this time without use, so that no copy of a purged letter stays in memory.
    private static let retention = Duration.seconds(5)

    /// The messages of one page of letters, by position.
    private(set) var messages: [Int: AMQPMessage] = [:]
    /// The JSON line in which the latest chunk has ended, and the position of its letter's body.
    private(set) var unfinished: (body: Int, line: [UInt8])?
    private var expiry: Task<Void, Never>?

    func keep(_ messages: [Int: AMQPMessage], unfinished: (body: Int, line: [UInt8])?) {
        (self.messages, self.unfinished) = (messages, unfinished)
        expiry?.cancel()
        expiry = messages.isEmpty ? nil : Task.after(Self.retention) { await self.keep([:], unfinished: nil) }
    }
}
