import ArgumentParser
import CarameloChecking
import CarameloHarness
import CarameloVerifier
import Foundation

/// The options and the execution of `--rollout`, which replaces the replicas of all services one after another under
/// load, as a rolling update does.
struct Rollout: ParsableArguments, Sendable {
    /// The signal that ends the replicas. The raw values are the names for `--rollout`.
    enum Signal: String, CaseIterable, ExpressibleByArgument, Sendable {
        case sigterm, sigkill

        fileprivate var number: Int32 { self == .sigterm ? SIGTERM : SIGKILL }
    }

    /// The signal that ends the replicas; nil without `--rollout`.
    @Option(
        name: .customLong("rollout"),
        help: ArgumentHelp(
            "Replace every replica of every service instead of injecting faults: end one by sigterm or sigkill, wait until its "
                + "successor is ready, and go on with the next. The load ends when all are replaced.",
            valueName: "signal"))
    var signal: Signal?
    @Option(help: "With --rollout: the number of rounds.")
    var rounds = 2
    @Option(
        help: ArgumentHelp(
            "With --rollout: the executables of the previous release. The first round updates from it, the second goes back to it, "
                + "and so on.", valueName: "folder"))
    var from: String?

    var isEnabled: Bool { signal != nil }

    func validate() throws {
        guard 1...100 ~= rounds else { throw ValidationError("--rounds must be from 1 to 100.") }
        guard isEnabled || from == nil else { throw ValidationError("--from requires --rollout.") }
        for path in binaries.values where !FileManager.default.isExecutableFile(atPath: path) {
            throw ValidationError("--from: there is no \(path).")
        }
    }

    /// The executables of the other version, by service; empty without `--from`.
    var binaries: [String: String] {
        guard let from else { return [:] }
        let folder = URL(filePath: from)
        return Dictionary(uniqueKeysWithValues: TestSystem.services.map { ($0, folder.appending(path: $0).path) })
    }

    /// The executable of a service after a number of rounds.
    func binary(of service: String, after rounds: Int) -> String {
        let other = rounds.isMultiple(of: 2) ? binaries[service] : nil
        return other ?? "\(TestEnvironment.binaries)/\(service)"
    }

    /// The options for the report.
    var setup: Verdict.Setup.Rollout? {
        signal.map { Verdict.Setup.Rollout(signal: $0.rawValue, rounds: rounds, from: from) }
    }

    /// How long the load runs before the first replacement and after the last.
    private static let undisturbedPeriod = Duration.seconds(3)

    /// Replaces all replicas.
    /// - Throws: ``TestFailure`` if a replica is still not ready two minutes after the last replacement.
    func run(by signal: Signal, on testbed: Testbed, _ timeline: TimelineRecorder) async throws -> NemesisTally {
        var tally = NemesisTally()
        try await Task.sleep(for: Self.undisturbedPeriod)
        let replicas = await testbed.supervisor.replicas
        for round in 1...rounds {
            for replica in replicas {
                let begins = timeline.now
                let next = from == nil ? nil : binary(of: replica.service, after: round)
                let durations = await testbed.supervisor.restart(
                    replica, by: signal.number, binary: next, readyWithin: .seconds(120))
                try Task.checkCancellation()
                timeline.record("rollout", of: "\(replica)", since: begins)
                tally.handovers.append(
                    .init(replica: "\(replica)", ending: durations.ending, starting: durations.starting))
            }
        }
        try await testbed.supervisor.ready(within: .seconds(120))
        timeline.recordHealed()
        try await Task.sleep(for: Self.undisturbedPeriod)
        await tally.add(testbed.supervisor)
        return tally
    }
}
