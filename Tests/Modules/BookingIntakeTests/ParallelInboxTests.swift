import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("The inbox with several replicas", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct ParallelInboxTests {
    /// Delivers and claims `first`. Another replica then receives the `later` commands, and must be able to execute
    /// exactly `passing` of them.
    /// - Returns: the dispositions of the commands that had to wait.
    private func overtake(
        _ first: SampleMessage, by later: [SampleMessage], passing: Int, in intake: Intake
    ) async throws -> [Disposition] {
        let replica = try intake.replica
        try await intake.deliver([first])
        try await intake.executeBatch {
            try await intake.lockClaimedCommands {
                for command in later { try await replica.deliver([command]) }
                #expect(try await replica.executeInbox().count == passing)
            }
        }
        try await intake.ageInbox()
        return try await intake.executeInbox().map(\.disposition)
    }

    @Test("a replica executes commands about other bookings while an earlier batch is in progress")
    func subjects() async throws {
        try await Intake.with { intake in
            let (held, other) = (SampleRequest(), SampleRequest())
            for request in [held, other] { try await intake.book(request) }
            let later = [held.renaming("Second"), other.renaming("Other"), held.renaming("Third")]
            let rest = try await overtake(held.renaming("First"), by: later, passing: 1, in: intake)
            let events = try rest.flatMap(\.messages).bodies("booking.changed", as: BookingChanged.self)
            #expect(events.map { "\($0.change) \($0.booking.passengerName ?? "")" } == ["2 Second", "3 Third"])
        }
    }

    @Test("a flight does not overtake its destination")
    func destination() async throws {
        try await Intake.with { intake in
            let fare = SampleMessage(
                "destination.set", #"{"destination": "Pasto", "base_fare": 9, "tax": 1, "pet_tax": 1}"#)
            let flight = SampleMessage(
                "flight.schedule",
                #"{"flight_id": "F1", "destination": "Pasto", "departs_at": "2100-01-01T00:00:00Z", "seats": 1}"#)
            let rest = try await overtake(fare, by: [flight], passing: 0, in: intake)
            #expect(try rest.map { try $0.answer() } == [CommandReply.done])
        }
    }

    @Test("a change gets the seat that an earlier cancellation frees")
    func seat() async throws {
        try await Intake.with { intake in
            for flight in ["A", "B"] { try await intake.schedule(flight, seats: 1) }
            let (leaving, moving) = (SampleRequest(flight: "A"), SampleRequest(flight: "B"))
            for request in [leaving, moving] { try await intake.book(request) }
            let move = moving.command("booking.change.tests", #""flight_id": "A""#)
            let rest = try await overtake(leaving.command("booking.cancel.tests"), by: [move], passing: 0, in: intake)
            #expect(try rest.map { try $0.answer() } == [CommandReply.done])
        }
    }

    @Test("flight.cancel does not overtake a passenger's change to another flight")
    func passenger() async throws {
        try await Intake.with { intake in
            for flight in ["A", "B", "C"] { try await intake.schedule(flight, seats: 1) }
            let request = SampleRequest(flight: "A")
            try await intake.book(request)
            let cancellations = ["A", "C"].map { SampleMessage("flight.cancel", #"{"flight_id": "\#($0)"}"#) }
            let move = request.command("booking.change", #""flight_id": "B""#)
            let rest = try await overtake(move, by: cancellations, passing: 1, in: intake)
            #expect(try rest.map { try $0.answer() } == [CommandReply.cancelled(moved: 0, cancelled: 0)])
        }
    }

    @Test("an erasure and the changes of that person keep their order", arguments: [true, false])
    func erasure(isFirst: Bool) async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            try await intake.book(request)
            let forget = SampleMessage("customer.forget", #"{"email": "\#(request.email.uppercased())"}"#)
            let change = request.command("booking.change", #""email": "new@example.com""#)
            _ = try await overtake(isFirst ? forget : change, by: [isFirst ? change : forget], passing: 0, in: intake)
            #expect(try await intake.booking(request).email == (isFirst ? nil : "new@example.com"))
        }
    }

    @Test("a change onto a flight waits for that flight's cancellation, and for no other")
    func cancelledFlight() async throws {
        try await Intake.with { intake in
            for flight in ["A 1", "B", "C"] { try await intake.schedule(flight, seats: 2) }
            let (ana, eva) = (SampleRequest(flight: "B"), SampleRequest(flight: "B"))
            for request in [ana, eva] { try await intake.book(request) }
            try await intake.deliver([
                SampleMessage("flight.cancel", #"{"flight_id": "A 1"}"#),
                ana.command("booking.change", #""flight_id": "A 1""#),
                eva.command("booking.change", #""flight_id": "C""#),
            ])
            #expect(try await intake.inboxReplies(InboxBroker(consumers: nil)) == [.done])
            #expect(try await intake.inboxReplies().map(\.code) == [nil, "flight_cancelled"])
        }
    }

    @Test("flight.cancel waits for the earlier schedules of its flight only")
    func schedules() async throws {
        try await Intake.with { intake in
            for flight in ["A 1", "B"] { try await intake.schedule(flight, seats: 1) }
            let schedules = ["B", "A 1"].map { flight in
                SampleMessage(
                    "flight.schedule",
                    #"{"flight_id": "\#(flight)", "destination": "Cali", "departs_at": "2100-01-01T00:00:00Z", "seats": 2}"#
                )
            }
            let cancellations = ["A 1", "B"].map { SampleMessage("flight.cancel", #"{"flight_id": "\#($0)"}"#) }
            try await intake.deliver(cancellations)
            try await intake.executeInbox(InboxBroker(consumers: nil))
            _ = try await overtake(schedules[1], by: [], passing: 1, in: intake)
            #expect(try await intake.selectInt("SELECT count(*) FROM flights WHERE cancelled_at IS NOT NULL") == 2)
            #expect(try await intake.selectInt("SELECT count(*) FROM flights WHERE destination = 'Cali'") == 1)
        }
    }

    @Test("a command that another replica has executed after the claim ended takes effect once")
    func takeover() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            try await intake.book(request)
            try await intake.deliver(["A", "B", "A"].map(request.renaming))
            let dispositions = try await intake.executeBatch {
                try await intake.execute("UPDATE inbox SET claimed_until = NULL")
                try await intake.replica.executeInbox(InboxBroker(isPublishing: false))
            }
            #expect(dispositions.isEmpty)
            let messages = try await intake.executeInbox().flatMap(\.disposition.messages)
            #expect(try messages.bodies("booking.changed", as: BookingChanged.self).map(\.change) == [1, 2, 3])
        }
    }

    @Test("publishers are served fairly, regardless of their backlogs")
    func fairQueuing() async throws {
        try await Intake.with { intake in
            let requests = (0..<300).map { _ in SampleRequest() }
            for disposition in try await intake.handle(requests.map(\.message)) { try await intake.price(disposition) }
            var commands = requests.map { $0.renaming("Ana") }
            for index in commands.indices { commands[index].message.appID = index < 299 ? "large" : "small" }
            try await intake.deliver(commands)
            let broker = InboxBroker()
            _ = try await intake.handlers.executor.executeBatch(broker)
            #expect(broker.conclusions.last?.correlationID == commands[299].message.correlationID)
            #expect(broker.conclusions.count < 200)
            #expect(try await intake.executeInbox(broker).count == 300)
        }
    }

    @Test("a command that release 0.4 has left in the inbox is not overtaken, although it has no label")
    func unlabelled() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            try await intake.book(request)
            try await intake.replica.deliver([request.renaming("First")])
            try await intake.execute("UPDATE inbox SET publisher = DEFAULT, subject = NULL")
            try await intake.deliver([request.renaming("Second")])
            #expect(try await intake.executeBatch {}.isEmpty)
            #expect(try await intake.inboxReplies() == [.done, .done])
            #expect(try await intake.booking(request).passengerName == "Second")
        }
    }

    @Test("a command whose subject the database refuses does not hold up the later commands")
    func refusedLabel() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            try await intake.book(request)
            try await intake.execute("ALTER TABLE inbox ADD CHECK (subject <> 'booking refused')")
            var commands = [
                SampleMessage("booking.cancel.tests", #"{"request_id": "refused"}"#), request.renaming("Ana"),
            ]
            for index in commands.indices { commands[index].isRedelivered = true }
            try await intake.deliver(commands)
            #expect(try await intake.inboxReplies() == [.done])
        }
    }

    @Test("a full inbox takes no more commands from that queue until it has room")
    func expensiveCapacity() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            try await intake.book(request)
            try await intake.execute(
                """
                INSERT INTO inbox (queue, properties, body, is_repeat, state, not_before, publisher)
                SELECT '\(QueueName.intakeAftersales)', '', '', false, 'retry', now() + interval '1 day', 'flood'
                FROM generate_series(1, 100000)
                """)
            try await InboxMonitor(inbox: intake.handlers.inbox).runOnce(InboxBroker())
            async let waiting = intake.deliver([request.renaming("Ana")])
            #expect(try await intake.schedule("F1", seats: 1).answer() == CommandReply.done)
            #expect(try await intake.selectInt("SELECT count(*) FROM inbox") == 100_000)
            try await intake.execute("DELETE FROM inbox")
            try await intake.executeInbox()
            #expect(try await waiting.map(\.isStored) == [true])
            try await intake.executeInbox()
            #expect(try await intake.booking(request).passengerName == "Ana")
        }
    }
}
