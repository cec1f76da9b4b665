import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloHarness
import CarameloLanguages
import Foundation

/// The `caramelo-chaos` command, which injects faults under load and reports whether any command was lost, duplicated
/// or reordered.
@main
struct Chaos: LongRun {
    static let name = "caramelo-chaos"
    static let configuration = CommandConfiguration(
        commandName: name,
        abstract:
            "Injects faults under load, and reports commands that were lost, duplicated or reordered.",
        discussion: """
            With --amqp-url it sends the load to an installation, injects no faults, and cancels its bookings at the end. \
            Started by ./dev chaos in a source checkout, it runs its own servers and services, and injects the faults below. \
            The same seed sends the same commands and schedules the same faults, but the order of events differs.

            Faults:
            \(Fault.allCases.map { "  \($0.rawValue): \($0.description)" }.joined(separator: "\n"))

            Exit status: 0 no errors found, 1 errors found, 2 wrong usage, 3 the run itself failed.
            """)

    @Option(help: "Send commands and inject faults for this long; with --rollout at most this long.")
    var seconds = 120
    @Option(help: ArgumentHelp("Determines the commands and faults (default: random).", valueName: "number"))
    var seed: UInt64?
    @Option(
        help: ArgumentHelp("The faults to inject, separated by commas, or none (default: all).", valueName: "list"),
        transform: Self.faults)
    var faults: Set<Fault>?
    @Option(help: "The number of replicas of each service.")
    var replicas = 2
    @Option(help: "The number of commands per second.")
    var rate = 300
    @Flag(help: "Run three RabbitMQ nodes; broker faults then affect one node at a time. Needs root.")
    var cluster = false
    @Flag(
        help:
            "For long runs: inject a non-fatal fault every few minutes, and report memory, sockets, files and queues."
    )
    var soak = false
    @OptionGroup var rollout: Rollout
    @Option(
        help: ArgumentHelp(
            "Report an error if in any ten seconds less than 99 % of the outcomes arrive within this time.",
            valueName: "seconds"))
    var maxP99: Double?
    @Flag(help: "After a finding, rerun with fewer kinds of faults to find the smallest set that reproduces it.")
    var reduce = false
    @Flag(help: "Print report.json as the last line, without its timeline, and write no files.")
    var json = false
    @Flag(help: "Print the schedule of faults, and run nothing.")
    var dryRun = false
    @Option(help: ArgumentHelp("The folder for report.html and report.json.", valueName: "folder"))
    var report = ".local/chaos"
    @Option(
        help: ArgumentHelp("Also write the report's page to this file or pipe, even with --json.", valueName: "file"))
    var html: String?
    @Option(
        help: ArgumentHelp(
            "The broker of a running installation (- reads the URL from standard input). No faults are injected.",
            valueName: "url"))
    var amqpURL: String?
    @Flag(help: "With --amqp-url: confirm that the run may create bookings there.")
    var yes = false
    @Flag(inversion: .prefixedNo, help: "With --amqp-url: whether to hold seats and book at firm prices.")
    var checkouts = true
    @Flag(inversion: .prefixedNo, help: "With --amqp-url: whether to send trip commands and check the ledger.")
    var trips = true
    @Flag(help: "Run booking-intake with REQUIRE_FLIGHT=1. With --amqp-url, the setting is detected instead.")
    var requireFlight = false
    @Flag(help: "With --amqp-url: also accept the behaviour of 1.4, whose replicas or bindings are still in use.")
    var upgrading = false
    @Option(
        help: ArgumentHelp("Run another executable as a service.", valueName: "service=path", visibility: .hidden))
    var replace: [Replacement] = []
    @Option(
        name: .customLong("patience"),
        help: ArgumentHelp("Wait this long for missing effects.", valueName: "seconds", visibility: .hidden))
    var timeoutSeconds = 120
    @Flag(help: ArgumentHelp("Check the run's own services with only the checks of --amqp-url.", visibility: .hidden))
    var fromOutside = false

    func validate() throws {
        guard 1...86_400 ~= seconds else { throw ValidationError("--seconds must be from 1 to 86400.") }
        guard 1...10 ~= replicas else { throw ValidationError("--replicas must be from 1 to 10.") }
        guard 1...10_000 ~= rate else { throw ValidationError("--rate must be from 1 to 10000.") }
        let isInstallation = amqpURL != nil
        let hasChosenFaults = faults?.isEmpty == false
        if rollout.isEnabled, hasChosenFaults || isInstallation {
            throw ValidationError(
                "--rollout can't be combined with --faults or --amqp-url.")
        }
        if isInstallation, hasChosenFaults {
            throw ValidationError("--amqp-url injects no faults, and can't be combined with --faults.")
        }
        if reduce, isInstallation || rollout.isEnabled {
            throw ValidationError("--reduce can't be combined with --amqp-url or --rollout.")
        }
        if cluster, isInstallation || !Fault.ofCluster.isSuperset(of: faults ?? []) {
            throw ValidationError(
                "--cluster starts its own servers, and supports only \(Fault.option(Fault.ofCluster)).")
        }
        if soak, isInstallation || rollout.isEnabled || cluster {
            throw ValidationError("--soak can't be combined with --amqp-url, --rollout or --cluster.")
        }
        if yes, !isInstallation { throw ValidationError("--yes requires --amqp-url.") }
        if upgrading, !isInstallation { throw ValidationError("--upgrading requires --amqp-url.") }
        if !checkouts, !isInstallation {
            throw ValidationError("--no-checkouts requires --amqp-url. Other runs include checkouts.")
        }
        if !trips, !isInstallation, rollout.from == nil {
            throw ValidationError("--no-trips requires --amqp-url or --from.")
        }
        if requireFlight, isInstallation {
            throw ValidationError("--amqp-url detects REQUIRE_FLIGHT: omit --require-flight.")
        }
    }

