/// Publishes messages and tells when the broker has confirmed each.
package struct PublishingRole: RoundPublisher {
    package static let channel: UInt16 = 1
    package static let onlyReads = false
    private static let minChannelAge = Duration.seconds(10)

    /// A message that awaits its confirm.
    private struct Entry {
        let round: PublishingRound
        let index: Int
        var returned: Unconfirmed.Reason?
        var isResolved = false
    }

    private let channel: UInt16
    private let setUp: @Sendable (inout AMQPConnection) throws(AMQPError) -> Void
    private let deliver: @Sendable (AMQPMessage) -> Void
    /// Unconfirmed messages, oldest first, from `head` on. `firstTag` is the delivery tag of the first.
    private var entries: [Entry] = []
    private var head = 0
    private var firstTag: UInt64 = 1
    /// The first that is not sent yet.
    private var firstUnsent = 0
    private var confirmTimeout = ConfirmTimeout()
    private var renewedAt = ContinuousClock.now
    /// Whether the broker takes messages: it has no alarm.
    package private(set) var isReady = true

    /// - Parameters:
    ///   - setUp: what is to be done on the channel before anything is published.
    ///   - deliver: takes what is consumed on that channel, such as replies.
    package init(
        channel: UInt16 = Self.channel,
        setUp: @escaping @Sendable (inout AMQPConnection) throws(AMQPError) -> Void = { _ in },
        deliver: @escaping @Sendable (AMQPMessage) -> Void = { _ in }
    ) {
        self.channel = channel
        self.setUp = setUp
        self.deliver = deliver
    }

    /// Opens the channel and asks for confirms.
    package mutating func open(on connection: inout AMQPConnection) throws(AMQPError) {
        try connection.openChannel(channel)
        try setUp(&connection)
        try connection.selectConfirms(channel: channel)
        firstTag = 1
        isReady = true
    }

    /// Replaces the channel, unless it is new or has unconfirmed messages. A channel that was opened while a queue had
    /// no leader may refuse that queue's messages for ever. Consumers on the channel are not restored.
    package mutating func renewChannel(on connection: inout AMQPConnection) throws(AMQPError) {
        guard isReady, isIdle, .now - renewedAt > Self.minChannelAge else { return }
        renewedAt = .now
        try connection.closeChannel(channel)
        try connection.openChannel(channel)
        try connection.selectConfirms(channel: channel)
        firstTag = 1
    }

    package mutating func publish(_ round: PublishingRound, on connection: inout AMQPConnection) throws(AMQPError) {
        // Recorded before the first byte is sent, so that a failure reports all of them.
        for index in round.messages.indices { entries.append(Entry(round: round, index: index)) }
        try send(on: &connection)
    }

    /// Sends what there is room for; confirms make room for the rest.
    mutating func send(on connection: inout AMQPConnection) throws(AMQPError) {
        guard isReady, firstUnsent < entries.count else { return }
        var writableBytes = 0
        while firstUnsent < entries.count {
            // A writable socket takes at least this much.
            if writableBytes <= 0 {
                try connection.flush()
                guard connection.isWritable else { return }
                writableBytes = 4_096
            }
            let outgoing = entries[firstUnsent].round.messages[entries[firstUnsent].index]
            firstUnsent += 1
            try connection.publish(
                outgoing.message, to: outgoing.exchange, routingKey: outgoing.routingKey,
                isMandatory: outgoing.isMandatory, isHeld: true, channel: channel)
            writableBytes -= outgoing.message.body.count + 256
        }
        try connection.flush()
    }

    /// Notes confirms and returns.
    package mutating func receive(
        _ incoming: AMQPIncoming, on connection: inout AMQPConnection
    ) throws(AMQPError) {
        switch incoming {
        case .confirmed(let tag, let multiple, _):
            confirmTimeout.reset()
            resolve(tag, multiple, nil)
        case .refused(let tag, let multiple, _): resolve(tag, multiple, .refused)
        case .returned(let exchange, let routingKey, let message, let reason):
            recordReturn(exchange, routingKey, message, reason)
        case .blocked: isReady = false
        case .unblocked:
            confirmTimeout.restart()
            isReady = true
        case .delivery(let delivery): return deliver(delivery.message)
        case .empty, .consumerCancelled: return
        }
        try send(on: &connection)
    }

    private mutating func resolve(_ tag: UInt64, _ multiple: Bool, _ reason: Unconfirmed.Reason?) {
        guard tag >= firstTag, tag - firstTag < UInt64(entries.count - head) else { return }
        let position = head + Int(tag - firstTag)
        if multiple { for each in head..<position { resolve(at: each, reason) } }
        resolve(at: position, reason)
        while head < entries.count, entries[head].isResolved {
            head += 1
            firstTag += 1
        }
        // Settled entries still hold their messages, so remove them soon. Do it in bulk, because a removal moves the
        // other entries.
        if head * 2 >= entries.count {
            entries.removeFirst(head)
            firstUnsent -= head
            head = 0
        }
    }

    private mutating func resolve(at position: Int, _ reason: Unconfirmed.Reason?) {
        guard !entries[position].isResolved else { return }
        entries[position].isResolved = true
        let entry = entries[position]
        entry.round.resolve(entry.index, entry.returned ?? reason)
    }

    /// A returned message has no delivery tag, so it is found by its contents. Its confirm follows.
    private mutating func recordReturn(
        _ exchange: String, _ routingKey: String, _ message: AMQPMessage, _ reason: String
    ) {
        let position = entries[head...].firstIndex { entry in
            let sent = entry.round.messages[entry.index]
            guard !entry.isResolved, entry.returned == nil else { return false }
            guard sent.exchange == exchange, sent.routingKey == routingKey else { return false }
            return sent.message.messageID == message.messageID
                && sent.message.correlationID == message.correlationID && sent.message.body == message.body
        }
        if let position { entries[position].returned = .returned(reason) }
    }

    /// The resolution of the timeout for confirms.
    package var maxIdleMilliseconds: Int32 { 2_000 }

    /// Whether no message awaits its confirm.
    var isIdle: Bool { head == entries.count }

    /// Ends the connection when a confirm is overdue.
    package mutating func pause(on _: inout AMQPConnection) throws(AMQPError) {
        guard isReady, !isIdle else { return }
        try confirmTimeout.check(entries[head].round.start)
    }

    /// Reports all unconfirmed messages as lost: the broker may have them or not.
    package mutating func lose(_ error: AMQPError?) {
        let lost = entries[head...]
        entries = []
        head = 0
        firstUnsent = 0
        isReady = true
        for entry in lost where !entry.isResolved { entry.round.resolve(entry.index, .lost(error)) }
    }
}
