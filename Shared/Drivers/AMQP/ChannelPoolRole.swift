/// A role that publishes each ``PublishingRound`` on a channel that has no other unconfirmed messages. The broker
/// blocks a channel that publishes to an unresponsive queue. With separate channels, only the affected round is
/// delayed.
package struct ChannelPoolRole: RoundPublisher {
    package static let onlyReads = false
    /// The maximum number of messages in a round. If more messages wait for a blocked channel, flow control blocks the
    /// whole connection.
    package static let maxRoundSize = 200
    /// The connection is replaced if a confirm takes this long, because the node may be cut off from its cluster.
    private static let confirmTimeout = Duration.seconds(20)
    /// How long the pool stops growing after the broker has refused a channel.
    private static let refusalBackoff = Duration.seconds(600)

    private let maxChannels: Int
    /// The number of open channels when the broker last refused a channel, and the time of that refusal. The broker
    /// does not announce the channel limits of a user or a node, and closes a connection that exceeds them.
    private var refusal: (channels: Int, at: ContinuousClock.Instant)?
    /// The channel at index n has the number n + 1. Further channels are opened on demand.
    private var channels: [(role: PublishingRole, busySince: ContinuousClock.Instant)] = []
    private var waiting: ArraySlice<PublishingRound> = []
    package private(set) var isReady = true

    package init(maxChannels: Int) { self.maxChannels = maxChannels }

    /// Opens the first channel, so that a connection without any channel does not count as open.
    package mutating func open(on connection: inout AMQPConnection) throws(AMQPError) {
        _ = try idleChannel(on: &connection)
    }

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

    /// Returns the index of an idle channel, which is opened if necessary; `nil` if no further channel is allowed.
    private mutating func idleChannel(on connection: inout AMQPConnection) throws(AMQPError) -> Int? {
        if let index = channels.firstIndex(where: \.role.isIdle) { return index }
        guard channels.count < min(maxChannels, connection.maxChannels) else { return nil }
        if let refusal, channels.count >= refusal.channels, .now - refusal.at < Self.refusalBackoff { return nil }
        var role = PublishingRole(channel: UInt16(channels.count + 1))
        do throws(AMQPError) {
            try role.open(on: &connection)
        } catch {
            if error.code == .server(530) { refusal = (max(1, channels.count), .now) }
            throw error
        }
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
            // The channel may have unsent messages, because another channel had filled the socket.
            try channels[index].role.send(on: &connection)
        }
        try startRounds(on: &connection)
    }

    /// Reports all rounds as lost. Rounds that were still waiting for a channel are reported without an error.
    package mutating func connectionClosed(_ error: AMQPError?) {
        for index in channels.indices { channels[index].role.connectionClosed(error) }
        for round in waiting { round.failAll() }
        channels = []
        waiting = []
        isReady = true
    }
}
