import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite(
    "Routing to the handlers of booking-intake",
    .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct RouterTests {
    /// The routes of the commands and queries for booking-intake, except for the health query, which the runtime
    /// handles.
    private static let routes = RouteTable.all.filter {
        $0.kind != .event && $0.queues.contains { $0.hasPrefix("booking-intake.") }
            && $0.key != HealthReporter.bookingIntake.routingKey
    }
    private static let external = routes.filter { !$0.senders.isEmpty }

    @Test("each route to the service's queues has one handler")
    func complete() async throws {
        try await Intake.with { intake in
            #expect(
                (intake.handlers.all.map(\.route.key) + intake.handlers.inbox.keys).sorted()
                    == Self.routes.map(\.key).sorted())
        }
    }

    @Test("no reply goes into the queue of another publisher's outcomes")
    func replyAddresses() async throws {
        try await Intake.with { intake in
            var first = SampleRequest().message
            first.message.userID = "shop-7"
            try await intake.handle(first)
            for route in Self.external {
                for key in [route.key] + (route.named == nil ? [] : [route.key + ".shop-8"]) {
                    var message = SampleMessage(key, "no JSON")
                    message.message.replyTo = "shop-7.outcomes"
                    #expect(try await intake.handle(message).replies.isEmpty, "\(key)")
                    message.message.userID = "shop-7"
                    #expect(try await intake.handle(message).answer().code == .invalidRequest, "\(key)")
                }
            }
        }
    }

    @Test("a message in its library's envelope is validated by the envelope's contents")
    func unpacked() async throws {
        try await Intake.with { intake async throws in
            let wrong =
                #"{"request_id": "r-1", "group_id": 1, "destination": 1, "flight_id": 1, "email": 1, "after": 1, "from": 1}"#
            let packed = #"{"specversion": "1.0", "id": "1", "source": "/shop", "type": "t", "data": \#(wrong)}"#
            for route in Self.external {
                var replies: [[UInt8]] = []
                for body in [wrong, packed] {
                    let disposition = try await intake.handle(SampleMessage(route.key, body))
                    try await intake.ageInbox()
                    let later = try await intake.executeInbox().map(\.disposition)
                    replies += ([disposition] + later).flatMap(\.replies).map(\.body)
                }
                #expect(replies.count == 2 && replies[0] == replies[1], "\(route.key)")
            }
        }
    }

    @Test("a request that comes without its key, as from a shovel, is booked; another command is a dead letter")
    func withoutKey() async throws {
        try await Intake.with { intake in
            func handle(from queue: String) async throws -> Disposition {
                let subscription = try #require(intake.handlers.subscriptions.first { $0.queue == queue })
                var message = SampleMessage(queue, SampleRequest().body)
                message.exchange = ""
                return try await subscription.handle([message.delivery(from: queue)])[0]
            }
            #expect(
                try await handle(from: QueueName.intakeRequests).messages.map(\.routingKey) == [
                    RoutingKey.bookingAccepted
                ])
            let other = try await handle(from: QueueName.intakeChanges)
            #expect(other.deadLetterReason == "unknown_command")
        }
    }
}
