import CarameloHarness

/// Measures the throughput gained by additional replicas of booking-intake, and how long one publisher's backlog delays
/// another publisher.
struct ScalingRun: Sendable {
    let options: Bench
    let groups: ControlGroups
    let log: ProgressLog

    static let service = "booking-intake"
    /// The kinds that are measured by default.
    static let kinds: [LoadKind] = [.own, .seat, .change, .cancellation]
    /// The number of publishers that share each backlog.
    static let publishers = 8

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
        for _ in 0..<Self.publishers {
            let session = try await Session(amqpURL: testbed.system.amqpURL, log: log)
            try await session.catalog.createDestinations()
            sessions.append(session)
        }
        var scaling = Scaling(coresPerReplica: options.coresPerReplica, publishers: sessions.count)
        scaling.rates = try await measureRates(testbed, sessions)
        for _ in 1..<options.replicas { try testbed.start(Self.service) }
        try await testbed.system.ready()
        scaling.rates += try await measureRates(testbed, sessions)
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

    /// Measures each kind with the replicas that are running.
    private func measureRates(_ testbed: Testbed, _ sessions: [Session]) async throws -> [LimitedRate] {
        let replicas = testbed.system.replicas(of: Self.service).map(\.id)
        var rates: [LimitedRate] = []
        for kind in options.kinds?.list ?? Self.kinds {
            log.line(
                "Throughput with \(replicas.count) × \(options.coresPerReplica) cores for \(Self.service): \(kind)")
            let rate = try await measure(kind, replicas, sessions)
            log.line("  \(rate.outcomesPerSecond.decimals(0)) per second")
            rates.append(rate)
        }
        return rates
    }

    /// The broker accepts commands much faster than the limited replicas execute them, so a backlog forms at once.
    private func measure(_ kind: LoadKind, _ replicas: [Int32], _ sessions: [Session]) async throws -> LimitedRate {
        let count = (options.count * replicas.count + sessions.count - 1) / sessions.count
        var batches: [RequestBatch] = []
        for session in sessions { batches.append(try await session.newBatch(kind, rate: nil, count: count)) }
        var sending: [Task<Void, any Error>] = []
        defer { for task in sending { task.cancel() } }
        let period = try await groups.limiting(replicas, toCores: options.coresPerReplica) {
            let before = ProcessTable().usage(of: replicas).seconds
            let start = monotonicNow
            sending = zip(sessions, batches).map { session, batch in Task { try await session.publish(batch) } }
            try await waitForMostOutcomes(of: batches)
            let end = monotonicNow
            let used = ProcessTable().usage(of: replicas).seconds - before
            return LimitedRate.Period(times: start...end, processorSeconds: used)
        }
        for index in sessions.indices { try await sessions[index].waitForOutcomes(of: batches[index], sending[index]) }
        return LimitedRate(
            kind, replicas: replicas.count, coresPerReplica: options.coresPerReplica, batches.map(\.journal), period)
    }

    /// Waits for 90 % of the outcomes, but no longer than `--seconds`. The last outcomes are excluded because some
    /// replicas run out of work before the end.
    private func waitForMostOutcomes(of batches: [RequestBatch]) async throws {
        let total = batches.reduce(0) { $0 + $1.script.count }
        let deadline = ContinuousClock.now + .seconds(options.seconds)
        while batches.reduce(0, { $0 + $1.counts.arrived }) * 10 < total * 9, .now < deadline {
            try await Task.sleep(for: .milliseconds(20))
        }
    }
}
