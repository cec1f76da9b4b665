import CarameloContract
import Foundation
import Testing

/// Strings are read and written eight bytes at a time, so each special character is tried at each position.
@Suite struct PlainTextTests {
    @Test(arguments: ["\"", "\\", "\n", "\u{0}", "\u{1F}", " ", "!", "#", "]", "\u{7F}", "\u{80}", "¢", "\u{71C}", "𝒥"])
    func roundTrips(_ special: String) throws {
        for before in 0...17 {
            for after in [0, 1, 7, 9] {
                let text = String(repeating: "a", count: before) + special + String(repeating: "}", count: after)
                let json = JSON.encode([text: text])
                #expect(try JSONDecoder().decode([String: String].self, from: Data(json)) == [text: text])
                #expect(try JSON.object(json)[text]?.string == text)
                let part = CarameloContract.Bundle.Part(
                    messageID: text, correlationID: nil, traceparent: nil, tracestate: nil, body: json)
                #expect(
                    CarameloContract.Bundle.parts(of: CarameloContract.Bundle.encode([part, part])[0]) == [part, part])
            }
        }
    }

    @Test(arguments: 0...17)
    func controlCharactersAndOpenStringsAreRefused(position: Int) {
        let start = #"{"a": ""# + String(repeating: "a", count: position)
        for end in ["\u{1F}aaaaaaaaa\"}", "", "\\"] {
            #expect(throws: Unreadable.self) { try JSON.object(Array((start + end).utf8)) }
            #expect(CarameloContract.Bundle.parts(of: Array((#"{"events": [{"body": "# + start + end).utf8)) == nil)
        }
    }

    @Test(arguments: [0, 9, 10, -1, -10, 999_999, Int.max, Int.min])
    func integers(_ number: Int) {
        #expect(JSON.encode(["n": number]) == Array(#"{"n":\#(number)}"#.utf8))
        #expect(JSON.encode(Number(n: number)) == JSON.encode(["n": number]))
    }

    private struct Number: Encodable { let n: Int }
}
