import CarameloHarness
import Foundation

/// A fault of the services or PostgreSQL, during which the broker keeps running. The raw values appear in `why.json`.
enum FaultScenario: String, CaseIterable, Codable, Sendable {
    case baseline = "all is well"
    case pricingSlow = "pricing works a tenth of the time"
    case pricingStopped = "pricing is stopped"
    case databasePaused = "PostgreSQL hangs"
    case databaseStopped = "PostgreSQL is stopped"
    case notifierStopped = "the notifier is stopped"
    case allStopped = "all services are stopped"

    /// Injects the fault, and removes it at `end`.
    func inject(on testbed: Testbed, until end: ContinuousClock.Instant) async throws {
        switch self {
        case .baseline: try await sleep(until: end)
        case .pricingSlow:
            while ContinuousClock.now < end {
                Self.signal(SIGSTOP, "pricing", on: testbed)
                try? await Task.sleep(for: .milliseconds(900))
                Self.signal(SIGCONT, "pricing", on: testbed)
                try await Task.sleep(for: .milliseconds(100))
            }
        case .pricingStopped: try await stop(["pricing"], on: testbed, until: end)
        case .notifierStopped: try await stop(["notifier"], on: testbed, until: end)
        case .allStopped: try await stop(TestSystem.services, on: testbed, until: end)
        case .databasePaused:
            try await testbed.act("pause", "postgres")
            try? await sleep(until: end)
            try await testbed.act("resume", "postgres")
        case .databaseStopped:
            try await testbed.act("stop", "postgres")
            try? await sleep(until: end)
            try await testbed.act("start", "postgres")
        }
    }

    private func stop(_ services: [String], on testbed: Testbed, until end: ContinuousClock.Instant) async throws {
        for service in services { await testbed.end(service) }
        try await sleep(until: end)
        for service in services { try testbed.system.start(service) }
    }

    private func sleep(until end: ContinuousClock.Instant) async throws {
        try await Task.sleep(until: end, clock: .continuous)
    }

    private static func signal(_ number: Int32, _ service: String, on testbed: Testbed) {
        for process in testbed.system.replicas(of: service) { process.signal(number) }
    }
}
