import ArgumentParser
import CarameloCommandLine
import CarameloLanguages

/// Asks a person about a list, and remembers the answers as options.
struct ListDialogue {
    private let output = Output.error
    /// The options that the answers so far amount to.
    private(set) var settings: [Setting] = []

    /// Asks until there is an answer, and applies it.
    /// - Throws: status 1 if the person gives none.
    mutating func ask(_ question: Question, _ rules: inout ListRules) throws(ImportFailure) {
        output.line()
        output.line(
            output.styled("? ", .yellow) + (question.text.prefix(1).uppercased() + question.text.dropFirst()).printable)
        for (index, choice) in question.choices.enumerated() {
            output.line("  \(index + 1)  \(choice.label.printable)")
        }
        while true {
            guard let answer = read("Type a number, or press Enter to stop:") else { throw .declined }
            guard let number = Int(answer), (1...question.choices.count).contains(number) else { continue }
            let choice = question.choices[number - 1]
            guard let text = choice.placeholder == nil ? "" : read("Type the value:") else { continue }
            do {
                var changed = rules
                for setting in choice.settings(filledWith: text) { try changed.apply(setting) }
                rules = changed
                settings += choice.settings(filledWith: text)
                return
            } catch {
                output.line(error.message.printable)
            }
        }
    }

    /// Asks whether to go on, or lets the person change a column.
    /// - Returns: false after a change.
    /// - Throws: status 1 unless the person agrees.
    mutating func confirm(_ text: String, _ layouts: [Layout], _ rules: inout ListRules) throws(ImportFailure) -> Bool {
        while true {
            guard let answer = read("\(text) [y/N, or a column's number to change it]") else { throw .declined }
            if ["y", "yes", "s", "si"].contains(answer.folded) { return true }
            guard let number = Int(answer) else { throw .declined }
            guard let layout = layouts.first(where: { number > 0 && number <= $0.columns.count }) else { continue }
            let column = layout.columns[number - 1]
            let roles = (rules.fields.map { ColumnRole.field($0) } + ColumnRole.filters).filter(rules.supports)
            try ask(Question("What is \(column.heading.shown)?", layout.choices(for: column, roles)), &rules)
            return false
        }
    }

    /// Prints the options that give the same answers, if there were any.
    func showOptions() {
        guard !settings.isEmpty else { return }
        output.line("These options give the same answers next time:")
        output.line("  " + output.styled(settings.map(\.shellArguments).joined(separator: " "), .cyan))
    }

    /// The next line that the person types; nil for an empty one, and at the end of the input.
    private func read(_ prompt: String) -> String? {
        output.write(prompt + " ")
        guard let line = readLine() else {
            output.line()
            return nil
        }
        return line.cleaned.isEmpty ? nil : line.cleaned
    }
}
