import CarameloAMQP
import CarameloContract
import CarameloLocking
import CarameloRuntime

/// Keeps a stream's latest messages in a quorum queue, so that they survive a power loss.
///
/// RabbitMQ confirms a publish to a stream without fsync, but a publish to a quorum queue only after fsync. So a record
/// is durable once both have confirmed it. The first replica to connect after a power loss appends what the streams
/// have lost.
///
/// The journal's messages are called pages. They have no TTL, because an outage may last any time. ``ReplicatedLog``
/// trims them.
struct RecoveryJournal {
    let stream: String

    static let name = QueueName.deadLetterStore + ".journal"
    /// One replica reads the journal at a time. Each reading requeues the pages, hence the high delivery limit.
    static let arguments: AMQPTable = [
        "x-queue-type": .text("quorum"), "x-single-active-consumer": .bool(true), "x-delivery-limit": .int(1_000_000),
    ]

    /// One queue serves the registry, and one serves all generations. A queue per generation would be a risk at each
    /// compaction: a queue that is declared while the broker dies may never work.
    private var queue: String { stream == QueueName.deadLetterStore ? Self.registryQueue : Self.name }
    private static let registryQueue = name + "-register"

    /// Publishes messages to the journal, packed into pages, and to the stream.
    /// - Parameter offset: a lower bound for their offsets in the stream.
    func send(_ messages: [AMQPMessage], from offset: Int = 0, on connection: StoreConnection) throws {
        var rest = messages[...]
        while !rest.isEmpty {
            let writer = ByteWriter([])
            while writer.bytes.count < EncodedRecord.maxSize / 2, let message = rest.popFirst() {
                writer.write((message.type ?? "").utf8)
                writer.write(message.body)
            }
            var page = AMQPMessage(body: writer.bytes)
            page.type = stream
            page.headers = ["offset": .int(Int64(offset))]
            try connection.send([page], to: queue)
        }
        try connection.send(messages, to: stream)
    }

    /// Appends the messages that the stream has lost, in their original order. Other replicas wait meanwhile.
    /// - Returns: whether the journal has any page of this stream.
    @discardableResult
    func restore(at broker: [AMQPAddress], on connection: StoreConnection) throws -> Bool {
        var seen = Seen()
        // The broker closes the journal's connection if it idles while a long stream is read. The second attempt reads
        // only the rest of the stream.
        do { try restore(at: broker, on: connection, &seen) } catch  where seen.end != nil {
            try restore(at: broker, on: connection, &seen)
        }
        return seen.end != nil
    }

    /// The fingerprints of the stream's messages, and the offsets that were read.
    private struct Seen {
        var keys: Set<Int> = []
        var start: Int?
        var end: Int?
    }

    private func restore(at broker: [AMQPAddress], on connection: StoreConnection, _ seen: inout Seen) throws {
        let journal = try StoreConnection.open(broker, "journal")
        var isRead = false
        _ = try read(on: journal) { page in
            guard page.type == stream, let offset = page.headers["offset"]?.int else { return }
            if !isRead {
                try connection.read(stream, from: seen.end ?? offset) { message, offset in
                    seen.keys.insert(message.fingerprint)
                    seen.end = offset
                }
                seen.start = seen.start ?? offset
                isRead = true
            }
            // After an interrupted reading, the oldest pages come last.
            if let start = seen.start, let end = seen.end, offset < start {
                try connection.read(stream, from: offset, to: min(start, end)) { message, _ in
                    seen.keys.insert(message.fingerprint)
                }
                seen.start = offset
            }
            let lost = Self.messages(of: page).filter { !seen.keys.contains($0.fingerprint) }
            try send(lost, from: seen.end ?? 0, on: connection)
            try connection.waitForConfirms()
            seen.keys.formUnion(lost.map(\.fingerprint))
        }
        journal.close()
    }

    private static func messages(of page: AMQPMessage) -> [AMQPMessage] {
        var reader = ByteReader(page.body[...])
        var messages: [AMQPMessage] = []
        while let type = try? reader.text(), let body = try? reader.bytes() {
            messages.append(AMQPMessage(body: Array(body)))
            messages[messages.count - 1].type = type.isEmpty ? nil : type
        }
        return messages
    }

    /// Reads the pages and requeues them.
    /// - Parameter old: a mark from an earlier call. The pages before it are deleted.
    /// - Returns: a mark for the current end.
    func read(
        deletingUpTo old: String? = nil, on connection: StoreConnection,
        each handle: (AMQPMessage) throws -> Void = { _ in }
    ) throws -> String? {
        func readPages(window: Int) throws -> String? {
            let end = try Self.mark(queue, on: connection)
            try connection.readQueue(queue, window: window, until: end, deletingUpTo: old, each: handle)
            return end
        }
        // The registry's pages are tiny, and RabbitMQ 3 can only send a whole journal.
        if queue == Self.registryQueue || !connection.canRaisePrefetch {
            return try readPages(window: StoreConnection.maxHeld)
        }
        // Between two windows a waiting consumer would take the queue over. So readers wait at the registry's journal.
        _ = try Self.mark(Self.registryQueue, on: connection)
        return try connection.withLock(on: Self.registryQueue) { try readPages(window: StoreConnection.window) }
    }

    /// Appends a mark to a journal's queue.
    /// - Returns: its id.
    private static func mark(_ queue: String, on connection: StoreConnection) throws -> String {
        let id = MessageID.random()
        var mark = AMQPMessage()
        mark.messageID = id
        try connection.declare(queue, arguments)
        try connection.send([mark], to: queue)
        return id
    }
}

extension AMQPMessage {
    /// A hash that identifies a message of a stream within this process.
    var fingerprint: Int {
        var hasher = Hasher()
        hasher.combine(type)
        body.withUnsafeBytes { hasher.combine(bytes: $0) }
        return hasher.finalize()
    }
}
