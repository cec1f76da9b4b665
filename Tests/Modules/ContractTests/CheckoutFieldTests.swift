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

    @Test(
        "an unusable phone number or language is invalid, and a blank one is absent", arguments: ["phone", "language"])
    func unusable(field: String) throws {
        for value in ["7", "{}", #""a\u0000""#, json(String(repeating: "1", count: 33))] {
            #expect(try invalidRequest([field: value]).problems.map(\.field) == [field], "\(value)")
        }
        for value in [#""""#, #"" ""#] { #expect(try validRequest([field: value]) == validRequest()) }
    }

    @Test("an unusable price or hold makes the request invalid")
    func invalid() throws {
        let request = try invalidRequest(["expected_total": #""100""#, "hold_id": #""a b""#])
        #expect(request.problems.map(\.field) == ["expected_total", "hold_id"])
    }

    @Test("a well-formed tag of another language means the installation's language")
    func otherLanguage() throws {
        func change(_ tag: String) throws(CommandError) -> BookingChange {
            try BookingChange.read(body(#"{"request_id": "r", "language": "\#(tag)"}"#))
        }
        #expect(try change("es_CO").language == "es")
        for tag in ["fr", "pt-BR", "zh-Hant-TW"] {
            #expect(try change(tag).language == PassengerLanguage.ofInstallation)
        }
        for text in ["English", "e", "en-", "en,es", "español"] {
            #expect(throws: CommandError.self) { try change(text) }
        }
    }
}
