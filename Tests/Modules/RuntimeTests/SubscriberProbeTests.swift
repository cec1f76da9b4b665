import CarameloAMQP
import Testing

@testable import CarameloRuntime

@Suite("Probes for subscribers")
struct SubscriberProbeTests {
    @Test("a returned probe is recognised, however long its id", arguments: [10, 5_000])
    func longID(length: Int) throws {
        var message = AMQPMessage()
        message.messageID = String(repeating: "é", count: length)
        let event = OutgoingMessage(to: "bookings", routingKey: "booking.priced", isMandatory: false, message: message)
        let plan = SubscriberTracker().plan(Array(repeating: event, count: 4), by: "pricing")
        let probe = try #require(plan.first.first { $0.isMandatory })
        #expect(plan.kind(ofProbe: probe)?.routingKey == "booking.priced")
    }
}
