/// Defines what a ``BrokerConnection`` is used for, such as consuming or publishing. The role sets up each new
/// connection and handles incoming messages. Its methods run on the connection's thread.
package protocol ConnectionRole: SendableMetatype {
    /// Sets up a new connection.
    mutating func open(on connection: inout AMQPConnection) throws(AMQPError)
    /// Handles one message or notification from the broker.
    mutating func receive(_ incoming: AMQPIncoming, on connection: inout AMQPConnection) throws(AMQPError)
    /// Called after all received frames have been handled, and at least every ``maxIdleMilliseconds``.
    mutating func pause(on connection: inout AMQPConnection) throws(AMQPError)
    /// Milliseconds after which ``pause(on:)`` is called even if nothing has arrived.
    var maxIdleMilliseconds: Int32 { get }
    /// Called when the connection has closed. Everything in flight on it is lost.
    /// - Parameter error: the cause; `nil` if the connection was closed deliberately.
    mutating func connectionClosed(_ error: AMQPError?)
    /// Whether the open connection can be used; `false` during a broker alarm.
    var isReady: Bool { get }
    /// Whether the role never publishes; see the initializer of ``AMQPConnection``.
    static var onlyReads: Bool { get }
    var heartbeatSeconds: Int32 { get }
}

extension ConnectionRole {
    /// How often an idle connection must be read, because heartbeats are sent only during reads. The value is about
    /// half the heartbeat interval, and the broker tolerates a delay of a whole interval.
    package var heartbeatCheckMilliseconds: Int32 { heartbeatSeconds * 1_000 / 2 + 50 }
    package var maxIdleMilliseconds: Int32 { heartbeatCheckMilliseconds }
    package var isReady: Bool { true }
    package static var onlyReads: Bool { true }
    package var heartbeatSeconds: Int32 { AMQPConnection.Limits.heartbeatSeconds }
    package mutating func pause(on _: inout AMQPConnection) {}
}

/// A change in the state of a ``BrokerConnection``.
package enum ConnectionEvent: Sendable {
    /// The connection to this node has opened.
    case connected(AMQPAddress)
    /// The connection is open, and its role is ready for work.
    case ready
    /// The connection was lost or could not be opened. The next node is tried.
    case lost(AMQPError)
    /// The broker has a memory or disk alarm, and accepts no messages until the alarm is over.
    case blocked(reason: String)
    /// The alarm is over.
    case unblocked
    /// The connection was closed deliberately, and will not reopen.
    case stopped
}

/// Creates the connections of a service, whose failures become part of the service's state.
package protocol ConnectionFactory {
    /// The nodes of the broker.
    var brokerAddresses: [AMQPAddress] { get }

    /// Creates a connection that opens when the service starts, and closes when the service stops.
    /// - Parameter observer: called with each change of the connection's state.
    func connection<Role: ConnectionRole>(
        _ name: String, _ role: sending Role, observer: @escaping @Sendable (ConnectionEvent) -> Void
    ) -> BrokerConnection<Role>
}
