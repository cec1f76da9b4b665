import CarameloAMQP
import CarameloContract
import CarameloSupport
import Testing

@testable import CarameloRuntime

@Suite("The priority of interactive bookings") struct PriorityTests {
    private func delivery(_ name: String, key: String = RoutingKey.bookingRequest, priority: UInt8? = nil) -> Delivery {
        var sample = SampleMessage(key, [])
        sample.message.correlationID = name
        sample.message.priority = priority
        return sample.delivery(from: QueueName.intakeRequests, place: 1)
    }

    private func handlingOrder(of deliveries: [Delivery]) async -> [String] {
        let buffer = DeliveryBuffer()
        for delivery in deliveries { buffer.put([delivery]) }
        return await (buffer.take(.max) ?? []).compactMap(\.message.correlationID)
    }

    private struct SampleEvent: Event {
        let event: String
        var eventID = "id"
        var occurredAt = Timestamp.now
        var isInRange = true
    }

    @Test("interactive requests pass prefetched requests, and keep their own order")
    func prefetched() async {
        let deliveries = [
            delivery("a"), delivery("b", priority: 4), delivery("c", priority: 5), delivery("d"),
            delivery("e", priority: 9),
        ]
        #expect(await handlingOrder(of: deliveries) == ["c", "e", "a", "b", "d"])
    }

    @Test("an ordered command keeps its position")
    func orderedCommands() async {
        let key = RoutingKey.bookingChange
        #expect(
            await handlingOrder(of: [delivery("a", key: key), delivery("b", key: key, priority: 5)]) == ["a", "b"])
    }

    @Test(
        "only the events before the confirmation keep the priority, in bundles of their own",
        arguments: [
            (RoutingKey.bookingAccepted, [5, nil]), (RoutingKey.bookingPriced, [5, nil]),
            (RoutingKey.bookingConfirmed, [nil]),
        ] as [(String, [UInt8?])])
    func bundles(key: String, priorities: [UInt8?]) {
        let causes = [delivery("a"), delivery("b", priority: 5), delivery("c"), delivery("d", priority: 5)]
        let events = causes.map { OutgoingMessage.event(SampleEvent(event: key), causedBy: $0) }
        let bundles = OutgoingMessage.bundles(of: events)
        #expect(bundles.map { $0.publication(by: "test").message.priority } == priorities)
        #expect(events.allSatisfy { $0.publication(by: "test").message.priority == nil })
    }
}
