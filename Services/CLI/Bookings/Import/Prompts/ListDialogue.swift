import ArgumentParser
import CarameloCommandLine
import CarameloLanguages

/// Asks the user about a list on the terminal, and records each answer as the equivalent command-line options.
struct ListDialogue {
    private let output = Output.error
    /// The options that are equivalent to the answers so far.
    private(set) var settings: [Setting] = []

    /// Repeats a question until the answer is valid, and applies the answer to `rules`.
    /// - Throws: status 1 if the user gives no answer.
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

    /// Asks for confirmation. The user can instead enter a column's number to change its role.
    /// - Returns: true if the user has confirmed; false if the user has changed a column.
    /// - Throws: status 1 if the user declines.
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

    /// Prints the options that reproduce the user's answers, if there were any answers.
    func showOptions() {
        guard !settings.isEmpty else { return }
        output.line("These options give the same answers next time:")
        output.line("  " + output.styled(settings.map(\.shellArguments).joined(separator: " "), .cyan))
    }

    /// Prompts for a line. Returns nil for an empty line, and at the end of the input.
    private func read(_ prompt: String) -> String? {
        output.write(prompt + " ")
        guard let line = readLine() else {
            output.line()
            return nil
        }
        return line.cleaned.isEmpty ? nil : line.cleaned
    }
}
