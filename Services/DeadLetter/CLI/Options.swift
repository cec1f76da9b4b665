import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloRuntime
import Glibc

/// The connection and timeout options of every command that calls the service.
struct ServiceOptions: ParsableArguments {
    @OptionGroup var broker: BrokerOptions

    @Option(help: ArgumentHelp("How long to wait for a service that is starting, in seconds.", valueName: "seconds"))
    var wait = 3.0

    func validate() throws {
        guard wait >= 0, wait <= 86_400 else { throw ValidationError("--wait must be from 0 to 86400 seconds.") }
    }

    /// Connects to the broker, runs `work`, and exits with the status that `work` returns. Errors are printed.
    func connected(_ work: (RemoteLetterAPI) async throws -> ExitCode) async throws {
        let hint = "dead-letter is running but does not reply; check its /readyz."
        try await broker.connected(as: "dead-letter", hint: hint) { client throws(ClientError) in
            let queue = QueueName.deadLetterOperations
            guard try await client.isConsumed(queue, within: .seconds(wait)) else {
                Output.error.line("dead-letter: the queue \(queue) has no consumer: the service is not running.")
                Output.error.line(
                    "Start the service, or check its /readyz. If it is still starting, use --wait 60.")
                return ExitCode(2)
            }
            do {
                return try await work(RemoteLetterAPI(client: client, timeout: broker.limit))
            } catch let error as ClientError {
                throw error
            } catch let refusal as CommandReply {
                let text =
                    refusal.code == .invalidRequest
                    ? "the request is invalid" : refusal.detail ?? "the request was refused"
                Output.error.line(Output.error.styled("✘ ", .red) + text.printable)
                for problem in refusal.problems ?? [] {
                    Output.error.line("  \(problem.field.printable) \(problem.problem.printable)")
                }
            } catch {
                Output.error.line("✘ \("\(error)".printable)")
            }
            return ExitCode(1)
        }
    }
}

/// The options that select the letters for a command.
struct LetterOptions: ParsableArguments {
    @Argument(help: ArgumentHelp("Only these letters.", valueName: "id"))
    var ids: [String] = []
    @Option(help: "Only letters that came from this queue.")
    var queue: String?
    @Option(help: "Only letters that failed for this reason.")
    var reason: String?
    @Option(help: "Only letters that this service dead-lettered.")
    var service: String?
    @Option(help: "Only letters of this group; summary shows the groups.")
    var group: String?
    @Option(
        help:
            "Only letters dead-lettered at this time or later: 2026-11-21T10:00:00Z, 2026-11-21, or 2h for two hours ago."
    )
    var since: Timestamp?
    @Option(help: "Only letters dead-lettered before this time.")
    var until: Timestamp?
    @Option(help: "Only letters with this text in their body, error or message id.")
    var contains: String?
    @Option(help: "open, replaying, replayed, discarded, unresolved (open and replaying) or all.")
    var status: LetterSelection.Status?

    var selection: LetterSelection {
        var selection = LetterSelection()
        selection.ids = ids.isEmpty ? nil : ids
        selection.queue = queue
        selection.reason = reason
        selection.service = service
        selection.group = group
        selection.since = since
        selection.until = until
        selection.contains = contains
        selection.status = status
        return selection
    }

    /// Throws if the options give neither ids nor a filter, so that a command never changes all letters by accident.
    func requireSome() throws {
        guard selection.isNarrow else {
            throw ValidationError("Select letters by id or filter; --status open selects all open letters.")
        }
    }
}

extension LetterSelection.Status: ExpressibleByArgument {}

extension Timestamp: ExpressibleByArgument {
    /// Parses an RFC 3339 time, a date (midnight in UTC), or an age such as `3d`, `2h`, `5m` or `30s`.
    public init?(argument: String) {
        let units: [Character: Int] = ["d": 86_400, "h": 3_600, "m": 60, "s": 1]
        if let time = Timestamp(argument) ?? Timestamp(argument + "T00:00:00Z") {
            self = time
        } else if let unit = argument.last.flatMap({ units[$0] }), let count = Int(argument.dropLast()),
            0..<1_000_000 ~= count
        {
            self = .now.advanced(bySeconds: -count * unit)
        } else {
            return nil
        }
    }
}

/// The options for the author and the reason of an action, which are recorded in the history.
struct AuthorOptions: ParsableArguments {
    @Option(
        name: .customLong("as"),
        help: ArgumentHelp(
            "Your name in the history; by default $USER. It is marked as unverified unless it is the broker's login.",
            valueName: "name"))
    var name: String?
    @Option(name: [.customLong("why"), .customShort("m")], help: "The reason, which is stored in the history.")
    var why: String?

    /// Returns a request that carries the author's name and the reason.
    func request(_ selection: LetterSelection = LetterSelection()) -> LetterQuestion {
        var request = LetterQuestion(selection)
        let user = getenv("USER").map { String(cString: $0) } ?? ""
        request.by = name ?? (user.isEmpty ? getpwuid(getuid()).map { String(cString: $0.pointee.pw_name) } : user)
        request.why = why
        return request
    }
}

/// Asks the user for confirmation. Returns true without asking if standard input is not a terminal.
func isConfirmed(_ prompt: String, unless skipsPrompt: Bool) -> Bool {
    guard !skipsPrompt, isatty(STDIN_FILENO) == 1 else { return true }
    Output.error.write(prompt + " [y/N] ")
    return (readLine() ?? "").lowercased().hasPrefix("y")
}

/// Prints the result of an action, and the command that undoes the action.
func report(_ letters: Int, _ done: String, action: String?) {
    let output = Output.standard
    output.line(output.styled("✔ ", .green) + "\(count(letters)) \(done)")
    if let action { output.line("  to undo: dead-letter undo \(action)") }
}

/// Prints the skipped letters, with the reasons.
/// - Parameter anyway: whether `--anyway` was given, which saves invalid bodies.
func writeSkipped(_ letters: [BulkEditResult.Skipped], anyway: Bool) {
    for skipped in letters {
        let text = "✘ \(count(skipped.letters)) skipped, such as \(skipped.example): \(skipped.reason)"
        Output.error.line(Output.error.styled(text.printable, .red))
    }
    if !anyway, letters.contains(where: \.needsAnyway) {
        Output.error.line("Invalid bodies are not saved; use --anyway to save them.")
    }
}
