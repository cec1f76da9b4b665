import CarameloAMQP
import Logging

/// Measures this replica's ``Slowness``, and passes each new grade to the consumers.
///
/// The measured delay is the sum of three waits that every message has too: for a CPU, for the broker, and for the
/// service's server. The duration of a handler is no measure, because it depends on the messages and on locks.
struct SlownessWatch: Sendable {
    let broker: BrokerAccess

    /// An idle replica makes a round trip to the broker only for every tenth measurement.
    private static let idleInterval = 10
    private static let busyTime = Duration.milliseconds(10)

    private var health: Health { broker.health }

    var job: BackgroundJob {
        BackgroundJob(unmonitored: "slowness", initialDelay: .zero) {
            await measure()
            return .after(.zero)
        }
    }

    private func measure() async {
        let previousGrade = health.grade
        // The interval varies by a whole second, which is the longest period of a CPU quota. With less variation, the
        // measurements of a throttled process would often fall just before its next period, and see no delay.
        let due = ContinuousClock.now + .milliseconds(Int.random(in: 500..<1_500))
        guard (try? await Task.sleep(until: due, clock: .continuous)) != nil else { return }
        defer { updateConsumers(previousGrade: previousGrade) }
        guard let serverDelay = health.serverDelay else { return }
        var delay = ContinuousClock.now - due + serverDelay
        let before = health.slowness
        let isWorking = broker.consumers.contains(where: \.workload.isActive)
        if isWorking || before.isSuspect || before.count.isMultiple(of: Self.idleInterval) {
            delay += await brokerRoundTrip()
        }
        if before.grade > 0, before.count.isMultiple(of: Slowness.window) { delay += throttling() }
        health.recordDelay(delay)
        log(health.slowness, previously: before)
    }

    /// Zero without a connection, because an outage is reported separately.
    private func brokerRoundTrip() async -> Duration {
        await broker.inspector.connection.perform { _, connection throws(AMQPError) in
            let start = ContinuousClock.now
            try connection.sync(channel: TopologyDeclaration.channel, while: "measuring a round trip")
            return ContinuousClock.now - start
        } ?? .zero
    }

    /// Uses a CPU briefly, and returns for how long the process was suspended meanwhile. A replica that has lost its
    /// work needs almost no CPU, and would otherwise seem to have recovered.
    private func throttling() -> Duration {
        let end = ContinuousClock.now + Self.busyTime
        while .now < end {}
        return .now - end
    }

    private func log(_ slowness: Slowness, previously: Slowness) {
        let isReported = slowness.reportedDelay != nil
        let hasNewState = isReported != (previously.reportedDelay != nil)
        guard hasNewState || slowness.grade != previously.grade else { return }
        let isSlower = hasNewState ? isReported : slowness.grade > previously.grade
        broker.service.logger.log(
            level: isReported || hasNewState ? .info : .debug,
            isSlower ? "slow, so faster replicas are preferred" : "faster again",
            metadata: ["grade": "\(slowness.grade)"])
    }

    private func updateConsumers(previousGrade: Int) {
        let grade = health.grade
        // A change of priority can requeue messages, which must not make them suspects.
        if grade != previousGrade { health.recordOutage() }
        // An idle consumer of a slow replica may have to leave the reserve, or to yield its lease.
        guard grade != previousGrade || grade > 0 else { return }
        for consumer in broker.consumers {
            // A closed connection has no consumer to change. The next consumer reads the grade when it starts.
            consumer.connection.performLater { role, connection throws(AMQPError) in
                try role.advance(on: &connection)
                try role.start(on: &connection)
            }
        }
    }
}
