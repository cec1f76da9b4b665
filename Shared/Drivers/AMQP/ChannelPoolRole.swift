/// Publishes each round on a channel that has no other unconfirmed messages. The broker blocks a channel that publishes
/// to an unresponsive queue, so only that round is delayed.
package struct ChannelPoolRole: RoundPublisher {
    package static let onlyReads = false
    /// The largest safe round. If more messages wait for a blocked channel, flow control blocks the whole connection.
    package static let maxRoundSize = 200
    /// A missing confirm can also mean that this node is cut off from its cluster. The connection is then replaced.
    private static let confirmTimeout = Duration.seconds(20)

    private let maxChannels: Int
    /// The channel at index n has the number n + 1. Channels are opened on demand.
    private var channels: [(role: PublishingRole, busySince: ContinuousClock.Instant)] = []
    private var waiting: ArraySlice<PublishingRound> = []
    package private(set) var isReady = true

    package init(maxChannels: Int) { self.maxChannels = maxChannels }

    package func open(on _: inout AMQPConnection) {}

    package mutating func publish(_ round: PublishingRound, on connection: inout AMQPConnection) throws(AMQPError) {
        waiting.append(round)
        try startRounds(on: &connection)
    }

    private mutating func startRounds(on connection: inout AMQPConnection) throws(AMQPError) {
        while isReady, !waiting.isEmpty, let index = try idleChannel(on: &connection) {
            channels[index].busySince = .now
            try channels[index].role.publish(waiting.removeFirst(), on: &connection)
        }
        // A slice retains the elements that were removed.
        if waiting.isEmpty { waiting = [] }
    }

    private mutating func idleChannel(on connection: inout AMQPConnection) throws(AMQPError) -> Int? {
        if let index = channels.firstIndex(where: \.role.isIdle) { return index }
        guard channels.count < maxChannels else { return nil }
        var role = PublishingRole(channel: UInt16(channels.count + 1))
        try role.open(on: &connection)
        channels.append((role, .now))
        return channels.count - 1
    }

    package mutating func receive(_ incoming: AMQPIncoming, on connection: inout AMQPConnection) throws(AMQPError) {
        switch incoming {
        case .confirmed(_, _, let channel), .refused(_, _, let channel):
            return try channels[Int(channel) - 1].role.receive(incoming, on: &connection)
        case .blocked: isReady = false
        case .unblocked:
            isReady = true
            for index in channels.indices { channels[index].busySince = .now }
        case .returned, .delivery, .empty, .consumerCancelled: break
        }
        for index in channels.indices { try channels[index].role.receive(incoming, on: &connection) }
    }

    package mutating func pause(on connection: inout AMQPConnection) throws(AMQPError) {
        for index in channels.indices where isReady && !channels[index].role.isIdle {
            guard .now - channels[index].busySince < Self.confirmTimeout else {
                throw AMQPError(.timedOut, "publishing: no confirm within \(Self.confirmTimeout)")
            }
            // Another channel may have filled the socket.
            try channels[index].role.send(on: &connection)
        }
        try startRounds(on: &connection)
    }

    /// Rounds that had no channel yet are reported as lost without an error.
    package mutating func lose(_ error: AMQPError?) {
        for index in channels.indices { channels[index].role.lose(error) }
        for round in waiting { round.lose() }
        self = Self(maxChannels: maxChannels)
    }
}
