import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Synchronization
import Testing

@testable import CarameloBookingIntake

@Suite("The inbox", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct InboxTests {
    @Test("commands wait for their booking however old they are, keep their order, and hold up no other booking")
    func waiting() async throws {
        try await Intake.with { intake in
            let late = SampleRequest()
            let other = SampleRequest()
            try await intake.book(other)
            let chain = [
                late.renaming("First"), late.renaming("Second"), late.command("booking.cancel.tests"),
                late.renaming("Third"),
            ]
            #expect(
                try await intake.handle(chain + [other.renaming("Other")]).map(\.isStored) == [
                    true, true, true, true, false,
                ])
            try await intake.ageInbox()
            #expect(try await intake.inboxReplies(InboxBroker(consumers: nil)).isEmpty)
            let accepted = try await intake.handle(late.message)
            #expect(try await intake.inboxReplies().isEmpty)
            try await intake.price(accepted)
            #expect(try await intake.inboxReplies().map(\.code) == [nil, nil, nil, "not_confirmed"])
            let booking = try await intake.booking(late)
            #expect(booking.status == .cancelled && booking.passengerName == "Second")
            #expect(try await intake.selectInt("SELECT count(*) FROM inbox") == 0)
        }
    }

    @Test("not_found is sent only after every consumer of requests has handled its messages")
    func drain() async throws {
        try await Intake.with { intake in
            try await intake.handle(SampleRequest().cancellation)
            try await intake.ageInbox()
            let broker = InboxBroker(consumers: 2)
            let monitors = [InboxMonitor(inbox: intake.handlers.inbox), InboxMonitor(inbox: intake.handlers.inbox)]
            for _ in 1...3 { try await monitors[0].runOnce(broker) }
            try await intake.handlers.executor.executeDueCommands(broker)
            #expect(broker.conclusions.isEmpty)
            try await eventually("both replicas have confirmed") {
                for monitor in monitors { try await monitor.runOnce(broker) }
                try await intake.handlers.executor.executeDueCommands(broker)
                return !broker.conclusions.isEmpty
            }
            #expect(try broker.conclusions.map { try $0.disposition.answer().code } == [.notFound])
        }
    }

    @Test("a group's cancellation keeps its position among the commands about its members")
    func groups() async throws {
        try await Intake.with { intake in
            let members = [SampleRequest(), SampleRequest()]
            _ = try await intake.handle([
                members[0].renaming("Before"), SampleMessage("booking.group_cancel.tests", #"{"group_id": "g"}"#),
                members[1].renaming("After"),
            ])
            let requests = members.map { String(decoding: $0.body, as: UTF8.self) }.joined(separator: ", ")
            let group = SampleMessage("booking.group", #"{"group_id": "g", "requests": [\#(requests)]}"#)
            let accepted = try await intake.handle(group)
            #expect(try await intake.inboxReplies().isEmpty)
            try await intake.price(accepted)
            #expect(try await intake.inboxReplies().map(\.code) == [nil, nil, "not_confirmed"])
        }
    }

    @Test("redelivered commands are stored once, even without ids; a replaced consumer stores nothing")
    func redelivery() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            try await intake.book(request)
            var chain = ["A", "B", "A"].map(request.renaming)
            for index in chain.indices { chain[index].message = AMQPMessage(body: chain[index].message.body) }
            let inbox = intake.handlers.inbox
            let first = try #require(
                try await inbox.acquire(QueueName.intakeAftersales, after: inbox.status(of: QueueName.intakeAftersales))
            )
            try await intake.deliver(Array(chain.prefix(2)), term: first)
            try await intake.execute("UPDATE leases SET acquired_at = now() - interval '1 hour'")
            let second = try #require(
                try await inbox.acquire(QueueName.intakeAftersales, after: inbox.status(of: QueueName.intakeAftersales))
            )
            await #expect(throws: LeaseLost.self) { try await intake.deliver([chain[2]], term: first) }
            for index in chain.indices { chain[index].isRedelivered = true }
            for _ in 1...2 { try await intake.deliver(chain, term: second) }
            let events = try await intake.executeInbox().flatMap(\.disposition.messages)
                .bodies(RoutingKey.bookingChanged, as: BookingChanged.self)
            #expect(events.map(\.booking.passengerName) == ["A", "B", "A"] && events.map(\.change) == [1, 2, 3])
        }
    }

    @Test("a command that was executed, but not published, is published by the next executor with the same bytes")
    func recovery() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            try await intake.book(request)
            var refused = request.renaming("Late")
            refused.message.replyTo = nil
            try await intake.deliver([request.renaming("Ana"), request.command("booking.cancel.tests"), refused])
            let first = try await intake.executeInbox(InboxBroker(isPublishing: false)).map(\.disposition)
            let second = try await intake.executeInbox().map(\.disposition)
            #expect(first.map(\.messages.count) == [2, 2, 0])
            #expect(second.flatMap(\.messages).map(\.message) == first.flatMap(\.messages).map(\.message))
            #expect(second.map(\.deadLetterReason) == [nil, nil, "not_confirmed"])
            #expect(try await intake.selectInt("SELECT count(*) FROM booking_changes") == 1)
            #expect(try await intake.outbox.changes(olderThan: .seconds(-1)).isEmpty)
        }
    }

    @Test("a command that fails keeps its position until it is a dead letter, and holds up no other booking")
    func failure() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            let other = SampleRequest()
            for request in [request, other] { try await intake.book(request) }
            try await intake.execute("ALTER TABLE bookings ADD CHECK (passenger_name <> 'Broken')")
            let batch = [request.renaming("Broken"), request.renaming("Whole"), other.renaming("Other")]
            #expect(try await intake.handle(batch).map(\.isStored) == [true, true, false])
            var reasons: [String?] = []
            for _ in 1...5 {
                try await intake.ageInbox()
                reasons += try await intake.executeInbox().map(\.disposition.deadLetterReason)
            }
            #expect(reasons == ["retries_exhausted", nil])
            #expect(try await intake.booking(request).passengerName == "Whole")
        }
    }

    @Test("the retry of a sender's mistake does not count against health, unlike the retry after a database error")
    func health() async throws {
        try await Intake.with { intake in
            let requests = [SampleRequest(), SampleRequest()]
            for request in requests { try await intake.book(request) }
            try await intake.execute("ALTER TABLE bookings ADD CHECK (passenger_name <> 'Broken')")
            var refused = requests[0].command("booking.change", #""flight_id": "none""#)
            refused.message.replyTo = nil
            for (command, counts) in [(refused, false), (requests[1].renaming("Broken"), true)] {
                let broker = InboxBroker()
                try await intake.deliver([command])
                try await intake.executeInbox(broker)
                let failures = broker.failures.load(ordering: .relaxed)
                #expect((failures > 0) == counts)
            }
        }
    }

    @Test("the delays of refused commands about one subject don't add up")
    func refusals() async throws {
        try await Intake.with { intake in
            var refused = SampleMessage(RoutingKey.flightCancel, #"{"flight_id": "none"}"#)
            refused.message.replyTo = nil
            #expect(try await intake.handle([refused, refused, refused]).allSatisfy(\.isStored))
            try await intake.ageInbox()
            #expect(try await intake.executeInbox().count { $0.disposition.deadLetterReason == "unknown_flight" } == 3)
        }
    }

    @Test("a flight without reply_to waits for its destination, and keeps its position")
    func unknownDestination() async throws {
        try await Intake.with { intake in
            var batch = [5, 7].map { seats in
                SampleMessage(
                    RoutingKey.flightSchedule,
                    #"{"flight_id": "F1", "destination": "Pasto", "departs_at": "2100-01-01T00:00:00Z", "seats": \#(seats)}"#
                )
            }
            batch[0].message.replyTo = nil
            #expect(try await intake.handle(batch).allSatisfy(\.isStored))
            let fare = #"{"destination": "Pasto", "base_fare": 100, "tax": 5, "pet_tax": 7}"#
            #expect(try await intake.ask(RoutingKey.destinationSet, fare) == .done)
            try await intake.ageInbox()
            try await intake.executeInbox()
            #expect(try await intake.selectInt("SELECT seats FROM flights") == 7)
        }
    }
}
