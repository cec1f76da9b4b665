import Testing

@testable import CarameloDeadLetter

@Suite("The result of a bulk edit")
struct BulkEditResultTests {
    @Test("remembers invalid bodies among the reasons that are counted together")
    func manyReasons() {
        var chunk = BulkEditResult(action: "e")
        for number in 1...25 { chunk.recordSkipped("reason \(number)", example: "a", isInvalid: number == 24) }
        var total = BulkEditResult(action: "e")
        total.add(chunk)
        #expect(total.skipped.filter(\.needsAnyway).map(\.reason) == ["for other reasons"])
    }
}
