import CarameloAMQP
import CarameloContract
import CarameloSupport
import Testing

@Suite("Correlation of replies", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct CorrelationTests {
    @Test("every reply carries the request's correlation id or else its message id, even with NUL bytes")
    func ids() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "stats", "assistant"]) { system in
            var raw = try RawChannel(system.amqpURL)
            let queue = try raw.listenOnOwnQueue()
            let cases: [(correlation: String?, message: String?, expected: String?)] = [
                ("c", "m1", "c"), (nil, "m2", "m2"), ("\0a\0", "m3", "\0a\0"), (nil, "m\0", "m\0"), (nil, nil, nil),
            ]
            for (number, (correlationID, messageID, expected)) in cases.enumerated() {
                let bodies = [
                    "booking.request": Shop.request("r\(number)"),
                    "booking.group": #"{"group_id": "g\#(number)", "requests": [\#(Shop.request("m\(number)"))]}"#,
                    "destination.set": #"{"destination": "Pasto", "base_fare": 1, "tax": 0, "pet_tax": 0}"#,
                    "query.quote": #"{"destination": "Cali"}"#,
                    "query.report": "{}",
                    "query.ask": #"{"question": "How much is a flight to Cali?"}"#,
                ]
                for (key, body) in bodies {
                    var message = AMQPMessage(body: Array(body.utf8))
                    (message.replyTo, message.correlationID, message.messageID) = (queue, correlationID, messageID)
                    try raw.publish(message, to: "bookings", key: key)
                    #expect(try raw.take(1).map(\.message.correlationID) == [expected], "\(key)")
                }
            }
        }
    }
}
