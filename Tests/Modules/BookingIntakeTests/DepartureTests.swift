import CarameloContract
import CarameloPostgres
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("The departure of a booking", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct DepartureTests {
    private let first = "2100-01-01T00:00:00Z"
    private let second = "2100-01-02T00:00:00Z"
    private let third = "2100-01-03T00:00:00Z"

    @Test("events keep their original departure, and replies have the current departure")
    func kept() async throws {
        try await Intake.with { intake in
            try await intake.schedule("F1", at: first, seats: 3)
            let request = SampleRequest(flight: "F1")
            let confirmation = try await intake.book(request)
            #expect(confirmation.departsAt == Timestamp(first))
            try await intake.schedule("F1", at: second, seats: 3)
            #expect(try await intake.booking(request).departsAt == Timestamp(second))
            let cancellation = try await intake.handle(request.cancellation).messages.bodies("booking.cancelled")
            #expect(cancellation.map(\.departsAt) == [Timestamp(second)])
            try await intake.schedule("F1", at: third, seats: 3)
            #expect(try await intake.booking(request).departsAt == Timestamp(third))
            var redelivered = request.message
            redelivered.isRedelivered = true
            let again = try await intake.handle(redelivered).messages
            #expect(try again.bodies("booking.confirmed") == [confirmation])
            #expect(try again.bodies("booking.cancelled") == cancellation)
            #expect(try await intake.book().departsAt == nil)
        }
    }

    @Test("a confirmation stored by 0.3 is published again without a departure")
    func earlier() async throws {
        try await Intake.with { intake in
            try await intake.schedule("F1", at: first, seats: 3)
            let request = SampleRequest(flight: "F1")
            try await intake.book(request)
            try await intake.execute("UPDATE bookings SET confirmed_departure = NULL")
            var redelivered = request.message
            redelivered.isRedelivered = true
            let disposition = try await intake.handle(redelivered)
            #expect(try disposition.messages.bodies("booking.confirmed").map(\.departsAt) == [nil])
            #expect(try disposition.answer(as: BookingOutcome.self).departsAt == Timestamp(first))
        }
    }

    @Test(
        "a confirmation that waits for a change of its flight contains the new flight and departure", arguments: [1, 2])
    func race(count: Int) async throws {
        try await Intake.with { intake in
            try await intake.schedule("F1", at: first, seats: 9)
            try await intake.schedule("F2", at: second, seats: 9)
            let changes = [
                ("F1", "UPDATE flights SET departs_at = '\(third)' WHERE flight_id = 'F1'", third),
                ("F2", "UPDATE bookings SET flight_id = 'F2' WHERE status = 'pending'", second),
            ]
            for (flight, change, departure) in changes {
                let accepted = try await intake.handle((1...count).map { _ in SampleRequest(flight: "F1").message })
                let other = PostgresConnection(url: intake.url, applicationName: "tests", connectSeconds: 60)
                try await other.execute(script: "BEGIN; SELECT FROM bookings FOR UPDATE; \(change)")
                async let priced = intake.price(.done(accepted.flatMap(\.messages)))
                let waiting = "SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY(pg_blocking_pids(pid))"
                try await eventually("the confirmation waits") { try await !other.query(waiting).isEmpty }
                try await other.execute(script: "COMMIT")
                await other.close()
                let confirmed = try await priced.flatMap(\.messages).bodies("booking.confirmed")
                #expect(confirmed.count == count)
                #expect(confirmed.allSatisfy { $0.flightID == flight && $0.departsAt == Timestamp(departure) })
            }
        }
    }

    @Test("each booking of a batch is confirmed with the schedule of its own flight")
    func batch() async throws {
        try await Intake.with(sale: .withOptionalFlights) { intake in
            try await intake.offer("A", day: 10, #""origin": "Cali""#)
            try await intake.offer("B", day: 11, #""arrives_at": "2100-01-11T12:00:00Z""#)
            let requests = [SampleRequest(flight: "A"), SampleRequest(), .init(flight: "B"), .init(flight: "A")]
            let accepted = try await intake.handle(requests.map(\.message))
            let priced = try await intake.price(.done(accepted.flatMap(\.messages)))
            let confirmed = try priced.flatMap(\.messages).bodies("booking.confirmed")
            let (tenth, eleventh) = (Timestamp("2100-01-10T10:00:00Z"), Timestamp("2100-01-11T10:00:00Z"))
            #expect(confirmed.map(\.requestID) == requests.map(\.id))
            #expect(confirmed.map(\.departsAt) == [tenth, nil, eleventh, tenth])
            #expect(confirmed.map(\.origin) == ["Cali", nil, nil, "Cali"])
            #expect(confirmed.map(\.arrivesAt) == [nil, nil, Timestamp("2100-01-11T12:00:00Z"), nil])
        }
    }

    @Test("a cancelled flight lists who has lost a seat")
    func lostSeats() async throws {
        try await Intake.with { intake in
            try await intake.schedule("F1", seats: 9)
            try await intake.schedule("F2", seats: 1)
            let requests = (0..<5).map { _ in SampleRequest(flight: "F1") }
            for request in requests[0...2] { try await intake.book(request) }
            try await intake.handle(requests[1].cancellation)
            try await intake.handle(requests[3].message)
            try await intake.handle(SampleMessage("flight.cancel", #"{"flight_id": "F1", "move_to": "F2"}"#))
            #expect(try await intake.book(requests[4]).reason == .flightCancelled)
            let query = #"{"flight_id": "F1", "lost_seat": true}"#
            let lost = try await intake.ask("query.passengers", query, as: PassengerList.self)
            #expect(lost.passengers.map(\.requestID) == [requests[2].id, requests[3].id])
        }
    }
}
