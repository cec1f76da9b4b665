import CarameloHarness

/// Measures the latency of a steady load in each ``FaultScenario`` (`--why`).
struct FaultRun: Sendable {
    let rate: Int
    /// The duration of each scenario. The fault is active from 25 % to 75 % of this time.
    let seconds: Int
    let log: ProgressLog

    func run() async throws -> FaultResults {
        log.line("Starting the services")
        let testbed = try await Testbed(replicas: 1)
        return try await attempt {
            try await run(on: testbed)
        } finally: {
            // A stopped or paused PostgreSQL would block the clean-up.
            for action in ["start", "resume"] { try? await testbed.act(action, "postgres") }
            await testbed.system.stop()
        }
    }

    private func run(on testbed: Testbed) async throws -> FaultResults {
        try testbed.start()
        try await testbed.system.ready()
        let session = try await Session(amqpURL: testbed.system.amqpURL, log: log)
        try await session.catalog.createDestinations()
        log.line("Warming up")
        _ = try await session.measure(rate: nil, count: 500)
        var results = FaultResults(
            setup: .init(replicas: 1, deployment: nil), rate: rate, seconds: seconds, scenarios: [])
        for scenario in FaultScenario.allCases {
            log.line("Latency at \(rate) requests per second, for \(seconds) s: \(scenario.rawValue)")
            results.scenarios.append(try await measure(scenario, testbed, session))
        }
        await session.close()
        return results
    }

    private func measure(
        _ scenario: FaultScenario, _ testbed: Testbed, _ session: Session
    ) async throws -> ScenarioResult {
        let batch = try await session.newBatch(rate: Double(rate), count: rate * seconds)
        let sending = Task { try await session.publish(batch) }
        let start = ContinuousClock.now
        let fault: ClosedRange<UInt64>
        do {
            try await Task.sleep(until: start + .seconds(Double(seconds) / 4), clock: .continuous)
            let faultStart = monotonicNow
            try await scenario.inject(on: testbed, until: start + .seconds(Double(seconds) * 3 / 4))
            fault = faultStart...monotonicNow
        } catch {
            sending.cancel()
            throw error
        }
        try await session.waitForOutcomes(of: batch, sending)
        let result = ScenarioResult(scenario, batch.journal, fault: fault)
        log.line(
            """
              confirmed within \(result.affected.confirm.max.milliseconds), outcomes within \
            \(result.affected.outcome.max.milliseconds), \(result.sent - result.outcomes) missing
            """)
        return result
    }
}
