import ArgumentParser
import CarameloChecking
import CarameloSupport
import Foundation

/// Replaces the replicas of all services under load, one after the other, as an update does.
struct Rollout: ParsableArguments, Sendable {
    /// The signal that ends the replicas. The raw values are the names for `--rollout`.
    enum Way: String, CaseIterable, ExpressibleByArgument, Sendable {
        case sigterm, sigkill

        fileprivate var signal: Int32 { self == .sigterm ? SIGTERM : SIGKILL }
    }

    @Option(
        name: .customLong("rollout"),
        help: ArgumentHelp(
            "Replace every replica of every service instead of injecting faults: end one by sigterm or sigkill, wait until its "
                + "successor is ready, and go on with the next. The load goes on until all are replaced.",
            valueName: "signal"))
    var way: Way?
    @Option(help: "With --rollout: the number of rounds.")
    var rounds = 2
    @Option(
        help: ArgumentHelp(
            "With --rollout: the executables of another version. The first round updates from it, the second goes back to it, "
                + "and so on.", valueName: "folder"))
    var from: String?

    func validate() throws {
        guard 1...100 ~= rounds else { throw ValidationError("--rounds must be from 1 to 100.") }
        guard way != nil || from == nil else { throw ValidationError("--from belongs to --rollout.") }
        for path in binaries.values where !FileManager.default.isExecutableFile(atPath: path) {
            throw ValidationError("--from: there is no \(path).")
        }
    }

    /// The executables of the other version by service; empty without one.
    var binaries: [String: String] {
        guard let from else { return [:] }
        let folder = URL(filePath: from)
        return Dictionary(uniqueKeysWithValues: TestSystem.services.map { ($0, folder.appending(path: $0).path) })
    }

    /// The executable of a service after a number of rounds.
    func binary(of service: String, after rounds: Int) -> String {
        // Older releases can't read format 2 of the dead letters' store.
        let staysNew = service == "dead-letter" && rounds > 0
        let other = rounds.isMultiple(of: 2) && !staysNew ? binaries[service] : nil
        return other ?? "\(TestEnvironment.binaries)/\(service)"
    }

    /// The options for the report.
    var setup: Verdict.Setup.Rollout? {
        way.map { Verdict.Setup.Rollout(signal: $0.rawValue, rounds: rounds, from: from) }
    }

    /// The chains that all versions of this run can take.
    func scopeOfChains() async throws -> ChainMaker.Scope {
        guard way != nil else { return .everything }
        guard let other = binaries[Self.intake] else { return .answered }
        // Both `--version` and `booking.change` came with 0.3.
        return try await CarameloSupport.run(other, ["--version"]).status == 0 ? .answered : .earliest
    }

    private static let intake = "booking-intake"

    /// How long the load runs before the first replacement and after the last.
    private static let calm = Duration.seconds(3)

    /// Replaces all replicas.
    /// - Throws: ``TestFailure`` if not all are ready two minutes later.
    func run(by way: Way, on stage: Stage, _ timeline: TimelineRecorder) async throws -> NemesisTally {
        var tally = NemesisTally()
        try await Task.sleep(for: Self.calm)
        let replicas = await stage.supervisor.replicas
        let lastIntake = replicas.last { $0.service == Self.intake }
        var earlierSince = from == nil ? nil : 0
        for round in 1...rounds {
            let goesBack = from != nil && round.isMultiple(of: 2)
            if goesBack { earlierSince = Session.now }
            for replica in replicas {
                let begins = timeline.now
                let next = from == nil ? nil : binary(of: replica.service, after: round)
                let took = await stage.supervisor.restart(
                    replica, by: way.signal, binary: next, readyWithin: .seconds(120))
                try Task.checkCancellation()
                timeline.note("rollout", of: "\(replica)", since: begins)
                tally.handovers.append(.init(replica: "\(replica)", ending: took.ending, starting: took.starting))
                guard replica == lastIntake else { continue }
                if goesBack {
                    try await returnCommands(on: stage)
                } else if let since = earlierSince.take() {
                    tally.earlierRelease.append(since...max(since, Session.now))
                }
            }
        }
        if let earlierSince { tally.earlierRelease.append(earlierSince...Int.max) }
        try await stage.supervisor.ready(within: .seconds(120))
        timeline.noteHealed()
        try await Task.sleep(for: Self.calm)
        await tally.add(stage.supervisor)
        return tally
    }

    /// Publishes the commands of the inbox to their queues, unless the other version has an inbox and continues there.
    private func returnCommands(on stage: Stage) async throws {
        guard let other = binaries[Self.intake],
            try await !CarameloSupport.run(other, ["--help"]).output.contains("--return-commands")
        else { return }
        let program = "\(TestEnvironment.binaries)/\(Self.intake)"
        let environment = stage.environment.merging(["HTTP_PORT": "0"]) { $1 }
        let done = try await CarameloSupport.run(program, ["--return-commands"], environment: environment)
        guard done.status == 0 else { throw TestFailure("--return-commands ended with \(done.status): \(done.errors)") }
    }
}
