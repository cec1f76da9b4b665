import CarameloContract
import CarameloLanguages

/// Prints dead letters as a table. The table is printed page by page, so its columns have fixed widths.
package struct LetterRows {
    private var reasons: [String: Int] = [:]
    private var count = 0

    package init() {}

    /// Prints a page of dead letters, and the headings before the first row.
    package mutating func write(_ letters: [LetterLine], to output: Output = .standard) {
        var text = ""
        if count == 0, !letters.isEmpty {
            text =
                output.styled(
                    "ID                AT (UTC)             STATUS     TRIES  QUEUE                     REASON                LOGIN             DETAIL",
                    .dim) + "\n"
        }
        for letter in letters {
            count += 1
            reasons[letter.reason, default: 0] += 1
            let time = letter.at.description.prefix(19).replacing("T", with: " ")
            text += output.styled(letter.id, .bold) + "  \(time)  "
            text += letter.status.rawValue.padded(to: 9) + " " + "\(letter.attempts)".padded(to: 6, onLeft: true) + "  "
            text += letter.queue.cell(24) + "  " + output.styled(letter.reason.cell(20), .red) + "  "
            text += (letter.login ?? "-").cell(16) + "  " + letter.detail.printable.cut(to: 70) + "\n"
        }
        output.write(text)
    }

    /// Prints the summary line.
    /// - Parameters:
    ///   - isAll: whether all dead letters were printed.
    ///   - total: the number of all dead letters, if it is known.
    package func finish(isAll: Bool = true, total: Int? = nil, on output: Output = .standard) {
        guard count > 0 else { return output.line("No dead letters.") }
        guard isAll else {
            let all = total.map { "of \(NumberFormat.count($0)) dead letters" } ?? "dead letters, and there are more"
            return output.line("The latest \(NumberFormat.count(count)) \(all); --limit 0 shows all.")
        }
        let sorted = reasons.sorted { ($1.value, $0.key) < ($0.value, $1.key) }
        let counted = sorted.map { "\(NumberFormat.count($0.value)) \($0.key.printable)" }
        output.line(
            "\(NumberFormat.count(count)) dead letter\(count == 1 ? "" : "s"): \(counted.joined(separator: ", "))")
    }
}

extension String {
    /// The printable text, truncated or padded to `width` columns.
    fileprivate func cell(_ width: Int) -> String { printable.cut(to: width).padded(to: width) }
}
