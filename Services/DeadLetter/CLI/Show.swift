import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// `dead-letter show`
struct Show: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Shows a letter: why it failed, its headers, its body and its history.")

    @Argument(help: "The letter's id.")
    var id: String
    @Flag(help: "Print the reply unchanged, as a JSON object.")
    var json = false
    @OptionGroup var service: ServiceOptions

    func run() async throws {
        try await service.connected { api in
            let detail = try await api.wholeLetter(id)
            if json { Output.standard.line(JSON.encode(detail)) } else { detail.write(to: .standard) }
            return .success
        }
    }
}

extension LetterDetail {
    fileprivate func write(to output: Output) {
        writeFacts(to: output)
        output.line("\n" + output.styled("Body", .bold) + ", \(NumberFormat.count(letter.size)) bytes")
        ReadableBody(letter.bytes ?? [], problems: problems).write(to: output)
        if let packaging, letter.status == .open {
            output.line("  The body \(packaging): dead-letter edit \(letter.id) --unpack")
        }
        if let original {
            output.line("\n" + output.styled("Original body", .bold))
            ReadableBody(Array(original.utf8), problems: []).write(to: output)
        }
        output.line("\n" + output.styled("Headers and properties", .bold))
        for (name, value) in senderHeaders {
            output.line("  \(output.styled(name.printable, .dim)) \(value.printable)")
        }
        guard !history.isEmpty else { return }
        output.line("\n" + output.styled("History", .bold))
        for event in history {
            var line = "  \(event.at.description.prefix(19).replacing("T", with: " "))  \(event.kind)"
            if let by = event.by { line += " by \(by.printable)" }
            if let reason = event.reason { line += ": \(reason.printable)" }
            if let action = event.action { line += output.styled("  (\(action.printable))", .dim) }
            output.line(line + (event.undone == true ? " – undone" : ""))
        }
    }

    private func writeFacts(to output: Output) {
        var facts: [(String, String)] = [
            ("letter", letter.id), ("status", letter.status.rawValue), ("queue", letter.queue),
            ("service", letter.service ?? "-"), ("reason", letter.reason), ("error", letter.detail),
            ("first error", letter.firstError ?? "-"), ("attempts", "\(letter.attempts)"),
            ("first failed", letter.firstFailedAt.description), ("dead-lettered", letter.at.description),
            ("published to", letter.origin), ("login", letter.loginText), ("message id", letter.messageID ?? "-"),
            ("group", letter.group),
        ]
        if let booking { facts.append(("booking", "\(booking)  (bookings status \(booking))")) }
        for (name, value) in facts {
            let style: Style? = name == "letter" ? .bold : name == "error" || name == "reason" ? .red : nil
            output.line(output.styled(name.padded(to: 13), .dim) + output.styled(value.printable, style))
        }
    }

    /// The headers and properties that the sender gave the message, sorted by name.
    var senderHeaders: [(String, String)] {
        headers.filter { !$0.key.hasPrefix("caramelo-") || $0.key == Letter.copiesHeader }.sorted { $0.key < $1.key }
            .map { ($0.key, $0.value) }
    }
}

extension LetterLine {
    /// The exchange and routing key with which the message was published, for display.
    var origin: String { "\(exchange.isEmpty ? "(default)" : exchange) as \(routingKey)" }
    /// The sender's verified broker login, or an explanation if the login is unknown.
    var loginText: String { login ?? "unknown (the message has no user_id)" }
}

extension ReadableBody {
    fileprivate func write(to output: Output) {
        for line in lines {
            let mark = line.problem.map { "   ✘ \($0)" } ?? ""
            output.line("  " + line.text.printable + output.styled(mark.printable, .red))
        }
        if isTruncated { output.line(output.styled("  … use export to see the rest", .dim)) }
        for problem in otherProblems {
            output.line(output.styled("  ✘ \(problem.field) \(problem.problem)".printable, .red))
        }
    }
}
