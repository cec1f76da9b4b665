import CarameloAMQP
import CarameloClient
import CarameloContract
import Foundation

/// A plain connection to the broker, for messages that no well-behaved client sends.
package struct RawChannel: ~Copyable {
    private var connection: AMQPConnection

    /// - Parameters:
    ///   - node: the index of the node among those in the URL, modulo their number.
    ///   - rpcSeconds: the timeout of each call. The default outlasts a broker on a busy machine.
    package init(_ url: String, node: Int = 0, rpcSeconds: Int = Int(hangSeconds)) throws {
        let addresses = try BrokerAddresses.find(option: url)
        let address = addresses[node % addresses.count]
        let connection = try AMQPConnection(to: address, name: "tests-raw", rpcSeconds: rpcSeconds)
        try connection.openChannel(1)
        self.connection = connection
    }

    package mutating func publish(
        _ body: [UInt8], to exchange: String = "bookings", key: String, replyTo: String? = nil,
        correlationID: String? = nil, headers: AMQPTable = [:]
    ) throws {
        var message = AMQPMessage(body: body)
        message.replyTo = replyTo
        message.correlationID = correlationID
        message.messageID = UUID().uuidString
        message.headers = headers
        try connection.publish(message, to: exchange, routingKey: key, isMandatory: false, channel: 1)
    }

    /// Publishes a message without adding properties.
    package mutating func publish(_ message: AMQPMessage, to exchange: String, key: String) throws {
        try connection.publish(message, to: exchange, routingKey: key, isMandatory: false, channel: 1)
    }

    /// Declares a durable queue, binds it and consumes it.
    /// - Parameter expires: the broker deletes the queue after this time without a consumer.
    package mutating func listen(
        _ queue: String, to exchange: String? = nil, key: String = "", expires: Duration? = nil
    ) throws {
        var arguments: AMQPTable = ["x-queue-type": .text("quorum")]
        if let expires { arguments["x-expires"] = .int(Int64(expires / .milliseconds(1))) }
        try connection.declareQueue(queue, arguments: arguments, channel: 1)
        if let exchange { try connection.bind(queue: queue, to: exchange, routingKey: key, channel: 1) }
        try connection.consume(queue, prefetch: 500, channel: 1)
    }

    /// Consumes an existing queue.
    package mutating func consume(_ queue: String, priority: Int32 = 0, prefetch: UInt16 = 1) throws {
        try connection.consume(queue, prefetch: prefetch, channel: 1, arguments: ["x-priority": .int(Int64(priority))])
    }

    /// Consumes a classic queue that the broker deletes with the connection.
    /// - Returns: the queue's name.
    package mutating func listenOnOwnQueue() throws -> String {
        let queue = try connection.declareQueue("", isDurable: false, channel: 1).name
        try connection.consume(queue, prefetch: 500, channel: 1)
        return queue
    }

    /// Binds a queue that the broker names and deletes with the connection.
    package mutating func bindOwnQueue(to exchange: String, key: String) throws {
        let queue = try connection.declareQueue("", isDurable: false, channel: 1).name
        try connection.bind(queue: queue, to: exchange, routingKey: key, channel: 1)
    }

    /// Counts the waiting messages of a queue, which is declared with these arguments if it is missing.
    package mutating func waiting(in queue: String, arguments: AMQPTable) throws -> Int {
        try connection.declareQueue(queue, arguments: arguments, channel: 1).messages
    }

    /// Counts the waiting messages and the consumers of an existing queue; `nil` if its leader doesn't answer.
    package mutating func counts(of queue: String) throws -> (messages: Int, consumers: Int)? {
        try connection.counts(of: queue, channel: 1)
    }

    /// Keeps the connection alive. Messages that arrive stay unacknowledged, so no other consumer receives them.
    package mutating func hold() throws { while try connection.next() != nil {} }

    /// Waits for the next message, and doesn't acknowledge it.
    package mutating func holdNext() throws {
        guard case .delivery = try connection.next(before: .now + .hang) else {
            throw TestFailure("no message has come")
        }
    }

    package consuming func close() { connection.close() }

    /// Receives and acknowledges messages until there are `count`, or until none has arrived for `seconds`.
    package mutating func take(_ count: Int, within seconds: Double = hangSeconds) throws -> [AMQPDelivery] {
        var deliveries: [AMQPDelivery] = []
        var end = ContinuousClock.now + .seconds(seconds)
        while deliveries.count < count, ContinuousClock.now < end {
            guard let incoming = try connection.next() else {
                usleep(5_000)
                continue
            }
            switch incoming {
            case .delivery(let delivery):
                deliveries.append(delivery)
                try connection.acknowledge(delivery.tag, multiple: false, channel: 1)
                end = ContinuousClock.now + .seconds(seconds)
            case .consumerCancelled(let tag): throw TestFailure("the broker ended the consumer \(tag)")
            default: break
            }
        }
        return deliveries
    }
}
