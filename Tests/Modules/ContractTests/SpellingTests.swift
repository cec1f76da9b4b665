import Testing

@testable import CarameloContract

@Suite("Names of fields")
struct SpellingTests {
    @Test(
        "an alternative spelling sets the field",
        arguments: ["hasPet", "HasPet", "HAS_PET", "has-pet", "Has Pet", "has.pet"])
    func spelling(name: String) throws {
        let request = try BookingRequest.read(requestBody([name: "true"]))
        #expect(request.valid?.hasPet == true)
        #expect(try request.contentHash == validRequest(["has_pet": "true"]).contentHash)
    }

    @Test("a second spelling beside the exact name is unknown", arguments: ["false", "null"])
    func exact(value: String) throws {
        let request = try BookingRequest.read(requestBody(["has_pet": value, "hasPet": "true", "has_pett": "true"]))
        #expect(request.problems.map(\.field) == ["hasPet", "has_pett"])
    }

    @Test("two alternative spellings must agree")
    func twice() throws {
        #expect(try validRequest(["passenger_age": nil, "passengerAge": "7", "PassengerAge": "7.0"]).passengerAge == 7)
        for other in ["false", "null"] {
            let problems = try invalidRequest(["hasPet": "true", "HasPet": other]).problems
            #expect(problems.map(\.field) == ["has_pet"] && problems.first?.code == .notAllowed)
        }
        let error = #expect(throws: CommandError.self) {
            try BookingCancel.read(body(#"{"requestId": "a", "RequestID": "b"}"#))
        }
        #expect(error?.reply.detail == "request_id appears in several spellings, with different values")
    }

    @Test("an invalid value in an alternative spelling is reported under the exact name")
    func wrong() throws {
        #expect(try invalidRequest(["flightId": "7"]).problems.map(\.field) == ["flight_id"])
    }

    @Test("every kind of message accepts alternative spellings")
    func readers() throws {
        let member = #""passengerName": "A", "passengerAge": 1, "E-Mail": "a@b", "Destination": "Cali", "hasPet": true"#
        let group = try BookingGroup.read(
            body(#"{"groupId": "g", "Requests": [{"requestId": "a", \#(member)}, {"RequestID": "b", \#(member)}]}"#))
        #expect(
            group.requests.map(\.requestID) == ["a", "b"] && group.requests.allSatisfy { $0.valid?.hasPet == true })
        let amounts = #""confirmedAt": "2020-01-01T00:00:00Z", "baseFare": 9, "Discount": 0, "Tax": 1, "petTax": 2"#
        #expect(try BookingRecord.read(body(#"{"requestId": "a", \#(member), \#(amounts)}"#)).price.total == 12)
        #expect(try QuoteRequest.read(body("{\(member)}")) == QuoteRequest(destination: "Cali", hasPet: true))
        #expect(try BookingCancel.read(body(#"{"request-id": "a"}"#)).requestID == "a")
        #expect(try FlightCancel.read(body(#"{"flightId": "a", "moveTo": "b"}"#)).moveTo == "b")
        #expect(try ReportQuery.read(body(#"{"From": "2026-01-01", "TO": "2026-01-02"}"#)).to == Day("2026-01-02"))
        #expect(try LetterQuestion.read(body(#"{"dryRun": true}"#)).dryRun == true)
    }

    @Test(
        "an envelope's id is not taken for the request id",
        arguments: [
            #"{"requestId": "e", "messageType": [], "message": {"order": "a"}}"#,
            #"{"requestId": "e", "messageType": [], "message": null}"#,
            #"{"requestid": "e", "specversion": "1.0", "type": "t", "data": {}}"#,
            #"{"requestId": "e", "payload": {"request_id": "a", "destination": "Cali"}}"#,
        ])
    func envelope(text: String) {
        #expect(throws: CommandError.self) { try BookingRequest.read(body(text)) }
        #expect(throws: CommandError.self) { try BookingCancel.read(body(text)) }
    }

    @Test("a request with the sender's metadata object is not mistaken for an envelope")
    func metadata() throws {
        let request = try invalidRequest(["request_id": nil, "requestId": #""a""#, "trace": #"{"request_id": "t"}"#])
        #expect(request.requestID == "a" && request.problems.map(\.field) == ["trace"])
    }

    @Test("the unknown names are limited so that the reply fits into a message, and can be stored")
    func bounded() throws {
        let names = (0..<100).map { "\($0)" + String(repeating: "\\u0000", count: 70) }
        let problems = try invalidRequest(Dictionary(uniqueKeysWithValues: names.map { ($0, "1") })).problems
        #expect(problems.count == 20 && JSON.encode(CommandReply.invalid(problems)).count < 16_000)
        #expect(!problems.contains { $0.field.utf8.contains(0) })
    }

    @Test(
        "the problem of an unknown field names the nearest known field",
        arguments: [
            ("pet", "has_pet"), ("flight", "flight_id"), ("emial", "email"), ("promo", "has_promotion"),
            ("name", "passenger_name"), ("age", "passenger_age"), ("total", "expected_total"), ("lang", "language"),
            ("telephone", "phone"), ("holdRef", "hold_id"),
        ])
    func nearest(name: String, field: String) throws {
        let problem = try #require(try invalidRequest([name: "true"]).problems.first)
        #expect(problem.field == name && problem.problem.hasSuffix(" " + field))
    }

    @Test(
        "a reserved name never gets a meaning", arguments: ["_has_pet", "x_has_pet", "$hasPet", "@has_pet", "_preview"])
    func reserved(name: String) throws {
        #expect(try validRequest([name: "true"]) == validRequest())
    }

    @Test("a dead letter's diagnosis names alternative spellings only if the message type refuses them")
    func diagnosis() {
        let text = body(#"{"passengerName": "A"}"#)
        #expect(BodyCheck.packaging(of: text, routingKey: "booking.request") == nil)
        #expect(BodyCheck.problems(of: text, routingKey: "booking.request").map(\.problem) == ["is missing"])
        #expect(BodyCheck.packaging(of: text, routingKey: "booking.confirmed") == Packaging.names.description)
    }
}
