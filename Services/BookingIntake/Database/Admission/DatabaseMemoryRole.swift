import CarameloAMQP
import CarameloContract
import CarameloLocking
import CarameloRuntime

/// The role of the connection that follows the stream of a ``DatabaseMemory``, and appends records to it.
struct DatabaseMemoryRole: ConnectionRole {
    static let onlyReads = false
    private static let channel: UInt16 = 1

    private let topology: TopologyDeclaration
    private let reading: DatabaseMemory.Reading
    /// AMQP has no query for the end of a stream, so each connection appends this marker, and reads up to it.
    private var marker: [UInt8] = []
    private var unacknowledged: UInt64?
    private(set) var isReady = true

    init(topology: TopologyDeclaration, reading: DatabaseMemory.Reading) {
        self.topology = topology
        self.reading = reading
    }

    mutating func open(on connection: inout AMQPConnection) throws(AMQPError) {
        (marker, unacknowledged, isReady) = (Array(MessageID.random().utf8), nil, true)
        try connection.openChannel(Self.channel)
        try topology.declareOnce(on: &connection, channel: Self.channel)
        do {
            let arguments: AMQPTable = ["x-stream-offset": .text("first")]
            try connection.consume(
                QueueName.intakeDatabase, prefetch: 1_000, channel: Self.channel, arguments: arguments)
        } catch {
            // The broker refuses to read a damaged stream, and a stream without a member on this node.
            guard [.server(406), .server(541)].contains(error.code) else { throw error }
            throw AMQPError(error.code, "\(ServiceHealth.Database.unreadableRecord): \(error)")
        }
        try publish(marker, on: &connection)
    }

    /// Appends a record, except during a broker alarm.
    func append(_ record: KnownDatabase, on connection: inout AMQPConnection) throws(AMQPError) {
        if isReady { try publish(JSON.encode(record), on: &connection) }
    }

    private func publish(_ body: [UInt8], on connection: inout AMQPConnection) throws(AMQPError) {
        try connection.publish(
            AMQPMessage(body: body), to: "", routingKey: QueueName.intakeDatabase, isMandatory: true,
            channel: Self.channel)
    }

    mutating func receive(_ incoming: AMQPIncoming, on connection: inout AMQPConnection) throws(AMQPError) {
        switch incoming {
        case .delivery(let delivery):
            unacknowledged = delivery.tag
            try read(delivery.message.body, on: &connection)
        case .returned, .consumerCancelled: throw AMQPError(.server(404), "the stream was deleted")
        case .blocked: isReady = false
        case .unblocked: isReady = true
        case .confirmed, .refused, .empty: break
        }
    }

    private func read(_ body: [UInt8], on connection: inout AMQPConnection) throws(AMQPError) {
        if body == marker {
            let known = reading.state.withLock { state in
                state.hasReachedEnd = true
                return state.known
            }
            // Repeating the record restores it after the broker has lost it, and keeps it within the stream's retention
            // however many markers follow.
            if let known { try append(known, on: &connection) }
        } else if let record = try? JSON.decode(KnownDatabase.self, from: body) {
            reading.state.withLock { if record.version > $0.known?.version ?? 0 { $0.known = record } }
        }
    }

    mutating func pause(on connection: inout AMQPConnection) throws(AMQPError) {
        guard let tag = unacknowledged.take() else { return }
        try connection.acknowledge(tag, multiple: true, channel: Self.channel)
    }

    func connectionClosed(_: AMQPError?) {}
}
