import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import Glibc
import Synchronization

/// The command `dead-letter replay`, which starts, resumes, watches or lists replays.
struct Replay: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Replays letters: publishes them to the queues they came from.",
        discussion: """
            Messages keep their ids, so services deduplicate what already took effect. By default 1 letter is sent, \
            then 2, 5, 20, 100 and 500 at a time, and each batch waits until all earlier letters have taken effect. A \
            letter that fails again is a dead letter at once; the replay stops after more than --most-failures such \
            failures, or on Ctrl-C; --resume continues it.

            Examples:
              dead-letter replay 9abe5317cd6b4fa1
              dead-letter replay --group 5c1e0f7a9b3d2e44 --dry-run
              dead-letter replay --reason retries_exhausted --since 1d --rate 50
              dead-letter replay --resume 3f0c1c5e-…

            Exit status: 0 all took effect, 1 refused, stopped, or some failed again, 130 interrupted.
            """)

    @OptionGroup var letters: LetterOptions
    @Option(help: "canary sends growing batches; all sends as fast as --rate allows.")
    var pace: LetterQuestion.Pace = .canary
    @Option(help: ArgumentHelp("The rate limit, in letters per second.", valueName: "letters"))
    var rate: Int?
    @Option(help: ArgumentHelp("Stop when more letters than this have failed again.", valueName: "letters"))
    var mostFailures = 0
    @Flag(help: "Only show what would be sent to which queue.")
    var dryRun = false
    @Flag(help: "Don't wait for the replay to finish.")
    var noWait = false
    @Option(help: ArgumentHelp("Resume a stopped replay, or watch a running one.", valueName: "replay"))
    var resume: String?
    @Flag(name: .customLong("list"), help: "Show the latest replays.")
    var isListing = false
    @OptionGroup var author: AuthorOptions
    @Flag(name: [.long, .customShort("y")], help: "Don't ask for confirmation.")
    var yes = false
    @OptionGroup var service: ServiceOptions

    func validate() throws {
        if resume == nil, !isListing { try letters.requireSome() }
        if resume != nil, dryRun { throw ValidationError("--resume can't be combined with --dry-run.") }
        if resume != nil, isListing { throw ValidationError("Give either --resume or --list.") }
        let describesReplay = letters.selection.isNarrow || pace != .canary || rate != nil || mostFailures != 0
        if resume != nil || isListing, describesReplay {
            throw ValidationError("Letters, --pace, --rate and --most-failures apply only to a new replay.")
        }
        if let rate, !(1...100_000).contains(rate) { throw ValidationError("--rate must be from 1 to 100000.") }
        if mostFailures < 0 { throw ValidationError("--most-failures must not be negative.") }
    }

    func run() async throws {
        try await service.connected { api in
            if isListing { return try await list(api) }
            let replay = if let resume { try await continued(resume, api) } else { try await start(api) }
            guard let replay else { return dryRun ? .success : ExitCode(1) }
            if noWait {
                Output.standard.line("replay \(replay.replay): \(count(replay.letters))")
                return .success
            }
            do {
                return try await watch(replay, api)
            } catch {
                Output.error.line(
                    "The replay continues in the service; to watch it: dead-letter replay --resume \(replay.replay)")
                throw error
            }
        }
    }

    /// - Returns: nil for a dry run, or if the user declines.
    private func start(_ api: RemoteLetterAPI) async throws -> ReplayReport? {
        var request = author.request(letters.selection.untilNow)
        request.dryRun = true
        let plan = try await api.call(.replay, request, as: ReplayPlan.self)
        show(plan)
        guard !dryRun, plan.letters <= 1 || isConfirmed("Send them?", unless: yes) else { return nil }
        request.dryRun = nil
        request.pace = pace
        request.rate = rate
        request.mostFailures = mostFailures
        return try await api.call(.replay, request, as: ReplayReport.self)
    }

    private func continued(_ id: String, _ api: RemoteLetterAPI) async throws -> ReplayReport? {
        if let known = try await api.report(ofReplay: id), known.state == .finished { return known }
        return try await control(.resume, id, api)
    }

    private func control(_ operation: LetterOperation, _ id: String, _ api: RemoteLetterAPI) async throws
        -> ReplayReport
    {
        var request = author.request()
        request.replay = id
        return try await api.call(operation, request)
    }

    private func show(_ plan: ReplayPlan) {
        for share in plan.queues {
            Output.standard.line("\(NumberFormat.count(share.letters)) to \(share.queue.printable)")
        }
        for (share, reason) in plan.unsendable {
            Output.error.line(
                "\(NumberFormat.count(share.letters)) of \(share.queue.printable) can't be sent: \(reason)")
        }
        if plan.queues.isEmpty { Output.standard.line("There is no open letter that can be sent.") }
    }

    /// Shows the replay's progress until it finishes, stops, or the user presses Ctrl-C.
    private func watch(_ first: ReplayReport, _ api: RemoteLetterAPI) async throws -> ExitCode {
        var report = first
        var bar = ProgressBar("replay", total: first.letters, output: .error)
        Interruption.watch()
        while report.state == .running {
            bar.show(report.position, note: results(report))
            if Interruption.wasRequested {
                bar.finish()
                _ = try await control(.pause, first.replay, api)
                Output.error.line("Stopped. To resume: dead-letter replay --resume \(report.replay)")
                return ExitCode(130)
            }
            try? await Task.sleep(for: .milliseconds(250))
            guard let now = try await api.report(ofReplay: first.replay) else { return ExitCode(1) }
            report = now
        }
        bar.show(report.position, note: results(report))
        bar.finish()
        return printResult(report)
    }

    private func results(_ report: ReplayReport) -> String {
        let outstanding = report.sent - report.succeeded - report.failed
        return "\(NumberFormat.count(report.succeeded)) took effect, \(NumberFormat.count(report.failed)) failed again"
            + (outstanding > 0 ? ", waiting for \(NumberFormat.count(outstanding))" : "")
    }

    private func printResult(_ report: ReplayReport) -> ExitCode {
        let output = Output.standard
        let isSuccess = report.state == .finished && report.failed == 0
        let rest = report.letters - report.position
        output.line(
            output.styled(isSuccess ? "✔ " : "✘ ", isSuccess ? .green : .red)
                + "\(NumberFormat.count(report.sent)) sent, \(results(report))"
                + (rest > 0 ? ", \(NumberFormat.count(rest)) not sent" : ""))
        if report.state == .stopped {
            output.line(
                "  \((report.note ?? "stopped").printable); to resume: dead-letter replay --resume \(report.replay)")
        }
        return isSuccess ? .success : ExitCode(1)
    }

    private func list(_ api: RemoteLetterAPI) async throws -> ExitCode {
        let replays = try await api.call(.replays, LetterQuestion(), as: ReplayList.self).replays
        guard !replays.isEmpty else {
            Output.standard.line("No replays.")
            return .success
        }
        var table = Table([
            .text("REPLAY"), .text("AT (UTC)"), .text("BY"), .text("STATE"), .number("LETTERS"), .number("SENT"),
            .number("TOOK EFFECT"), .number("FAILED AGAIN"), .text(""),
        ])
        for replay in replays {
            table.add([
                .init(replay.replay, .bold), .init(replay.at.short), .init(replay.by ?? "-"),
                .init(replay.state.rawValue, replay.state == .stopped ? .yellow : .green),
                .init(NumberFormat.count(replay.letters)), .init(NumberFormat.count(replay.sent)),
                .init(NumberFormat.count(replay.succeeded)), .init(NumberFormat.count(replay.failed), .red),
                .init((replay.note ?? "").cut(to: 40)),
            ])
        }
        table.write(to: .standard)
        return .success
    }
}

extension LetterQuestion.Pace: ExpressibleByArgument {}

/// Records Ctrl-C and SIGTERM, so that the command can pause the replay before it exits.
private enum Interruption {
    private static let flag = Atomic(false)
    static var wasRequested: Bool { flag.load(ordering: .relaxed) }

    /// Installs signal handlers that only set the flag.
    static func watch() {
        // Initialize the lazy flag first, because that is not safe in a signal handler.
        _ = wasRequested
        for number in [SIGINT, SIGTERM] { signal(number) { _ in Interruption.flag.store(true, ordering: .relaxed) } }
    }
}
