import ArgumentParser
import CarameloCommandLine
import CarameloLanguages
import Glibc

/// The `--yes` option, and the prompts of commands that warn about a probable mistake. A user at a terminal must
/// confirm; a script gets the warning and continues.
struct ConfirmationPrompt: ParsableArguments {
    @Flag(help: "Don't ask for confirmation on a terminal.")
    var yes = false

    /// Prints the warnings and, if there are any, asks for confirmation.
    /// - Throws: status 1 if the user declines.
    func require(_ question: String, despite warnings: [String], _ broker: Broker) throws(ExitCode) {
        Self.warn(warnings)
        if !warnings.isEmpty, !yes { try Self.ask(question, if: broker.canAsk) }
    }

    /// Like ``require(_:despite:_:)``, but does not ask if standard output is redirected.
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

    /// Asks for confirmation if `canAsk` is true.
    /// - Throws: status 1 if the user declines.
    static func ask(_ question: String, if canAsk: Bool) throws(ExitCode) {
        guard canAsk, !askYesOrNo(question) else { return }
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

extension Broker {
    /// Whether ``canAsk`` is true and standard output is also a terminal. New prompts must use this test, so that they
    /// don't block existing scripts. The prompts of release 0.5 and earlier use ``canAsk``, so that they still appear
    /// for `bookings import > log`.
    var isInteractive: Bool { canAsk && Output.standard.isTerminal }

    /// Whether a user can see a question and answer it. `--json` implies a script, even on a terminal.
    var canAsk: Bool {
        guard !json, Output.error.isTerminal, isatty(STDIN_FILENO) == 1 else { return false }
        // A background job is suspended if it reads from the terminal.
        let foreground = tcgetpgrp(STDIN_FILENO)
        return foreground == -1 || foreground == getpgrp()
    }
}
