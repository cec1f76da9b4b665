import CarameloAMQP

/// Fuzzes the decoding of AMQP properties and header tables. Any message that can be decoded must also be encodable, so
/// that it can be published again.
struct FuzzedProperties: FuzzedReader {
    func samples() throws -> [[UInt8]] {
        let values: [AMQPValue] = [
            .bool(true), .int(-1), .double(0.5), .text("Bogotá"), .bytes([0xF4, 0xFF]), .timestamp(1_795_255_200),
            .decimal(scale: 2, value: 1_050), .void,
        ]
        // Around the depth at which `DeepHeaders` flattens values.
        let nested = [1, 99, 100, 120].flatMap { depth in
            [
                (0..<depth).reduce(AMQPValue.array(values)) { inner, _ in .array([inner]) },
                (0..<depth).reduce(AMQPValue.array(values)) { inner, _ in .table(["a": inner]) },
            ]
        }
        return (values + nested).compactMap { value in
            var message = AMQPMessage(json: [], type: "booking.request", id: "r1", time: 1_795_255_200)
            (message.correlationID, message.replyTo, message.priority) = ("c1", "amq.rabbitmq.reply-to", 5)
            message.headers = ["x-first": value, "x-death": .array([.table(["count": .int(1)])] + values)]
            return message.encodedProperties
        }
    }

    func read(_ input: [UInt8]) throws {
        guard let message = AMQPMessage(body: [], encodedProperties: input) else { return }
        guard let copy = message.encodedProperties.flatMap({ AMQPMessage(body: [], encodedProperties: $0) }) else {
            preconditionFailure("the properties can't be published again")
        }
        // Values are not compared, because NaN differs from itself.
        precondition(Set(copy.headers.keys) == Set(message.headers.keys), "the names of the headers change")
        precondition(copy.headers.encodedSize == message.headers.encodedSize, "the headers change")
        precondition(copy.correlationID == message.correlationID, "the correlation id changes")
    }
}
