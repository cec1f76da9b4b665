import CarameloAMQP
import CarameloContract
import CarameloLocking
import CarameloRuntime

/// Keeps a stream's latest messages in a quorum queue, so that they survive a power loss.
///
/// RabbitMQ confirms a publish to a stream without fsync, but confirms a publish to a quorum queue only after fsync. A
/// record is therefore durable once both the stream and the queue have confirmed it. After a power loss, the first
/// replica to connect appends the messages that the streams have lost.
///
/// The journal's messages are called *pages*, and each page holds one or more messages of a stream. Pages have no TTL,
/// because an outage may last arbitrarily long. ``ReplicatedLog`` deletes old pages instead.
struct RecoveryJournal {
    let stream: String

    static let name = QueueName.deadLetterStore + ".journal"
    /// The queue's arguments. Only one replica reads the journal at a time. The delivery limit is high, because each
    /// read requeues the pages.
    static let arguments: AMQPTable = [
        "x-queue-type": .text("quorum"), "x-single-active-consumer": .bool(true), "x-delivery-limit": .int(1_000_000),
    ]

    /// The journal's queue. The registry has one queue, and all generations share another. Declaring a queue at each
    /// compaction would be risky, because a queue may be permanently unusable if the broker dies during the
    /// declaration.
    private var queue: String { stream == QueueName.deadLetterStore ? Self.registryQueue : Self.name }
    private static let registryQueue = name + "-register"

    /// Publishes messages to the journal, packed into pages, and then to the stream.
    /// - Parameter offset: a lower bound for the offsets that the messages get in the stream.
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
            // After an interrupted read of the journal, the oldest pages come last.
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

    /// Reads the pages and requeues them. A *mark* is an empty message that identifies a point in the journal.
    /// - Parameter old: the id of a mark from an earlier call. The pages before that mark are deleted.
    /// - Returns: the id of a new mark at the journal's current end.
    func read(
        deletingUpTo old: String? = nil, on connection: StoreConnection,
        each handle: (AMQPMessage) throws -> Void = { _ in }
    ) throws -> String? {
        func readPages(window: Int) throws -> String? {
            let end = try Self.mark(queue, on: connection)
            try connection.readQueue(queue, window: window, until: end, deletingUpTo: old, each: handle)
            return end
        }
        // Read without windows if the pages are the registry's, which are tiny, or if the broker is RabbitMQ 3, which
        // can't raise a consumer's prefetch.
        if queue == Self.registryQueue || !connection.canRaisePrefetch {
            return try readPages(window: StoreConnection.maxHeld)
        }
        // Between two windows, a waiting consumer would take over the queue. Readers therefore use the registry's
        // journal as a lock, and wait there.
        _ = try Self.mark(Self.registryQueue, on: connection)
        return try connection.withLock(on: Self.registryQueue) { try readPages(window: StoreConnection.window) }
    }

    /// Appends a mark to a journal's queue, and returns the mark's id.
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
