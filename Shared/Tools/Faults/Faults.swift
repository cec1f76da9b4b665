import ArgumentParser
import CarameloCommandLine
import CarameloHarness
import CarameloVerifier

/// The program behind `./dev chaos`, which runs the verifier against its own servers and services, and injects faults.
@main
struct Faults: LongRun {
    static let name = "./dev chaos"
    static let configuration = CommandConfiguration(
        commandName: name,
        abstract: "Injects faults under load, and reports commands that were lost, duplicated or reordered.",
        discussion: """
            It runs its own servers and services, and injects the faults below. The same seed sends the same commands and \
            schedules the same faults, but the order of events differs. With --amqp-url, ./dev chaos instead runs \
            caramelo-chaos against an installation.

            Faults:
            \(Fault.allCases.map { "  \($0.rawValue): \($0.description)" }.joined(separator: "\n"))

            \(RunOptions.exitStatuses)
            """)

    @OptionGroup var options: RunOptions
    @Option(
        help: ArgumentHelp("The faults to inject, separated by commas, or none (default: all).", valueName: "list"),
        transform: Self.faults)
    var faults: Set<Fault>?
    @Option(help: "The number of replicas of each service.")
    var replicas = 2
    @Flag(help: "Run three RabbitMQ nodes; broker faults then affect one node at a time. Needs root.")
    var cluster = false
    @Flag(
        help:
            "For long runs: inject a non-fatal fault every few minutes, and report memory, sockets, files and queues."
    )
    var soak = false
    @OptionGroup var rollout: Rollout
    @Flag(help: "After a finding, rerun with fewer kinds of faults to find the smallest set that reproduces it.")
    var reduce = false
    @Flag(help: "Print the schedule of faults, and run nothing.")
    var dryRun = false
    @Flag(help: "Run booking-intake with REQUIRE_FLIGHT=1.")
    var requireFlight = false
    @Option(
        help: ArgumentHelp("Run another executable as a service.", valueName: "service=path", visibility: .hidden))
    var replace: [Replacement] = []
    @Flag(help: ArgumentHelp("Check the run's own services with only the checks of --amqp-url.", visibility: .hidden))
    var fromOutside = false

    func validate() throws {
        guard 1...10 ~= replicas else { throw ValidationError("--replicas must be from 1 to 10.") }
        if rollout.isEnabled, faults?.isEmpty == false || reduce || soak {
            throw ValidationError("--rollout can't be combined with --faults, --reduce or --soak.")
        }
        if cluster, !Fault.ofCluster.isSuperset(of: faults ?? []) {
            throw ValidationError("--cluster supports only \(Fault.option(Fault.ofCluster)).")
        }
        if soak, cluster { throw ValidationError("--soak can't be combined with --cluster.") }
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
        let defaultFaults = cluster ? Fault.ofCluster : soak ? Fault.ofSoak : Fault.possible
        let chosen = rollout.isEnabled ? [] : faults ?? defaultFaults
        var setup = options.makeSetup()
        setup.replicas = replicas
        setup.rollout = rollout.setup
        setup.cluster = cluster
        setup.soak = soak
        setup.requiresFlight = requireFlight
        let seed = setup.seed
        if dryRun {
            Output.standard.line("--seed \(seed)")
            let schedule = Schedule(
                faults: chosen, seed: seed, seconds: Double(setup.seconds), replicas: replicas, hasCluster: cluster,
                areRare: soak)
            return schedule.lines.forEach(Output.standard.line)
        }
        let log = ProgressLog()
        log.line("Seed \(seed): --seed \(seed) sends the same commands and schedules the same faults again")
        var verdict = try await run(setup, chosen, log)
        if reduce, !verdict.isValid {
            let kinds = Set(verdict.findings.map(\.kind))
            let needed = try await Fault.reduce(chosen) { fewer in
                log.line("Trying \(Fault.option(fewer))")
                let again = try await run(setup, fewer, log)
                guard again.findings.contains(where: { kinds.contains($0.kind) }) else { return false }
                verdict = again
                return true
            }
            log.line("The finding needs only: --seed \(seed) \(Fault.option(needed))")
        }
        try options.conclude(verdict)
    }

    private func run(_ setup: Verdict.Setup, _ faults: Set<Fault>, _ log: ProgressLog) async throws -> Verdict {
        var setup = setup
        setup.faults = Fault.names(faults)
        let run = PrivateRun(
            setup: setup, faults: faults, rollout: rollout,
            binaries: replace.reduce(into: rollout.binaries) { $0[$1.service] = $1.path }, log: log,
            timeout: .seconds(options.timeoutSeconds), isFromOutside: fromOutside)
        var verdict = try await finish(log) { try await run.run() }
        verdict.checkTimes(maxP99: options.maxP99)
        return verdict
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
