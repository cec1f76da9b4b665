import Testing

@testable import CarameloContract

@Suite("Names of fields")
struct SpellingTests {
    @Test(
        "an alternative spelling sets the field",
        arguments: ["hasPet", "HasPet", "HAS_PET", "has-pet", "Has Pet", "has.pet"])
    func spelling(name: String) throws {
        let request = try BookingRequest.read(requestBody([name: "true"]))
        #expect(request.valid?.hasPet == true && request.ignored.isEmpty)
        #expect(try request.contentHash == validRequest(["has_pet": "true"]).contentHash)
    }

    @Test("the exact name wins, even if its value is null", arguments: ["false", "null"])
    func exact(value: String) throws {
        let request = try BookingRequest.read(requestBody(["has_pet": value, "hasPet": "true", "has_pett": "true"]))
        #expect(request.valid?.hasPet == false && request.ignored == ["hasPet", "has_pett"])
    }

    @Test("two alternative spellings must agree")
    func twice() throws {
        #expect(try validRequest(["passenger_age": nil, "passengerAge": "7", "PassengerAge": "7.0"]).passengerAge == 7)
        for other in ["false", "null"] {
            let problems = try invalidRequest(["hasPet": "true", "HasPet": other]).problems
            #expect(problems.map(\.field) == ["has_pet"] && problems.first?.code == .notAllowed)
        }
        let error = #expect(throws: Unreadable.self) {
            try BookingCancel.read(body(#"{"requestId": "a", "RequestID": "b"}"#))
        }
        #expect(error?.detail == "request_id appears in several spellings, with different values")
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
        #expect(try AlikeQuery.read(body(#"{"Rows": [{\#(member)}]}"#)).rows.map(\.email) == ["a@b"])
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
        #expect(throws: Unreadable.self) { try BookingRequest.read(body(text)) }
        #expect(throws: Unreadable.self) { try BookingCancel.read(body(text)) }
    }

    @Test("a request with the sender's metadata object is not mistaken for an envelope")
    func metadata() throws {
        let request = try validRequest(["request_id": nil, "requestId": #""a""#, "trace": #"{"request_id": "t"}"#])
        #expect(request.requestID == "a")
    }

    @Test("the ignored names are limited so that the reply fits into a message")
    func bounded() {
        let names = (0..<5_000).map { "\($0)" + String(repeating: "\u{1}", count: 500) }
        let reply = CommandReply.done.ignoring(names)
        #expect(reply.ignored?.count == 20 && JSON.encode(reply).count < 8_000)
        #expect(CustomerForgotten(email: "a@b", bookings: 1, ignored: names).ignored == reply.ignored)
        #expect(json(CustomerForgotten(email: "a@b", bookings: 1)) == #"{"email":"a@b","bookings":1}"#)
    }

    @Test("a dead letter's diagnosis names alternative spellings only if the message type refuses them")
    func diagnosis() {
        let text = body(#"{"passengerName": "A"}"#)
        #expect(BodyCheck.packaging(of: text, routingKey: "booking.request") == nil)
        #expect(BodyCheck.problems(of: text, routingKey: "booking.request").map(\.problem) == ["is missing"])
        #expect(BodyCheck.packaging(of: text, routingKey: "booking.confirmed") == Packaging.names.description)
    }
}
