/// A role that publishes messages on one channel, and tracks the publisher confirm of each message.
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
    /// The messages in publishing order. Entries before `head` are resolved, and `entries[head]` has the delivery tag
    /// `firstTag`.
    private var entries: [Entry] = []
    private var head = 0
    private var firstTag: UInt64 = 1
    /// The index of the first entry that has not been sent.
    private var firstUnsent = 0
    private var confirmTimeout = ConfirmTimeout()
    private var renewedAt = ContinuousClock.now
    /// Whether the broker accepts messages; `false` during an alarm.
    package private(set) var isReady = true

    /// - Parameters:
    ///   - setUp: runs on each new connection, after the channel has opened and before anything is published.
    ///   - deliver: receives the messages that are consumed on the channel, such as replies.
    package init(
        channel: UInt16 = Self.channel,
        setUp: @escaping @Sendable (inout AMQPConnection) throws(AMQPError) -> Void = { _ in },
        deliver: @escaping @Sendable (AMQPMessage) -> Void = { _ in }
    ) {
        self.channel = channel
        self.setUp = setUp
        self.deliver = deliver
    }

    /// Opens the channel and enables publisher confirms.
    package mutating func open(on connection: inout AMQPConnection) throws(AMQPError) {
        try connection.openChannel(channel)
        try setUp(&connection)
        try connection.selectConfirms(channel: channel)
        firstTag = 1
        isReady = true
    }

    /// Reopens the channel, unless it was renewed recently or has unconfirmed messages. This is needed because a
    /// channel that was opened while a queue had no leader may refuse that queue's messages for ever. Consumers on the
    /// channel are not restored.
    package mutating func renewChannel(on connection: inout AMQPConnection) throws(AMQPError) {
        guard isReady, isIdle, .now - renewedAt > Self.minChannelAge else { return }
        renewedAt = .now
        try connection.closeChannel(channel)
        try connection.openChannel(channel)
        try connection.selectConfirms(channel: channel)
        firstTag = 1
    }

    package mutating func publish(_ round: PublishingRound, on connection: inout AMQPConnection) throws(AMQPError) {
        if isIdle { confirmTimeout.restart() }
        // Record all messages before sending any, so that a failure reports the whole round as lost.
        for index in round.messages.indices { entries.append(Entry(round: round, index: index)) }
        try send(on: &connection)
    }

    /// Sends messages while the socket is writable. The remaining messages are sent when confirms arrive.
    mutating func send(on connection: inout AMQPConnection) throws(AMQPError) {
        guard isReady, firstUnsent < entries.count else { return }
        var writableBytes = 0
        while firstUnsent < entries.count {
            // A writable socket accepts at least 4,096 bytes, so check the socket only after that many bytes.
            if writableBytes <= 0 {
                try connection.flush()
                guard connection.isWritable else { return }
                writableBytes = 4_096
            }
            let outgoing = entries[firstUnsent].round.messages[entries[firstUnsent].index]
            firstUnsent += 1
            try connection.publish(
                outgoing.message, to: outgoing.exchange, routingKey: outgoing.routingKey,
                isMandatory: outgoing.isMandatory, isBuffered: true, channel: channel)
            writableBytes -= outgoing.message.body.count + 256
        }
        try connection.flush()
    }

    /// Records confirms, returned messages and alarms, and then continues sending.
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
        if entries[head].isResolved { confirmTimeout.restart() }
        while head < entries.count, entries[head].isResolved {
            head += 1
            firstTag += 1
        }
        // Resolved entries still hold their messages in memory, so remove them soon. Remove them in bulk, because each
        // removal shifts the remaining entries.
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

    /// Marks a message as returned until its confirm follows. `basic.return` carries no delivery tag, so the message is
    /// identified by its contents.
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

    /// How often the confirm timeout is checked.
    package var maxIdleMilliseconds: Int32 { 2_000 }

    /// Whether no message awaits its confirm.
    var isIdle: Bool { head == entries.count }

    /// Throws if a confirm is overdue, which closes the connection.
    package mutating func pause(on _: inout AMQPConnection) throws(AMQPError) {
        guard isReady, !isIdle else { return }
        try confirmTimeout.check()
    }

    /// Reports all unconfirmed messages as lost. The broker may or may not have received them.
    package mutating func connectionClosed(_ error: AMQPError?) {
        let lost = entries[head...]
        entries = []
        head = 0
        firstUnsent = 0
        isReady = true
        for entry in lost where !entry.isResolved { entry.round.resolve(entry.index, .lost(error)) }
    }
}
