import Testing

@testable import CarameloDeadLetter

@Suite("Searching bytes")
struct ByteSearchTests {
    @Test("The search agrees with the standard library at every position of a slice")
    func positions() {
        let bytes = Array("xaabab\0@ax".utf8)
        for end in 1...bytes.count {
            let slice = bytes[1..<end]
            for part in ["a", "ab", "aab", "bb", "x", "\0@", "@ax", "aabab\0@axx"].map({ Array($0.utf8) }) {
                #expect(slice.contains(part) == (slice.firstRange(of: part) != nil), "\(part) in \(slice)")
            }
        }
    }
}
