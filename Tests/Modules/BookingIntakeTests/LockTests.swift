import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite(
    "Rows that another session has locked",
    .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct LockTests {
    private static let flightA = "SELECT FROM flights WHERE flight_id = 'A' FOR UPDATE"

    @Test("the wait for a lock outlasts the round trips of a distant replica's transaction")
    func distance() async throws {
        try await Intake.with { intake in
            let database = intake.handlers.database
            _ = database.pool.takeFastestResponse()
            try await database.run("SELECT pg_sleep(0.3)")
            _ = database.pool.takeFastestResponse()
            let waits = try await database.locks.run(["message"], key: \.self) { _, wait in [wait] }
            #expect(try #require(waits[0]) > .milliseconds(3 * 300))
        }
    }

    @Test("a booking delays its own commands only, which keep their order and use no attempt")
    func booking() async throws {
        try await Intake.with { intake in
            let (locked, other) = (SampleRequest(), SampleRequest())
            for request in [locked, other] { try await intake.book(request) }
            try await intake.holding("SELECT FROM bookings WHERE request_id = '\(locked.id)' FOR UPDATE") {
                try await intake.deliver([locked.renaming("First"), other.renaming("Other"), locked.renaming("Second")])
                let broker = InboxBroker()
                // More often than a command may fail or start.
                for _ in 1...8 {
                    try await intake.handlers.executor.executeDueCommands(broker)
                    try await intake.ageInbox()
                    try await InboxMonitor(inbox: intake.handlers.inbox).runOnce(broker)
                }
                #expect(try broker.conclusions.map { try $0.disposition.answer() } == [CommandReply.done])
            }
            #expect(try await intake.inboxReplies() == [.done, .done])
            #expect(try await intake.booking(locked).passengerName == "Second")
        }
    }

    @Test("a flight delays the commands that need its seats, and not a passenger's other changes")
    func commands() async throws {
        try await Intake.with { intake in
            for flight in ["A", "B"] { try await intake.schedule(flight, seats: 5) }
            let requests = ["A", "A", "B"].map(SampleRequest.init(flight:))
            for request in requests { try await intake.book(request) }
            try await intake.holding(Self.flightA) {
                let cancellations = [0, 2].map { requests[$0].command("booking.cancel.tests") }
                try await intake.deliver(cancellations + [requests[1].renaming("Ana")])
                #expect(try await intake.executeBatch {}.count == 2)
                #expect(try await intake.seatsTaken("A") == 2)
                #expect(try await intake.seatsTaken("B") == 0)
                #expect(
                    await intake.handlers.inbox.database.lockedSubjects() == ["flight A", "booking \(requests[0].id)"])
            }
            try await intake.ageInbox()
            #expect(try await intake.inboxReplies() == [.done])
            #expect(try await intake.seatsTaken("A") == 1)
            #expect(await intake.handlers.inbox.database.lockedSubjects() == nil)
        }
    }

    @Test("a flight delays only the requests, groups and holds for that flight")
    func requests() async throws {
        try await Intake.with { intake in
            for flight in ["A", "B"] { try await intake.schedule(flight, seats: 9) }
            let requests = ["A", "B", "A"].map { SampleRequest(flight: $0).message } + [SampleRequest().message]
            let groups = ["A", "B"].map { flight in
                let members = (1...2).map { _ in String(decoding: SampleRequest(flight: flight).body, as: UTF8.self) }
                return SampleMessage(
                    "booking.group", #"{"group_id": "\#(flight)", "requests": [\#(members.joined(separator: ", "))]}"#)
            }
            let holds = ["A", "B"].map {
                SampleMessage("seats.hold", #"{"hold_id": "\#($0)", "flights": [{"flight_id": "\#($0)", "seats": 1}]}"#)
            }
            try await intake.holding(Self.flightA) { () async throws in
                #expect(try await intake.handle(requests).map(\.isSetAside) == [true, false, true, false])
                #expect(try await intake.handle(groups).map(\.isSetAside) == [true, false])
                #expect(try await intake.handle(holds).map(\.isSetAside) == [true, false])
            }
            #expect(try await intake.handle([requests[0], requests[2]]).map(\.messages.count) == [1, 1])
            #expect(try await intake.handle(groups[0]).messages.count == 2)
            #expect(try await intake.seatsTaken("A") == 4)
            #expect(try await intake.seatsTaken("B") == 3)
        }
    }

    @Test("a customer delays that customer's confirmations only")
    func customer() async throws {
        try await Intake.with { intake in
            var requests = [SampleRequest(), SampleRequest(), SampleRequest()]
            requests[1].email = requests[0].email
            requests[2].email = "other@example.com"
            try await intake.book(requests[0])
            let accepted = try await intake.handle(requests.dropFirst().map(\.message)).flatMap(\.messages)
            try await intake.holding("SELECT FROM customers FOR UPDATE") { () async throws in
                #expect(try await intake.price(.done(accepted)).map(\.isSetAside) == [true, false])
            }
            try await intake.price(.done(accepted))
            #expect(try await intake.selectInt("SELECT sum(bookings) FROM customers") == 3)
        }
    }
}
