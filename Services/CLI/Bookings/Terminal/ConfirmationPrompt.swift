import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import Glibc

/// The `--yes` option, and the rule for warnings about a probable mistake: a user at a terminal must confirm, and a
/// script stops.
struct ConfirmationPrompt: ParsableArguments {
    @Flag(help: "Accept warnings, and don't ask for confirmation.")
    var yes = false

    /// Prints the warnings, and returns only if there are none, or if they are accepted.
    /// - Parameter always: whether to ask a user at a terminal even without a warning.
    /// - Throws: status 1 if the user declines, or if a script has a warning.
    func confirm(_ question: String, despite warnings: [String], always: Bool = false, _ broker: Broker)
        throws(ExitCode)
    {
        if yes || warnings.isEmpty {
            Self.warn(warnings)
            if always, asksRoutinely(broker) { try Self.ask(question) }
            return
        }
        try Self.requireConsent(question, despite: warnings, option: "--yes", broker)
    }

    /// Prints warnings, and asks the user to accept them. With `--json`, they are also printed as a refusal.
    static func requireConsent(
        _ question: String, despite warnings: [String], code: CommandReply.Code = "unaccepted_warning", option: String,
        _ broker: Broker
    ) throws(ExitCode) {
        warn(warnings)
        if broker.json {
            let detail = (warnings + [advice(option)]).joined(separator: " ")
            Output.standard.line(JSON.encode(CommandReply.failed(code, detail)))
        }
        try requireConsent(question, option: option, broker)
    }

    /// Whether a question is asked even without a warning. Such a question refers to what standard output has shown.
    func asksRoutinely(_ broker: Broker) -> Bool { !yes && broker.canAsk && Output.standard.isTerminal }

    /// Asks the user to accept the warnings that were printed. Where nobody can be asked, the command stops.
    /// - Parameter option: the option with which a script accepts the warnings.
    /// - Throws: status 1 unless the user agrees.
    static func requireConsent(_ question: String, option: String, _ broker: Broker) throws(ExitCode) {
        if broker.canAsk { return try ask(question) }
        Output.error.line(Output.error.styled("✘ ", .red) + advice(option))
        throw ExitCode(1)
    }

    private static func advice(_ option: String) -> String { "Nothing was sent. To continue anyway, add \(option)." }

    /// The warning that takes the place of the warnings which a failed lookup may have hidden.
    static func warning(aboutFailedLookupOf subject: String) -> String {
        "\(subject) could not be looked up, so the command has not been checked for mistakes."
    }

    static func warn(_ warnings: [String]) {
        for warning in warnings { Output.error.line(Output.error.styled("Warning: ", .yellow) + warning.printable) }
    }

    private static func ask(_ question: String) throws(ExitCode) {
        if askYesOrNo(question) { return }
        Output.error.line("Nothing was sent.")
        throw ExitCode(1)
    }

    /// Asks a question on the terminal, and returns whether the answer is yes. The default is no.
    static func askYesOrNo(_ question: String) -> Bool {
        Output.error.write(question.printable + " [y/N] ")
        guard let answer = readLine() else {
            Output.error.line()
            return false
        }
        return ["y", "yes", "s", "si"].contains(answer.folded)
    }
}

extension ConfirmationPrompt {
    /// Creates the prompt for a command that has no `--yes` of this type.
    static func accepting(_ isAccepted: Bool) throws -> Self { try parse(isAccepted ? ["--yes"] : []) }
}

extension Broker {
    /// Whether a user can see a question and answer it. `--json` implies a script, even on a terminal.
    var canAsk: Bool {
        guard !json, Output.error.isTerminal, isatty(STDIN_FILENO) == 1 else { return false }
        // A background job is suspended if it reads from the terminal.
        let foreground = tcgetpgrp(STDIN_FILENO)
        return foreground == -1 || foreground == getpgrp()
    }
}
