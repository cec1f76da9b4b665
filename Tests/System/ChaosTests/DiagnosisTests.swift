import CarameloChecking
import CarameloHarness
import CarameloHealth
import CarameloLanguages
import Foundation
import Testing

@testable import CarameloVerifier
@testable import caramelo_faults

/// `CARAMELO_TEST_DIAGNOSIS` is `quick`, `all`, or the names of cases separated by commas.
private let selection = TestEnvironment.value("DIAGNOSIS")

@Suite("The diagnosis", .enabled(if: !selection.isEmpty, "needs its own servers: use ./dev test diagnosis"))
struct DiagnosisTests {
    /// How long the system must stay healthy after a case, so that a late incident counts against that case.
    private static let calmSeconds = 7.0

    @Test("under load, each fault is one incident that names its cause and ends, and harmless operations are none")
    func diagnosis() async throws {
        let names = selection == "quick" ? DiagnosisCase.quick : selection.split(separator: ",").map(String.init)
        let cases = DiagnosisCase.all.filter { selection == "all" || names.contains($0.name) }
        try #require(selection == "all" || cases.count == names.count)
        let testbed = try await Testbed(
            name: "diagnosis", replicas: 2, routes: DiagnosisCase.routes,
            hasPowerCuts: cases.contains { $0.name == Fault.powerCut.rawValue }, hasStandby: true)
        try await attempt {
            try await underLoad(testbed) { session in
                try await waitForCalm(session)
                for one in cases { try await check(one, testbed, session) }
            }
        } finally: {
            await testbed.stop()
        }
    }

    private func underLoad(_ testbed: Testbed, _ body: (Session) async throws -> Void) async throws {
        let setup = Verdict.Setup(seed: 1, seconds: 3_600, replicas: 2, rate: 10, faults: ["all"])
        let session = try await Session(
            setup, amqpURL: testbed.amqpURL, prefix: "d", zone: "America/Bogota", scope: .repliesOnly)
        let load = Task { try await session.run {} }
        let watch = Task { await session.healthWatch.run(nil) }
        try await attempt {
            try await body(session)
        } finally: {
            load.cancel()
            watch.cancel()
            await session.close()
        }
    }

    /// Checks one case, and prints its row of the manual's table.
    private func check(_ one: DiagnosisCase, _ testbed: Testbed, _ session: Session) async throws {
        let start = session.timeline.now
        let earlier = faults(session).count
        let logs = await logs(testbed)
        let detection = Task {
            while faults(session).count == earlier { try await Task.sleep(for: .milliseconds(100)) }
            let report = session.healthWatch.history?.latest.map { HealthReport($0.replies, in: .english) }
            return (seconds: session.timeline.now - start, findings: report?.findings.map(\.text) ?? [])
        }
        try await one.perform(testbed)
        try await waitForCalm(session)
        detection.cancel()

        let found = faults(session).dropFirst(earlier)
        let texts = found.map { "\($0.text(in: .english)): \($0.outcome(at: 0)?(in: .english) ?? "")" }
        let first = try? await detection.value
        let seconds = first.map { String(format: "%.1f s", $0.seconds) }
        print("| \(one.name) | \(texts.joined(separator: "; ")) | \(seconds ?? "") |")
        fflush(nil)
        let subjects = found.map { $0.subject(in: .english) }
        let expected = one.subjects + one.optional.filter(subjects.contains)
        #expect(subjects.sorted() == expected.sorted(), "\(one.name): \(first?.findings ?? [])")

        let logged = zip(logs, await self.logs(testbed)).map { $1.trimmingPrefix($0) }.joined()
        let (hasWithdrawn, hasQuarantined) = (logged.contains("messages given back"), logged.contains("quarantining"))
        if one.subjects.isEmpty { #expect(!hasWithdrawn, "\(one.name)") }
        if !one.name.hasPrefix("kill") { #expect(!hasQuarantined, "\(one.name)") }
    }

    private func faults(_ session: Session) -> [Incident] {
        session.healthWatch.history?.incidents.filter(\.isFault) ?? []
    }

    private func logs(_ testbed: Testbed) async -> [String] {
        var logs: [String] = []
        for replica in await testbed.supervisor.replicas {
            logs.append(await testbed.supervisor.process(of: replica)?.logged ?? "")
        }
        return logs
    }

    /// Waits until all incidents have ended, bookings are confirmed again, and the backlog is gone.
    private func waitForCalm(_ session: Session) async throws {
        let (start, work) = (session.timeline.now, session.workDone)
        try await eventually("the system has recovered") {
            if let open = faults(session).first(where: { $0.ends == nil }) {
                throw TestFailure(open.text(in: .english))
            }
            let lastFault = faults(session).compactMap(\.ends).max() ?? 0
            return session.timeline.now > max(start, lastFault) + Self.calmSeconds
                && session.workDone.unchanged(since: work).isEmpty && session.healthWatch.backlog ?? .max < 50
        }
    }
}
