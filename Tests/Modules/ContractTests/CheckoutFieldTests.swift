import CarameloContract
import Testing

@Suite struct CheckoutFieldTests {
    @Test("the fields of a checkout are read, and do not change the hash that earlier releases have stored")
    func fields() throws {
        let request = try validRequest([
            "expected_total": "100", "hold_id": #""h-1""#, "phone": #"" 300 555 0100 ""#, "language": #""EN-us""#,
        ])
        #expect(request.expectedTotal == 100)
        #expect([request.holdID, request.phone, request.language] == ["h-1", "300 555 0100", "en"])
        #expect(try validRequest().contentHash == request.contentHash)
    }

    @Test("an unusable phone number or language is ignored", arguments: ["phone", "language"])
    func ignored(field: String) throws {
        for value in ["7", "{}", #"" ""#, #""a\u0000""#, json(String(repeating: "1", count: 33))] {
            #expect(try validRequest([field: value]) == validRequest(), "\(value)")
        }
    }

    @Test("an unusable price or hold makes the request invalid")
    func invalid() throws {
        let request = try invalidRequest(["expected_total": #""100""#, "hold_id": #""a b""#])
        #expect(request.problems.map(\.field) == ["expected_total", "hold_id"])
    }

    @Test("a required flight is reported once if it is missing or invalid", arguments: ["null", "7", #""A""#])
    func requiredFlight(flight: String) throws {
        var request = try BookingRequest.read(requestBody(["flight_id": flight]))
        request.requireFlight()
        let isValid = flight == #""A""#
        #expect(request.problems.map(\.field) == (isValid ? [] : ["flight_id"]))
        #expect((request.valid != nil) == isValid)
    }

    @Test("a change may set only the language, but not only an unusable language")
    func change() throws {
        #expect(try BookingChange.read(body(#"{"request_id": "r", "language": "es_CO"}"#)).language == "es")
        #expect(throws: CommandError.self) { try BookingChange.read(body(#"{"request_id": "r", "language": "fr"}"#)) }
    }
}
