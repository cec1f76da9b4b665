import CarameloContract
import Testing

@Suite struct SeatHoldTests {
    private func hold(_ legs: [(String, Int)], seconds: Int? = nil) -> SeatHold {
        SeatHold(holdID: "h-1", flights: legs.map { SeatHold.Leg(flightID: $0, seats: $1) }, seconds: seconds)
    }

    private func invalidFields(_ hold: SeatHold) -> [String]? {
        problems { () throws(CommandError) in try SeatHold.read(JSON.encode(hold)) }
    }

    @Test("a hold has 1 to 8 different flights with 1 to 50 seats each")
    func limits() throws {
        let eight = (1...8).map { ("F\($0)", 50) }
        #expect(try SeatHold.read(JSON.encode(hold(eight, seconds: 1))) == hold(eight, seconds: 1))
        #expect(invalidFields(hold(eight + [("F9", 1)])) == ["flights"])
        #expect(invalidFields(hold([])) == ["flights"])
        #expect(invalidFields(hold([("A", 1), ("A", 2)])) == ["flights"])
        #expect(invalidFields(hold([("A", 0), ("B", 51)])) == ["flights[0].seats", "flights[1].seats"])
        #expect(invalidFields(hold([("A", 1)], seconds: 0)) == ["seconds"])
    }

    @Test("a duplicate may reorder the flights and state the default duration, but change nothing else")
    func duplicates() {
        let original = hold([("A", 1), ("B", 2)]).contentHash
        #expect(hold([("B", 2), ("A", 1)], seconds: 900).contentHash == original)
        #expect(hold([("A", 2), ("B", 1)]).contentHash != original)
        #expect(hold([("A", 1)]).contentHash != original)
        #expect(hold([("A", 1), ("B", 2)], seconds: 901).contentHash != original)
    }

    @Test("the reply gives the price of a held seat")
    func price() throws {
        let text = """
            {"ok": true, "expires_at": "2026-11-21T10:15:00.123Z",
             "flights": [{"flight_id": "A", "seats": 2, "base_fare": 1005, "tax": 80, "pet_tax": 50}]}
            """
        let leg = try #require(try JSON.decode(HoldAnswer.self, from: body(text)).flights.first)
        #expect(leg.price().total == 1_085)
        #expect(leg.price(hasPet: true, hasPromotion: true).total == 1_034)
    }
}
