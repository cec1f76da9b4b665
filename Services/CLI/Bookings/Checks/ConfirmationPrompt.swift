import ArgumentParser
import CarameloCommandLine
import CarameloLanguages
import Glibc

/// The option of commands that warn of a likely slip. A person is asked; a script gets the warning and goes on.
struct ConfirmationPrompt: ParsableArguments {
    @Flag(help: "Don't ask for confirmation on a terminal.")
    var yes = false

    /// Prints the warnings, if there are any, and asks whether to go on.
    /// - Throws: status 1 unless the person agrees.
    func require(_ question: String, despite warnings: [String], _ broker: Broker) throws(ExitCode) {
        Self.warn(warnings)
        if !warnings.isEmpty, !yes { try Self.ask(question, if: broker.canAsk) }
    }

    /// Like ``require(_:despite:_:)``, but asks only if the output is not redirected.
    /// - Parameter always: whether to ask even without a warning.
    func confirm(_ question: String, despite warnings: [String], always: Bool = false, _ broker: Broker)
        throws(ExitCode)
    {
        Self.warn(warnings)
        if always || !warnings.isEmpty, !yes { try Self.ask(question, if: broker.isInteractive) }
    }

    static func warn(_ warnings: [String]) {
        for warning in warnings { Output.error.line(Output.error.styled("Warning: ", .yellow) + warning.printable) }
    }

    /// Asks whether to go on, if a person can answer.
    /// - Throws: status 1 unless the person agrees.
    static func ask(_ question: String, if canAsk: Bool) throws(ExitCode) {
        guard canAsk, !askYesOrNo(question) else { return }
        Output.error.line("Nothing was sent.")
        throw ExitCode(1)
    }

    /// Asks on the terminal. The default answer is no.
    static func askYesOrNo(_ question: String) -> Bool {
        Output.error.write(question.printable + " [y/N] ")
        guard let answer = readLine() else {
            Output.error.line()
            return false
        }
        return ["y", "yes", "s", "si"].contains(answer.folded)
    }
}

extension Broker {
    /// Like ``canAsk``, but redirected output also marks a script. The questions of 0.5 and earlier use ``canAsk``, so
    /// that they still protect `bookings import > log`. Any later question must not stop a script that did not expect it.
    var isInteractive: Bool { canAsk && Output.standard.isTerminal }

    /// Whether a person can see a question and answer it. `--json` marks a script, also on a terminal.
    var canAsk: Bool {
        guard !json, Output.error.isTerminal, isatty(STDIN_FILENO) == 1 else { return false }
        // Reading would stop a job that runs in the background.
        let foreground = tcgetpgrp(STDIN_FILENO)
        return foreground == -1 || foreground == getpgrp()
    }
}
