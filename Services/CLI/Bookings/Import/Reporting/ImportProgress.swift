import CarameloCommandLine
import CarameloLanguages

/// Shows the progress of an import. A terminal gets one line that is updated in place, and a log gets an occasional new
/// line.
struct ImportProgress {
    private let output = Output.error
    private var lastStep = -1

    /// Whether the progress goes to a terminal.
    var isLive: Bool { output.isTerminal }

    /// - Parameter fractionRead: the fraction of the file that has been read; nil if the file's size is unknown.
    mutating func show(_ tally: ImportTally, fractionRead: Double?, isWaiting: Bool) {
        let handled = isWaiting ? tally.handled : tally.handled + tally.sent
        // Reading runs ahead of the outcomes, so the fraction is scaled by the proportion of rows that are finished.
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
