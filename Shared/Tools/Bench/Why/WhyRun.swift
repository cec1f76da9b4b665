import CarameloHarness

/// Measures what callers notice of one disturbance after the other, under a steady load.
struct WhyRun: Sendable {
    let rate: Int
    /// The duration of the load for each disturbance, which lasts for the middle half of it.
    let seconds: Int
    let log: ProgressLog

    func run() async throws -> WhyResults {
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

    private func run(on testbed: Testbed) async throws -> WhyResults {
        try testbed.start()
        try await testbed.system.ready()
        let session = try await Session(amqpURL: testbed.system.amqpURL, log: log)
        try await session.catalog.createDestinations()
        log.line("Warming up")
        _ = try await session.measure(rate: nil, count: 500)
        var results = WhyResults(
            setup: .init(replicas: 1, deployment: nil), rate: rate, seconds: seconds, scenes: [])
        for disturbance in Disturbance.allCases {
            log.line("\(rate) requests per second for \(seconds) s; in the middle half \(disturbance.rawValue)")
            results.scenes.append(try await measure(disturbance, testbed, session))
        }
        await session.close()
        return results
    }

    private func measure(
        _ disturbance: Disturbance, _ testbed: Testbed, _ session: Session
    ) async throws -> DisturbanceResult {
        let batch = try await session.newBatch(rate: Double(rate), count: rate * seconds)
        let sending = Task { try await session.publish(batch) }
        let start = ContinuousClock.now
        let trouble: ClosedRange<UInt64>
        do {
            try await Task.sleep(until: start + .seconds(Double(seconds) / 4), clock: .continuous)
            let from = monotonicNow
            try await disturbance.cause(on: testbed, until: start + .seconds(Double(seconds) * 3 / 4))
            trouble = from...monotonicNow
        } catch {
            sending.cancel()
            throw error
        }
        try await session.waitForOutcomes(of: batch, sending)
        let result = DisturbanceResult(disturbance, batch.journal, trouble: trouble)
        log.line(
            """
              confirmed within \(result.troubled.confirm.max.milliseconds), outcomes within \
            \(result.troubled.outcome.max.milliseconds), \(result.sent - result.outcomes) missing
            """)
        return result
    }
}