    private static func faults(_ list: String) throws -> Set<Fault> {
        if list == "none" { return [] }
        return try Set(
            list.split(separator: ",").map { name in
                if let fault = Fault(rawValue: String(name)) { return fault }
                let all = Fault.allCases.map(\.rawValue).joined(separator: ", ")
                throw ValidationError("there is no fault \(name); valid faults: \(all), none")
            })
    }

    func run() async throws {
        let amqpURL = amqpURL.map(BrokerAddresses.url(ofOption:))
        let seed = seed ?? .random(in: 0..<1_000_000)
        let defaultFaults = cluster ? Fault.ofCluster : soak ? Fault.ofSoak : Fault.possible
        let injectsFaults = amqpURL == nil && !rollout.isEnabled
        let chosen = injectsFaults ? (faults ?? defaultFaults) : []
        if dryRun {
            Output.standard.line("--seed \(seed)")
            let schedule = Schedule(
                faults: chosen, seed: seed, seconds: Double(seconds), replicas: replicas, hasCluster: cluster,
                areRare: soak)
            return schedule.lines.forEach(Output.standard.line)
        }
        let setup = Verdict.Setup(
            seed: seed, seconds: seconds, replicas: replicas, rate: rate, faults: Fault.names(chosen),
            deployment: amqpURL.map(withoutCredentials), rollout: rollout.setup, cluster: cluster, soak: soak,
            checkouts: checkouts, trips: trips, requiresFlight: requireFlight, upgrading: upgrading ? true : nil)
        if let deployment = setup.deployment, !yes {
            Output.error.line(
                """
                This sends \(NumberFormat.count(seconds * rate)) commands in \(seconds) s to \(deployment). They create destinations \
                and flights, make bookings, and cancel them all at the end. Reports don't count them, but they stay in the \
                database, and every consumer receives the events of each booking. Add --yes to start.
                """)
            throw ExitCode(2)
        }
        let log = ProgressLog()
        log.line("Seed \(seed): --seed \(seed) sends the same commands and schedules the same faults again")
        var verdict = try await run(setup, chosen, amqpURL, log)
        if reduce, !verdict.isValid {
            let kinds = Set(verdict.findings.map(\.kind))
            let needed = try await Fault.reduce(chosen) { fewer in
                var setup = setup
                setup.faults = Fault.names(fewer)
                log.line("Trying \(Fault.option(fewer))")
                let again = try await run(setup, fewer, nil, log)
                guard again.findings.contains(where: { kinds.contains($0.kind) }) else { return false }
                verdict = again
                return true
            }
            log.line("The finding needs only: --seed \(seed) \(Fault.option(needed))")
        }
        try writeReport(verdict)
        guard verdict.isValid else { throw ExitCode(1) }
    }

    private func run(
        _ setup: Verdict.Setup, _ faults: Set<Fault>, _ amqpURL: String?, _ log: ProgressLog
    ) async throws -> Verdict {
        let binaries = replace.reduce(into: rollout.binaries) { $0[$1.service] = $1.path }
        let timeout = Duration.seconds(timeoutSeconds)
        var verdict = try await finish(log) {
            if let amqpURL {
                return try await DeploymentRun(setup: setup, amqpURL: amqpURL, log: log, timeout: timeout).run()
            }
            return try await PrivateRun(
                setup: setup, faults: faults, rollout: rollout, binaries: binaries, log: log, timeout: timeout,
                isFromOutside: fromOutside
            ).run()
        }
        verdict.checkTimes(maxP99: maxP99)
        return verdict
    }

    private func writeReport(_ verdict: Verdict) throws {
        verdict.printTable()
        if let html {
            // Data.write would fail for a pipe, which cannot be synchronized.
            let file = open(html, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o666)
            guard file >= 0 else { throw TestFailure("cannot write \(html): \(String(cString: strerror(errno)))") }
            try FileHandle(fileDescriptor: file, closeOnDealloc: true).write(
                contentsOf: Data(Report.page(verdict).markup.utf8))
        }
        if json {
            var short = verdict
            short.timeline = Timeline()
            return Output.standard.line(String(decoding: try JSONEncoder().encode(short), as: UTF8.self))
        }
        let folder = URL(filePath: report)
        try Report.page(verdict).write("report", with: encoded(verdict), to: folder)
        for name in ["report.html", "report.json"] { Output.standard.line(folder.appending(path: name).path) }
    }
}

/// The value of `--replace`: an executable that runs instead of a service.
struct Replacement: ExpressibleByArgument {
    let service: String
    let path: String

    init?(argument: String) {
        let parts = argument.split(separator: "=", maxSplits: 1)
        guard parts.count == 2 else { return nil }
        service = String(parts[0])
        path = String(parts[1])
    }
}
