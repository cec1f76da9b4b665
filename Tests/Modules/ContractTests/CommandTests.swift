import CarameloContract
import Testing

/// Parsing and encoding of the commands other than `booking.request`, and of their replies.
@Suite struct CommandTests {
    private static let destination =
        #"{"destination":"Leticia","base_fare":41000000,"tax":3280000,"pet_tax":6000000,"revision":7}"#

    @Test func destinationSet() throws {
        let expected = DestinationSet(
            destination: "Leticia", baseFare: 41_000_000, tax: 3_280_000, petTax: 6_000_000, revision: 7)
        #expect(try DestinationSet.read(body(Self.destination)) == expected)
        #expect(json(expected) == Self.destination)
        let boundary = try DestinationSet.read(
            body(#"{"destination":"e\u0301","base_fare":0,"tax":1e15,"pet_tax":0.0,"revision":null}"#))
        #expect(boundary == DestinationSet(destination: "é", baseFare: 0, tax: 1_000_000_000_000_000, petTax: 0))
        #expect(boundary.destination.unicodeScalars.count == 1)
    }

    @Test(arguments: [
        (#"{}"#, ["destination"]), (#"{"destination":"x","tax":null}"#, ["tax"]),
        (#"{"destination":"x","base_fare":-1,"tax":1000000000000001,"pet_tax":"1"}"#, ["base_fare", "tax", "pet_tax"]),
        (#"{"destination":"","base_fare":1,"tax":1.5,"pet_tax":true}"#, ["destination", "tax", "pet_tax"]),
        (#"{"destination":"x","base_fare":1,"tax":1,"pet_tax":1,"revision":-1}"#, ["revision"]),
        (#"{"destination":"x","base_fare":1,"tax":1,"pet_tax":1,"revision":"7"}"#, ["revision"]),
        (#"{"destination":"x","base_fare":1,"tax":1,"pet_tax":1,"revision":9223372036854775808}"#, ["revision"]),
        ("[]", []), ("", []),
    ])
    func invalidDestinationSet(_ text: String, _ fields: [String]) {
        #expect(problems { () throws(CommandError) in try DestinationSet.read(body(text)) } == fields)
    }

    @Test func bookingRecord() throws {
        let extra = [
            "confirmed_at": #""2024-03-08T15:04:05-05:00""#, "base_fare": "100", "discount": "10", "tax": "5",
            "pet_tax": "0",
        ]
        func read(_ changes: [String: String?] = [:]) throws(CommandError) -> BookingRecord {
            var members: [String: String?] = extra
            for (name, raw) in changes { members.updateValue(raw, forKey: name) }
            return try BookingRecord.read(requestBody(members))
        }
        let record = try read()
        #expect(record.price.total == 95 && record.confirmedAt == Timestamp("2024-03-08T20:04:05Z"))
        #expect(try BookingRecord.read(JSON.encode(record)) == record)
        #expect(try read(["base_fare": "101"]).contentHash != record.contentHash)
        #expect(try read(["base_fare": "1e2"]).contentHash == record.contentHash)
        #expect(record.contentHash != record.request.contentHash)
        #expect(problems { () throws(CommandError) in try read(["tax": nil, "email": "1"]) } == ["email", "tax"])
        #expect(
            problems { () throws(CommandError) in
                try read(["confirmed_at": #""2999-01-01T00:00:00Z""#, "discount": "101", "pet_tax": "1"])
            } == ["confirmed_at", "discount", "pet_tax"])
    }

    @Test func flightSchedule() throws {
        let text =
            #"{"flight_id":"AV9301","destination":"Cali","departs_at":"2026-12-01T08:00:00.000Z","seats":180,"revision":0}"#
        let flight = try FlightSchedule.read(body(text))
        #expect(flight.departsAt == Timestamp("2026-12-01T03:00:00-05:00"))
        #expect(flight.seats == 180 && flight.revision == 0 && flight.flightID == "AV9301")
        #expect(json(flight) == text)
        let large = text.replacing("180", with: "1000000").replacing(
            #""revision":0"#, with: #""revision":9223372036854775807"#)
        #expect(try FlightSchedule.read(body(large)).revision == .max)
    }

    @Test(arguments: [
        (#"{}"#, ["flight_id"]), (#"{"flight_id":"x","seats":null}"#, ["seats"]),
        (
            #"{"flight_id":"","destination":1,"departs_at":"soon","seats":-1}"#,
            ["flight_id", "destination", "departs_at", "seats"]
        ),
        (#"{"flight_id":"x","destination":"x","departs_at":"2026-12-01T08:00:00Z","seats":1000001}"#, ["seats"]),
        (
            #"{"flight_id":"x","destination":"x","departs_at":"2026-12-01T08:00:00Z","seats":1.5,"revision":[]}"#,
            ["seats", "revision"]
        ),
        ("null", []),
    ])
    func invalidFlightSchedule(_ text: String, _ fields: [String]) {
        #expect(problems { () throws(CommandError) in try FlightSchedule.read(body(text)) } == fields)
    }

    @Test func bookingCancel() throws {
        #expect(try BookingCancel.read(body(#"{"request_id":"r-1","x_note":1}"#)).requestID == "r-1")
        #expect(json(BookingCancel(requestID: "r-1")) == #"{"request_id":"r-1"}"#)
    }

    @Test func replies() throws {
        #expect(json(CommandReply.done) == #"{"ok":true}"#)
        #expect(json(CommandReply.superseded) == #"{"ok":true,"superseded":true}"#)
        #expect(json(CommandReply.failed(.notFound)) == #"{"ok":false,"code":"not_found"}"#)
        #expect(json(CommandReply.failed(.requestIDReused)) == #"{"ok":false,"code":"request_id_reused"}"#)
        let invalid = CommandReply.invalid([Problem(field: "tax", problem: "is missing", code: .missing)])
        #expect(
            json(invalid)
                == #"{"ok":false,"code":"invalid_request","detail":"tax is missing","problems":[{"field":"tax","problem":"is missing","code":"missing"}]}"#
        )
        for reply in [.done, .superseded, .failed(.seatsBelowTaken, "12 are taken"), invalid] as [CommandReply] {
            #expect(try JSON.decode(CommandReply.self, from: JSON.encode(reply)) == reply)
        }
    }
}
