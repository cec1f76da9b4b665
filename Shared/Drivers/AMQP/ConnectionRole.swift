/// What a ``BrokerConnection`` is used for. The role sets up each new connection and handles what arrives, on the
/// connection's thread.
package protocol ConnectionRole: SendableMetatype {
    /// Sets up a new connection.
    mutating func open(on connection: inout AMQPConnection) throws(AMQPError)
    /// Takes one thing that the broker has sent.
    mutating func receive(_ incoming: AMQPIncoming, on connection: inout AMQPConnection) throws(AMQPError)
    /// Called when everything that had arrived has been taken, and at least every ``maxIdleMilliseconds`` milliseconds.
    mutating func pause(on connection: inout AMQPConnection) throws(AMQPError)
    /// Milliseconds after which ``pause(on:)`` is called even if nothing has arrived.
    var maxIdleMilliseconds: Int32 { get }
    /// Called when the connection has closed. Everything in flight on it is lost.
    /// - Parameter error: the cause; `nil` if it was closed on purpose.
    mutating func lose(_ error: AMQPError?)
    /// Whether the open connection can be used; `false` during a broker alarm.
    var isReady: Bool { get }
    /// Whether nothing is published on it; see the initializer of ``AMQPConnection``.
    static var onlyReads: Bool { get }
    var heartbeatSeconds: Int32 { get }
}

extension ConnectionRole {
    /// A heartbeat is sent only when the connection is read. The broker tolerates a delay of a whole interval.
    package var heartbeatCheckMilliseconds: Int32 { heartbeatSeconds * 1_000 / 2 + 50 }
    package var maxIdleMilliseconds: Int32 { heartbeatCheckMilliseconds }
    package var isReady: Bool { true }
    package static var onlyReads: Bool { true }
    package var heartbeatSeconds: Int32 { AMQPConnection.Limits.heartbeatSeconds }
    package mutating func pause(on _: inout AMQPConnection) {}
}

/// What becomes of a ``BrokerConnection``.
package enum ConnectionEvent: Sendable {
    /// It is open, to this node.
    case connected(AMQPAddress)
    /// It is open, and work may go on.
    case ready
    /// It was lost or could not be made; the next node is tried.
    case lost(AMQPError)
    /// The broker has an alarm, and takes no messages until it is over.
    case blocked(reason: String)
    /// The alarm is over.
    case unblocked
    /// It was closed on purpose, and is not opened again.
    case stopped
}

/// Creates the connections of a service, whose failures become part of the service's state.
package protocol ConnectionFactory {
    /// The nodes of the broker.
    var brokerAddresses: [AMQPAddress] { get }

    /// A connection that is opened when the service starts, and closed when the service stops.
    /// - Parameter observer: is also called with each change of the connection's state.
    func connection<Role: ConnectionRole>(
        _ name: String, _ role: sending Role, observer: @escaping @Sendable (ConnectionEvent) -> Void
    ) -> BrokerConnection<Role>
}
