import CarameloCommandLine
import CarameloLanguages

/// Shows how far an import is: in one line on a terminal, else in a new line now and then.
struct ImportProgress {
    private let output = Output.error
    private var lastStep = -1

    /// Whether a person looks at it.
    var isLive: Bool { output.isTerminal }

    /// - Parameter read: how much of the file was read, from 0 to 1; nil where its size is not known.
    mutating func show(_ tally: ImportTally, fractionRead: Double?, isWaiting: Bool) {
        let handled = isWaiting ? tally.handled : tally.handled + tally.sent
        // Rows are only done when they have an outcome.
        let fractionDone = fractionRead.map {
            $0 * (tally.rows == 0 ? 1 : min(1, Double(handled) / Double(tally.rows)))
        }
        var counts = [
            tally.valid > 0 ? "\(NumberFormat.count(tally.valid)) valid" : "\(NumberFormat.count(tally.sent)) sent"
        ]
        if tally.recorded > 0 { counts.append("\(NumberFormat.count(tally.recorded)) recorded") }
        if tally.confirmed > 0 { counts.append("\(NumberFormat.count(tally.confirmed)) confirmed") }
        let refused = tally.rejections + tally.cancelled + tally.reused
        if refused > 0 { counts.append("\(NumberFormat.count(refused)) refused") }
        if tally.problems > 0 { counts.append("\(NumberFormat.count(tally.problems)) not sent") }
        if output.isTerminal {
            let bar = fractionDone.map { "\(output.bar($0)) \("\(Int($0 * 100)) %".padded(to: 5, onLeft: true))  " }
            output.write("\r\(bar ?? "")\(counts.joined(separator: ", "))\u{1b}[K")
        } else {
            let step = fractionDone.map { Int($0 * 4) } ?? handled / 100_000
            guard step > max(lastStep, 0) else { return }
            lastStep = step
            output.line("\(fractionDone.map { "\(Int($0 * 100)) %, " } ?? "")\(counts.joined(separator: ", "))")
        }
    }

    func finish() {
        if output.isTerminal { output.write("\r\u{1b}[K") }
    }
}
