import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("Events that are published again", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct RepublicationTests {
    private func lines(_ messages: [OutgoingMessage]) -> [String] {
        messages.filter { $0.routingKey != RoutingKey.bookingAccepted }.map { sent in
            let body = String(decoding: sent.message.body, as: UTF8.self)
            return "\(sent.exchange) \(sent.routingKey) \(sent.message.messageID ?? "") \(body)"
        }.sorted()
    }

    private func send(_ commands: [SampleMessage], to intake: Intake) async throws -> [OutgoingMessage] {
        var messages: [OutgoingMessage] = []
        for command in commands {
            let disposition = try await intake.handle(command)
            messages += try await disposition.messages + intake.price(disposition).flatMap(\.messages)
        }
        return messages
    }

    private func again(
        since: Timestamp, _ intake: Intake
    ) async throws -> (lines: [String], totals: Republication.Totals) {
        let broker = RecordingBroker()
        let totals = try await Republication(outbox: intake.outbox, since: since).run(broker)
        return (lines(broker.messages), totals)
    }

    @Test("keep their original ids and bytes, whatever has happened to their bookings since")
    func bytes() async throws {
        try await Intake.with(sale: .withOptionalFlights) { intake in
            try await intake.schedule("F1", seats: 2)
            try await intake.schedule("F2", at: "2100-02-01T00:00:00Z", seats: 1)
            let (a, b, late) = (SampleRequest(flight: "F1"), SampleRequest(), SampleRequest(flight: "F1"))
            let before = try await send(
                [a.message, b.message, a.renaming("Ana"), b.command("booking.change", #""flight_id": "F1""#)],
                to: intake)
            try await Task.sleep(for: .milliseconds(5))
            let since = Timestamp.now
            try await intake.execute("UPDATE lineage SET path = 'another'")
            var after = try await intake.schedule("F1", at: "2100-01-02T00:00:00Z", seats: 2).messages
            after += try await send(
                [
                    late.message, a.command("booking.change", #""email": "ana@example.com", "passenger_name": "Eva""#),
                    SampleMessage(RoutingKey.flightCancel, #"{"flight_id": "F1", "move_to": "F2"}"#), a.cancellation,
                ], to: intake)
            try await intake.schedule("F2", at: "2100-03-01T00:00:00Z", seats: 1)

            let all = try await again(since: Timestamp(milliseconds: 0), intake)
            #expect(all.lines == lines(before + after))
            #expect(all.totals == Republication.Totals(published: 11, skipped: 0))
            #expect(try await again(since: since, intake).lines == lines(after))
        }
    }

    @Test("are skipped and counted if an erasure has affected them")
    func erased() async throws {
        try await Intake.with { intake in
            let (own, other) = (SampleRequest(), SampleRequest())
            let correction = other.command("booking.change", #""email": "ana@example.com""#)
            _ = try await send([own.message, other.message, correction], to: intake)
            let kept = try await send([other.renaming("Ana")], to: intake)
            try await intake.handle(SampleMessage(RoutingKey.customerForget, #"{"email": "juan@example.com"}"#))
            let all = try await again(since: Timestamp(milliseconds: 0), intake)
            #expect(all.lines == lines(kept) && all.totals == Republication.Totals(published: 1, skipped: 3))
        }
    }

    @Test("come page by page")
    func pages() async throws {
        try await Intake.with { intake in
            let dispositions = try await intake.handle((0..<600).map { _ in SampleRequest(flight: "none").message })
            #expect(
                try await again(since: Timestamp(milliseconds: 0), intake).lines
                    == lines(dispositions.flatMap(\.messages)))
        }
    }
}
