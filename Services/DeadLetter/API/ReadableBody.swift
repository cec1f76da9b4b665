import CarameloCommandLine
import CarameloContract
import CarameloWebPages

/// A message body formatted for display. JSON is indented, with each validation problem beside its field. Other text is
/// unchanged, and binary data becomes a hex dump.
struct ReadableBody {
    struct Line {
        let text: String
        /// What is wrong with the field that begins on this line.
        var problem: String?
    }

    private static let maxLines = 500
    private(set) var lines: [Line]
    /// Whether lines beyond ``maxLines`` were omitted.
    let isTruncated: Bool
    /// The problems that could not be attached to a line.
    let otherProblems: [Problem]

    init(_ body: [UInt8], problems: [Problem]) {
        var otherProblems = problems
        let all: [Line]
        if let json = JSON.readable(body) {
            all = json.split(separator: "\n").map { line in
                // Members of the outermost object are indented once.
                let field = otherProblems.first { line.hasPrefix("  \"\($0.field)\":") }
                otherProblems.removeAll { $0.field == field?.field }
                return Line(text: String(line), problem: field?.problem)
            }
        } else if let text = String(validating: body, as: UTF8.self) {
            all = text.split(separator: "\n", omittingEmptySubsequences: false).map { Line(text: String($0)) }
        } else {
            all = stride(from: 0, to: min(body.count, 16 * (Self.maxLines + 1)), by: 16).map { start in
                Line(text: Self.hexadecimal(body[start..<min(start + 16, body.count)]))
            }
        }
        isTruncated = all.count > Self.maxLines
        lines = Array(all.prefix(Self.maxLines))
        self.otherProblems = otherProblems
    }

    private static func hexadecimal(_ bytes: ArraySlice<UInt8>) -> String {
        let offset = Hex.text([16, 8, 0].map { UInt8(truncatingIfNeeded: bytes.startIndex >> $0) })
        let digits = bytes.map { Hex.text([$0]) }.joined(separator: " ")
        let text = bytes.map { (0x20...0x7e).contains($0) ? Character(UnicodeScalar($0)) : "." }
        return "\(offset)  \(digits.padded(to: 47))  \(String(text))"
    }
}
