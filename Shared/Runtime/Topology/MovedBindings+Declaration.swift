import CarameloAMQP
import CarameloContract

extension MovedBindings {
    /// Declares the marker unless a service has already declared the topology. It must be called before any other
    /// declaration, so that a service that finds a part of a new topology also finds the marker.
    static func markNewInstallation(on connection: inout AMQPConnection, channel: UInt16) throws(AMQPError) {
        // Unlike `bookings`, this exchange is not declared by publishers.
        guard try !exists(Exchange.deadLetters, on: &connection) else { return }
        try connection.declareExchange(marker, type: "fanout", channel: channel)
    }

    /// Returns the queue to which this installation currently binds the key.
    static func queue(of binding: Topology.Binding, on connection: inout AMQPConnection) throws(AMQPError) -> String {
        guard let former = formerQueue(of: binding.routingKey, on: binding.exchange) else { return binding.destination }
        return try exists(marker, on: &connection) ? binding.destination : former
    }

    private static func exists(_ exchange: String, on connection: inout AMQPConnection) throws(AMQPError) -> Bool {
        // The broker closes the channel if the exchange is missing.
        let channel = TopologyDeclaration.checkChannel
        var exists = true
        try connection.openChannel(channel)
        do throws(AMQPError) {
            try connection.declareExchange(exchange, type: "", isPassive: true, channel: channel)
        } catch {
            guard error.code == .server(404) else { throw error }
            exists = false
            try connection.reopenChannel(channel)
        }
        try connection.closeChannel(channel)
        return exists
    }
}
