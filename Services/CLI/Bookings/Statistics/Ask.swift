import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// The subcommand `bookings ask`.
struct Ask: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "ask",
        abstract: "Ask in your own words, in Spanish or English.",
        discussion: """
            Every number in the answer comes from the system. The line before the answer, on standard error, is the \
            question as it was understood. A refusal suggests questions that can be answered.

            Without an argument, the command reads one question per line, and understands follow-ups such as "and \
            without a pet?" Enter a number to choose a suggestion. The assistant service must be running.

            Examples:
              bookings ask "¿Cuánto cuesta ir a San Andrés con mi mascota?"
              bookings ask "How many bookings were there last week?"

            Exit status: 0 answered, 1 not understood, 2 timeout.
            """)

    @Argument(help: "The question.")
    var question: String?
    @Option(help: "Answer in es or en; by default in the language of the question.")
    var language: String?
    @OptionGroup var broker: Broker

    func run() async throws {
        // Refuse `--publisher` before the user types the first question.
        try broker.checkScope(of: AskQuery.routingKey)
        if let question {
            guard try await ask(question, after: []) == nil else { throw ExitCode(1) }
            return
        }
        var before: [String] = []
        var suggestions: [String] = []
        if Output.standard.isTerminal { Output.standard.line("Type a question, or press Ctrl-D to quit.") }
        while let line = readLine() {
            if line.allSatisfy(\.isWhitespace) { continue }
            var question = line
            if !suggestions.isEmpty, let number = Int(line.filter { !$0.isWhitespace && $0 != "." }) {
                guard 1...suggestions.count ~= number else {
                    Output.error.line("Choose a number from 1 to \(suggestions.count), or ask something else.")
                    continue
                }
                // A suggestion is a complete question, so the earlier questions are dropped as context.
                question = suggestions[number - 1]
                before = []
            }
            let refusal = try await ask(question, after: before)
            suggestions = refusal?.suggestions ?? []
            // An invalid question is not kept as context, because it would make the following queries invalid too.
            if refusal?.code != .invalidRequest { before = (before + [question]).suffix(AskQuery.mostBefore) }
        }
    }

    /// Prints the answer and the question as it was understood, or else the refusal and its suggestions.
    /// - Returns: the refusal; nil if the question was answered.
    private func ask(_ text: String, after before: [String]) async throws -> CommandReply? {
        let query = AskQuery(question: text, language: language, before: before)
        let reply = try await broker.withClient { client throws(ClientError) in
            try await broker.sendAndPrint(query, by: client)
        }
        switch reply {
        case .answered(let answer):
            if broker.json { return nil }
            if let understood = answer.understood { Output.error.line("» " + understood.printable) }
            Output.standard.line(answer.answer.printable)
            return nil
        case .failed(let refusal):
            for (index, suggestion) in (refusal.suggestions ?? []).enumerated() where !broker.json {
                Output.error.line((question == nil ? "  \(index + 1). " : "  - ") + suggestion.printable)
            }
            return refusal
        }
    }
}
