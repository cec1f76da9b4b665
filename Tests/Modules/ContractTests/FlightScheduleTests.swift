import CarameloContract
import Testing

@Suite struct FlightScheduleTests {
    private func schedule(_ fields: String) throws(CommandError) -> FlightSchedule {
        let required = #""flight_id": "A", "destination": "Cali", "departs_at": "2040-01-01T10:00:00Z", "seats": 9"#
        return try FlightSchedule.read(body("{\(required), \(fields)}"))
    }

    @Test("an omitted field is kept, null removes a value, and the other times follow the departure")
    func updates() throws {
        let command = try schedule(#""base_fare": null, "tax": 0"#)
        #expect(try FlightSchedule.read(JSON.encode(command)) == command)
        let former = command.departsAt.advanced(bySeconds: -600)
        var stored = Flight(flightID: "A", destination: "Cali", departsAt: former, seats: 9, seatsTaken: 0)
        stored.origin = "Pasto"
        stored.arrivesAt = former.advanced(bySeconds: 3_600)
        stored.baseFare = 100
        stored.tax = 8
        stored.saleEndsAt = former

        let terms = command.terms(after: stored)
        #expect(terms.origin == "Pasto")
        #expect(terms.arrivesAt == command.departsAt.advanced(bySeconds: 3_600))
        #expect(terms.baseFare == nil)
        #expect(terms.tax == 0)
        #expect(terms.saleEndsAt == command.departsAt)
    }

    @Test(
        "an invalid value is reported instead of removing the stored value",
        arguments: [
            ("origin", #""""#), ("arrives_at", #""2040-01-01T10:00:00Z""#), ("base_fare", "-1"), ("tax", "0.5"),
            ("sale_ends_at", #""soon""#),
        ])
    func invalid(field: String, value: String) {
        let fields = problems { () throws(CommandError) in try schedule("\"\(field)\": \(value)") }
        #expect(fields == [field])
    }
}
