import CarameloContract
import Testing

@testable import CarameloDeadLetter

@Suite("The result of a bulk edit")
struct BulkEditResultTests {
    @Test(
        "offers `anyway` by the field `invalid`, or by the text of a replica of 1.3",
        arguments: [
            (#""why": "any words", "invalid": true"#, true), (#""why": "still not valid: x is missing""#, true),
            (#""why": "jq has failed""#, false),
        ])
    func invalid(fields: String, needsAnyway: Bool) throws {
        let json = #"{\#(fields), "letters": 1, "example": "9abe5317cd6b4fa1"}"#
        #expect(try JSON.decode(BulkEditResult.Skipped.self, from: Array(json.utf8)).needsAnyway == needsAnyway)
    }

    @Test("remembers invalid bodies among the reasons that are counted together")
    func manyReasons() {
        var chunk = BulkEditResult(action: "e")
        for number in 1...25 { chunk.recordSkipped("reason \(number)", example: "a", isInvalid: number == 24) }
        var total = BulkEditResult(action: "e")
        total.add(chunk)
        #expect(total.skipped.filter(\.needsAnyway).map(\.reason) == ["for other reasons"])
    }
}
