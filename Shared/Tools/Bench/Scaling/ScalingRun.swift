import CarameloHarness

/// Measures how long one publisher's backlog delays another publisher.
struct ScalingRun: Sendable {
    let options: Bench
    let log: ProgressLog

    static let service = "booking-intake"

    func run() async throws -> Results {
        log.line("Starting the services")
        let testbed = try await Testbed(replicas: 1)
        return try await attempt {
            try await run(on: testbed)
        } finally: {
            await testbed.system.stop()
        }
    }

    private func run(on testbed: Testbed) async throws -> Results {
        try testbed.start()
        try await testbed.system.ready()
        var sessions: [Session] = []
        for _ in 0..<2 {
            let session = try await Session(amqpURL: testbed.system.amqpURL, log: log)
            try await session.catalog.createDestinations()
            sessions.append(session)
        }
        var scaling = Scaling()
        for kind in [LoadKind.own, .change] {
            scaling.waits.append(
                try await BacklogWait.measure(
                    kind, backlog: options.backlog ?? BacklogWait.defaultBacklog, of: sessions[0],
                    delaying: sessions[1],
                    testbed))
        }
        var results = Results(.init(replicas: nil, deployment: nil))
        results.scaling = scaling
        try await results.compare(with: sessions)
        for session in sessions { await session.close() }
        return results
    }
}
