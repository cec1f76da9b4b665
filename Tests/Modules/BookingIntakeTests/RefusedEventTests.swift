import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Synchronization
import Testing

@testable import CarameloBookingIntake

/// Records the ids of the events that reach all listeners.
private final class SampleListeners: Listeners {
    let ids = Mutex<[String]>([])
    private let accepts: Bool
    private let fault: PublisherQueue.Fault?

    init(accepts: Bool, fault: PublisherQueue.Fault?) {
        self.accepts = accepts
        self.fault = fault
    }

    func offer(_ events: [Publication]) -> [Bool] {
        ids.withLock { $0 += events.compactMap(\.message.messageID) }
        return events.map { _ in accepts }
    }

    func offer(toPublisher event: Publication) -> PublisherQueue.Fault? { fault }
}

@Suite(
    "Stored events that a listener refused",
    .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct RefusedEventTests {
    private func refusal(
        _ id: String, of body: [UInt8] = Array("{}".utf8), exchange: String = "booking_outcomes",
        key: String = "shop-7.confirmed"
    ) -> SampleMessage {
        let message = AMQPMessage(json: body, type: "booking.confirmed", id: id, time: 1)
        let event = RefusedEvent(
            exchange: exchange, routingKey: key, eventID: id,
            properties: Base64.encode(message.encodedProperties ?? []), body: String(decoding: body, as: UTF8.self))
        return SampleMessage(RoutingKey.eventRefused, JSON.encode(event))
    }

    /// Runs a round that is due, and returns the ids of the events that it has published.
    private func attempt(_ intake: Intake, isAccepted: Bool, fault: PublisherQueue.Fault? = nil) async throws
        -> [String]
    {
        try await intake.execute("UPDATE refused_keys SET attempted_at = now() - interval '1 hour', failures = 9")
        let listeners = SampleListeners(accepts: isAccepted, fault: fault)
        try await RefusedEvents(database: intake.database).runOnce(listeners)
        return listeners.ids.withLock { $0 }
    }

    @Test("are attempted one at a time in rotation, and all published once the queue has room")
    func attempts() async throws {
        try await Intake.with { intake in
            for id in ["a", "b", "a", "c", "d"] { try await intake.handle(refusal(id)) }
            #expect(try await intake.health().refusals?.map(\.routingKey) == ["shop-7.confirmed"])
            #expect(try await attempt(intake, isAccepted: false) == ["a"])
            #expect(try await attempt(intake, isAccepted: false) == ["b"])
            #expect(try await attempt(intake, isAccepted: true).sorted() == ["a", "b", "c", "d"])
            #expect(try await attempt(intake, isAccepted: true) == [])
            #expect(try await intake.health().refusals == nil)
        }
    }

    @Test("reach no other listener while their publisher's queue is at fault, and a missing queue is reported first")
    func publisherQueue() async throws {
        try await Intake.with { intake in
            for number in 1...20 {
                try await intake.handle(refusal("a", key: "full-\(number).confirmed"))
            }
            #expect(try await attempt(intake, isAccepted: false, fault: .refusing) == [])
            #expect(try await intake.selectInt("SELECT max(failures) FROM refused_keys") == 3)
            try await intake.handle(refusal("b"))
            try await intake.execute("UPDATE refused_keys SET publisher_queue = 'missing' WHERE routing_key ^@ 'shop'")
            let reported = try #require(try await intake.health().refusals)
            #expect(reported.prefix(2).map(\.publisherQueue) == [.missing, .refusing])
            #expect(try await attempt(intake, isAccepted: false).count == 21)
            #expect(try await intake.health().refusals?.compactMap(\.publisherQueue) == [])
        }
    }

    @Test("survive an erasure without the erased address", arguments: [true, false])
    func erasure(isFormerAddress: Bool) async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            var events = try await intake.price(intake.handle(request.message)).flatMap(\.messages)
            let change = isFormerAddress ? #""email": "right@example.com""# : #""passenger_name": "Eva""#
            events += try await intake.handle(request.command("booking.change", change)).messages
            events += try await intake.handle(request.cancellation).messages
            for event in events { try await intake.handle(refusal(event.message.type ?? "", of: event.message.body)) }
            try await intake.handle(SampleMessage(RoutingKey.customerForget, #"{"email": "\#(request.email)"}"#))
            try await intake.handle(refusal("late", of: try #require(events.last).message.body))
            #expect(
                try await intake.selectInt("SELECT count(*) FROM refused_events WHERE body ~ '\(request.email)'") == 0)
            #expect(
                try await attempt(intake, isAccepted: true).sorted() == [
                    "booking.cancelled", "booking.changed", "booking.confirmed", "late",
                ])
        }
    }

    @Test("are deleted after a week, which health reports for a day")
    func deletion() async throws {
        try await Intake.with { intake in
            for id in ["old", "new"] { try await intake.handle(refusal(id)) }
            try await intake.execute(
                "UPDATE refused_events SET stored_at = now() - interval '8 days' WHERE event_id = 'old'")
            try await intake.handlers.deleteExpiredRows()
            #expect(try await attempt(intake, isAccepted: true) == ["new"])
            try await intake.handlers.deleteExpiredRows()
            let health = try await intake.health()
            #expect(health.refusals == nil && health.expired?.map(\.routingKey) == ["shop-7.confirmed"])
            #expect(try #require(health.expired?.first).since < health.at.advanced(bySeconds: -7 * 86_400))
            try await intake.execute("UPDATE expired_keys SET deleted_at = now() - interval '25 hours'")
            try await intake.handlers.deleteExpiredRows()
            #expect(try await intake.health().expired == nil)
        }
    }

    @Test("can't be commands")
    func commands() async throws {
        try await Intake.with { intake in
            try await intake.handle(refusal("a", exchange: "bookings", key: "customer.forget"))
            try await intake.handle(refusal("b", exchange: "", key: QueueName.intakeAftersales))
            try await intake.handle(refusal("c", key: "bundled.booking.priced"))
            try await intake.handle(refusal("d", exchange: "bookings", key: "booking.priced"))
            #expect(try await attempt(intake, isAccepted: true) == ["d"])
        }
    }
}
