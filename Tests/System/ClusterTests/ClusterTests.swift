import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Synchronization
import Testing

@Suite(
    "Cluster of three RabbitMQ nodes", .serialized,
    .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"),
    .enabled(if: Cluster.isPossible, "unsupported: needs root, for network namespaces"))
struct ClusterTests {
    private static let rate = 100

    private struct Fault {
        let name: String
        let start: Date
    }

    @Test("loses nothing, and continues without a node that is killed or disconnected")
    func faults() async throws {
        let cluster = try await Cluster()
        try await attempt {
            try await TestSystem.with(servers: cluster.servers, environment: ["LOG_LEVEL": "info"]) { system in
                try await injectFaults(system, cluster)
            }
        } finally: {
            await cluster.stop()
        }
    }

    private func injectFaults(_ system: TestSystem, _ cluster: Cluster) async throws {
        try await checkMembers(system)
        var raw = try RawChannel(system.amqpURL)
        try raw.listen("probe", to: "booking_notifications")
        raw.close()

        let isOver = Mutex(false)
        async let sent = load(system) { isOver.withLock { $0 } }
        var faults: [Fault] = []
        do {
            for node in 1...3 {
                try await pause(10)
                let (action, what) = node == 2 ? ("fail", "loses its power") : ("kill", "is killed")
                faults.append(Fault(name: "node \(node) \(what)", start: .now))
                try await cluster.act(action, node)
                try await pause(20)
                try await expectProgress(without: node, system)
                try await cluster.act("start", node)
            }
            for (node, more) in [(1, ["peers"]), (2, []), (3, [])] {
                try await pause(15)
                let whole = more.isEmpty ? "everything" : "the other nodes"
                faults.append(
                    Fault(name: "node \(node) disconnected from \(whole)", start: .now))
                if more.isEmpty {
                    try await cluster.act("cut", node)
                } else {
                    try await cluster.act("cut", node, "peers")
                }
                try await pause(60)
                try await expectProgress(without: node, system)
                try await cluster.act("mend", node)
                // The disconnected node has paused itself. The next fault must wait until the node is back, or the
                // cluster would lose its majority.
                try await cluster.act("start", node)
            }
            try await pause(15)
        } catch {
            isOver.withLock { $0 = true }
            throw error
        }
        isOver.withLock { $0 = true }
        let requests = try await sent
        try printGaps(faults, system)
        try await checkResults(requests, system)
    }

    private func pause(_ seconds: Int) async throws { try await Task.sleep(for: .seconds(seconds)) }

    /// Waits until notifier, the end of the chain, has handled the outcomes of another second of load.
    private func expectProgress(without node: Int, _ system: TestSystem) async throws {
        let earlier = try outcomeLines(system).count
        try await eventually("outcomes arrive without node \(node)") {
            try outcomeLines(system).count >= earlier + Self.rate
        }
    }

    private func outcomeLines(_ system: TestSystem) throws -> [Substring] {
        try #require(system.replicas(of: "notifier").first).logged.split(separator: "\n")
            .filter { $0.contains("request_id=") }
    }

    /// Checks that every queue and the stream have a member on each node by default.
    func checkMembers(_ system: TestSystem) async throws {
        try await eventually("three members of each") {
            let queues = try #require(try await system.broker("GET", "queues/\(system.name)") as? [[String: Any]])
            return queues.contains { $0["type"] as? String == "stream" }
                && queues.allSatisfy { ($0["members"] as? [Any])?.count == 3 }
        }
    }

    /// Publishes requests at a steady rate until `isOver`, and waits for all confirms.
    private func load(_ system: TestSystem, until isOver: @escaping @Sendable () -> Bool) async throws
        -> [SampleRequest]
    {
        var requests: [SampleRequest] = []
        let start = ContinuousClock.now
        try await withThrowingTaskGroup { group in
            while !isOver() {
                let due = Int((ContinuousClock.now - start) / .seconds(1) * Double(Self.rate)) - requests.count
                let batch = (0..<max(0, due)).map { _ in
                    var request = SampleRequest()
                    request.age = Int.random(in: 1...80)
                    request.destination = ["San Andrés", "Cartagena", "Nowhere"].randomElement() ?? ""
                    return request
                }
                requests += batch
                let messages = batch.map { ClientMessage("booking.request", $0.body, messageID: $0.id) }
                group.addTask { try await system.client.publish(messages, timeout: .hang) }
                try await Task.sleep(for: .milliseconds(100))
            }
            try await group.waitForAll()
        }
        return requests
    }

    /// Prints the longest time between two outcomes at notifier, for each fault.
    private func printGaps(_ faults: [Fault], _ system: TestSystem) throws {
        let format = Date.ISO8601FormatStyle(includingFractionalSeconds: true)
        let outcomeTimes = try outcomeLines(system).compactMap { try? Date(String($0.prefix(24)), strategy: format) }
        #expect(outcomeTimes.count > 1_000)
        for (index, fault) in faults.enumerated() {
            let end = index + 1 < faults.count ? faults[index + 1].start : .distantFuture
            // The last outcome may have arrived just before the fault.
            let gap =
                zip(outcomeTimes, outcomeTimes.dropFirst()).filter { $0.0 >= fault.start - 1 && $0.0 < end - 1 }
                .map { $1.timeIntervalSince($0) }.max() ?? .infinity
            print(
                "\(fault.name): longest gap between outcomes \(gap.formatted(.number.precision(.fractionLength(1)))) s")
        }
    }

    private func checkResults(_ requests: [SampleRequest], _ system: TestSystem) async throws {
        let confirmed = requests.filter { $0.price > 0 }
        let children = confirmed.count { $0.age < 12 }
        try await eventually("all settled") {
            try await system.bookings("status <> 'pending'") == requests.count
        }
        try await eventually("all counted") {
            let report = try await system.report()
            return report.bookingsConfirmed + report.bookingsRejected >= requests.count
                && report.candies.count >= children * 3
        }
        // Waits a little longer, in case something is counted twice.
        try await pause(2)
        let report = try await system.report()
        #expect(report.bookingsConfirmed == confirmed.count)
        #expect(report.bookingsRejected == requests.count - confirmed.count)
        #expect(report.totalCollected == confirmed.reduce(0) { $0 + $1.price })
        #expect(report.candies.count == children * 3)
        #expect(try await system.deadLetters().isEmpty)
        var raw = try RawChannel(system.amqpURL)
        try raw.listen("probe")
        var outcomes: [String: Set<[UInt8]>] = [:]
        let deliveries = try raw.take(.max, within: 5)
        for delivery in deliveries {
            let outcome = try JSON.decode(BookingOutcome.self, from: delivery.message.body)
            outcomes[outcome.requestID, default: []].insert(delivery.message.body)
        }
        #expect(Set(outcomes.keys) == Set(requests.map(\.id)))
        #expect(outcomes.values.allSatisfy { $0.count == 1 })
        print("\(requests.count) requests, \(deliveries.count - requests.count) outcomes published again, none lost")
    }
}
