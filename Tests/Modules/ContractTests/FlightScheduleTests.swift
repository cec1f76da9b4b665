import CarameloContract
import Testing

@Suite struct FlightScheduleTests {
    private func schedule(_ fields: String) throws(CommandError) -> FlightSchedule {
        let required = #""flight_id": "A", "destination": "Cali", "departs_at": "2040-01-01T10:00:00Z", "seats": 9"#
        return try FlightSchedule.read(body("{\(required), \(fields)}"))
    }

    @Test("an omitted field is kept, remove removes a value, and the other times follow the departure")
    func updates() throws {
        let command = try schedule(#""remove": ["baseFare"], "tax": 0"#)
        let departure = try #require(command.departsAt)
        #expect(try FlightSchedule.read(JSON.encode(command)) == command)
        let former = departure.advanced(bySeconds: -600)
        var stored = Flight(flightID: "A", destination: "Cali", departsAt: former, seats: 9, seatsTaken: 0)
        stored.origin = "Pasto"
        stored.arrivesAt = former.advanced(bySeconds: 3_600)
        stored.baseFare = 100
        stored.tax = 8
        stored.saleEndsAt = former

        let terms = command.terms(after: stored)
        #expect(terms.origin == "Pasto")
        #expect(terms.arrivesAt == departure.advanced(bySeconds: 3_600))
        #expect(terms.baseFare == nil)
        #expect(terms.tax == 0)
        #expect(terms.saleEndsAt == command.departsAt)
    }

    @Test("null is refused only in place of a stored value, and a field is not both set and removed")
    func nulls() throws {
        let command = try schedule(#""base_fare": null, "tax": null, "origin": null, "remove": ["origin"]"#)
        #expect(command.problems(after: nil).isEmpty)
        var stored = Flight(flightID: "A", destination: "Cali", departsAt: .now, seats: 9, seatsTaken: 0)
        stored.baseFare = 100
        stored.origin = "Pasto"
        #expect(command.problems(after: stored).map(\.field) == ["base_fare"])
        #expect(problems { () throws(CommandError) in try schedule(#""tax": 1, "remove": ["tax"]"#) } == ["tax"])
    }

    @Test("only a new flight needs all values, and the arrival is compared with the resulting departure")
    func partial() throws {
        let command = try FlightSchedule.read(body(#"{"flight_id": "A", "arrives_at": "2040-01-01T10:00:00Z"}"#))
        #expect(command.problems(after: nil).map(\.field) == ["destination", "departs_at", "seats"])
        for (departure, expected) in [("2040-01-01T09:00:00Z", []), ("2040-01-01T10:00:00Z", ["arrives_at"])] {
            let time = try #require(Timestamp(departure))
            let stored = Flight(flightID: "A", destination: "Cali", departsAt: time, seats: 9, seatsTaken: 0)
            #expect(command.problems(after: stored).map(\.field) == expected)
        }
    }

    @Test(
        "an invalid value is reported instead of removing the stored value",
        arguments: [
            ("origin", #""""#), ("arrives_at", "7"), ("remove", #"["seats"]"#), ("base_fare", "-1"), ("tax", "0.5"),
            ("sale_ends_at", #""soon""#),
        ])
    func invalid(field: String, value: String) {
        let fields = problems { () throws(CommandError) in try schedule("\"\(field)\": \(value)") }
        #expect(fields == [field])
    }
}
