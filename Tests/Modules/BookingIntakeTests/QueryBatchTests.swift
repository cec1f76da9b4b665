import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@Suite("Queries in one batch", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct QueryBatchTests {
    private func searches(_ bodies: [String], _ intake: Intake) async throws -> [FlightList] {
        try await intake.handle(bodies.map { SampleMessage("query.flights", $0) }).map {
            try $0.answer(as: FlightList.self)
        }
    }

    @Test("each search gets its own flights, whichever filters the others have, and a later search sees a sale")
    func filters() async throws {
        try await Intake.with { intake in
            let zone = #"{"destination": "Suva", "base_fare": 1, "tax": 0, "pet_tax": 0, "time_zone": "Pacific/Fiji"}"#
            #expect(try await intake.ask("destination.set", zone) == .done)
            try await intake.offer("A", day: 10, seats: 1, #""origin": "Cali""#)
            try await intake.offer("B", day: 11, seats: 3, #""origin": "Cali""#)
            try await intake.offer("C", day: 10, seats: 3, #""origin": "Suva""#)
            // In Fiji, 13:00 UTC is on the next day.
            try await intake.execute("UPDATE flights SET departs_at = '2100-01-10T13:00Z' WHERE flight_id = 'C'")
            let tenth = #""from": "2100-01-10", "to": "2100-01-10""#
            let eleventh = #""from": "2100-01-11", "to": "2100-01-11""#
            let cases: KeyValuePairs<String, [String]> = [
                #"{"origin": "Cali", \#(tenth)}"#: ["A"], "{}": ["A", "C", "B"],
                #"{"origin": "Suva", \#(tenth)}"#: [], #"{"origin": "Suva", \#(eleventh)}"#: ["C"],
                #"{"seats": 2}"#: ["C", "B"], #"{"origin": "Cali", \#(eleventh)}"#: ["B"],
                #"{"seats": 1}"#: ["A", "C", "B"], #"{"destination": "Cali"}"#: [], #"{"origin": "\"{,}"}"#: [],
            ]
            let found = try await searches(cases.map(\.key), intake)
            #expect(found.map { $0.flights.map(\.flightID) } == cases.map(\.value))

            try await intake.book(SampleRequest(flight: "A"))
            #expect(try await searches([#"{"seats": 1}"#], intake)[0].flights.map(\.flightID) == ["C", "B"])
        }
    }

    @Test("long lists come in pages that fit a message")
    func pages() async throws {
        try await Intake.with { intake in
            try await intake.execute(
                """
                INSERT INTO flights (flight_id, destination, departs_at, seats)
                SELECT 'F' || n, 'San Andrés', '2100-01-01Z', 9 FROM generate_series(1000, 1699) n
                """)
            var pages = try await searches(["{}", "{}"], intake)
            #expect(pages.removeLast() == pages[0])
            while let next = pages.last?.next { pages += try await searches([#"{"after": "\#(next)"}"#], intake) }
            #expect(pages.flatMap(\.flights).map(\.flightID) == (1000...1699).map { "F\($0)" })
            #expect(pages.allSatisfy { JSON.encode($0).count < CarameloContract.Page.size + 200 })
        }
    }

    @Test("lookups get their own replies, including duplicates, unknown names and invalid queries")
    func lookups() async throws {
        try await Intake.with { intake in
            try await intake.offer("A", seats: 1)
            let id = try await intake.book(SampleRequest(flight: "A")).requestID
            let quote = #"{"passenger_name": "Ana", "passenger_age": 30, "email": "ana@example.com", "destination": "#
            let batch = [
                ("query.flight", #"{"flight_id": "X"}"#), ("query.booking", #"{"request_id": "\#(id)"}"#),
                ("query.flight", #"{"flight_id": "A"}"#), ("query.booking", #"{"request_id": "x"}"#),
                ("query.flight", "{}"), ("query.booking", #"{"request_id": "\#(id)"}"#),
                ("query.quote", quote + #""Nowhere"}"#), ("query.quote", quote + #""San Andrés", "flight_id": "A"}"#),
            ]
            let dispositions = try await intake.handle(batch.map { SampleMessage($0, $1) })
            let codes = try [0, 3, 4, 6].map { try dispositions[$0].code }
            #expect(codes == ["not_found", "not_found", "invalid_request", "unknown_destination"])
            #expect(try [1, 5].map { try dispositions[$0].answer(as: BookingOutcome.self).requestID } == [id, id])
            #expect(try dispositions[2].answer(as: Flight.self).seatsTaken == 1)
            #expect(try dispositions[7].answer(as: Quote.self).reason == "flight_full")
        }
    }
}
