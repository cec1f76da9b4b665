import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("A bad replica beside a good replica", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct BadReplicaTests {
    @Test("a slow booking-intake hands the ordered commands over in order, and health names it")
    func slow() async throws {
        try await TestSystem.with(TestSystem.services, isLong: true) { system in
            // This replica has the leases, because it is the only replica so far.
            let slow = try #require(system.replicas(of: "booking-intake").first)
            let shop = try Shop(system)
            try shop.request("b")
            try await shop.expectDone(shop.rename("b", to: ["Ana 0"]))
            try system.start("booking-intake")
            try await system.ready()
            let term = "SELECT term FROM leases WHERE queue = '\(QueueName.intakeAftersales)'"
            let firstTerm = try await system.stored(term)

            var names = ["Ana 0"]
            let starving = Task { await starve(slow) }
            defer { starving.cancel() }
            try await shop.wait("the lease has moved") {
                names.append("Ana \(names.count)")
                try shop.rename("b", to: names.suffix(1))
                try await Task.sleep(for: .milliseconds(100))
                return try await system.stored(term) > firstTerm
            }
            try await shop.expectNames(of: "b", names)
            try await shop.wait("health names it") {
                try await system.health().text.contains("booking-intake, 1 of 2 replicas")
            }
        }
    }

    @Test("a replica that cannot start is a note, and its server has not failed")
    func stuck() async throws {
        try await TestSystem.with { system in
            try system.start("stats", environment: ["REDIS_URL": "redis://127.0.0.1:\(try FreePort.take())"])
            try await eventually("health names it") {
                let report = try await system.health()
                return report.isWell && ["replica_starting", "stats, 1 of 2 replicas"].allSatisfy(report.text.contains)
            }
        }
    }
}

/// Suspends a process for most of the time, until the task is cancelled.
private func starve(_ process: ServiceProcess) async {
    while !Task.isCancelled {
        process.signal(SIGSTOP)
        try? await Task.sleep(for: .milliseconds(480))
        process.signal(SIGCONT)
        try? await Task.sleep(for: .milliseconds(20))
    }
}
