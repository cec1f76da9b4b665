import CarameloLanguages

/// Shows progress in a single line on a terminal. On other outputs it prints a line for every 25 %.
package struct ProgressBar {
    private let title: String
    private let total: Int
    private let output: Output
    private var shown = -1

    /// - Parameters:
    ///   - title: the text before the bar.
    ///   - total: the number of steps.
    package init(_ title: String, total: Int, output: Output) {
        self.title = title
        self.total = total
        self.output = output
    }

    /// Shows how many steps are done, and a note.
    package mutating func show(_ done: Int, note: String = "") {
        // Redraw only when the bar has visibly changed.
        let steps = output.isTerminal ? 200 : 4
        let step = total == 0 ? steps : done * steps / total
        guard step != shown else { return }
        shown = step
        let count = "\(NumberFormat.count(done))/\(NumberFormat.count(total))".padded(
            to: "\(total)".count * 2 + 3, onLeft: true)
        if output.isTerminal {
            let bar = output.bar(total == 0 ? 0 : Double(done) / Double(total))
            output.write("\r\(title) \(bar) \(count) \(note)\u{1b}[K")
        } else {
            output.line("\(title) \(count) \(note)")
        }
    }

    /// Ends the line.
    package func finish() {
        if output.isTerminal { output.line() }
    }
}
