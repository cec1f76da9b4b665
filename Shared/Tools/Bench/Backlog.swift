import CarameloCommandLine
import CarameloHarness
import CarameloLanguages

/// Measures how fast the services process a backlog that built up while they were stopped.
struct Backlog: Codable, Sendable {
    let requests: Int
    /// The outcomes per second in each tenth of the backlog, in order of arrival.
    let tenths: [Double]
    /// The time from the start of the services to the first outcome.
    let secondsToFirst: Double
    /// The time from the start of the services to the last outcome.
    let seconds: Double
    let outcomesPerSecond: Double
    /// The throughput of the last tenth divided by the throughput of the first tenth.
    let evenness: Double
    let isComplete: Bool
    let parts: [Measurement.Part]

    /// Stops the services, publishes the requests, restarts the services, and waits for all outcomes.
    static func measure(_ requests: Int, _ testbed: Testbed, _ session: Session) async throws -> Backlog {
        session.log.line("Building up a backlog")
        await testbed.system.endServices()
        let batch = try await session.newBatch(rate: nil, count: requests)
        let progressReporter = Task {
            while (try? await Task.sleep(for: .seconds(5))) != nil {
                session.log.line("  \(NumberFormat.count(batch.counts.confirmed)) of \(NumberFormat.count(requests))")
            }
        }
        defer { progressReporter.cancel() }
        try await session.publish(batch)
        progressReporter.cancel()
        session.log.line("Starting the services")
        let start = monotonicNow
        try testbed.start()
        var recorder = PartsRecorder(testbed.parts)
        try await session.waitForOutcomes(of: batch) { recorder.sample() }
        return Backlog(batch.journal, startedAt: start, recorder.parts(requests: requests))
    }

    /// - Parameter start: when the services were started, on the monotonic clock.
    init(_ journal: RequestBatch.Journal, startedAt start: UInt64, _ parts: [Measurement.Part]) {
        let times = journal.arrived.filter { $0 > 0 }.sorted()
        requests = journal.arrived.count
        let first = times.first ?? start
        let last = times.last ?? start
        func seconds(_ from: UInt64, _ to: UInt64) -> Double { Double(max(to, from) - from) / 1e9 }
        let throughput = { (count: Int, from: UInt64, to: UInt64) in Double(count) / max(seconds(from, to), 1e-9) }
        tenths = (0..<10).compactMap { tenth in
            let from = times.count * tenth / 10
            let to = times.count * (tenth + 1) / 10 - 1
            return to > from ? throughput(to - from, times[from], times[to]) : nil
        }
        secondsToFirst = seconds(start, first)
        self.seconds = seconds(start, last)
        outcomesPerSecond = throughput(times.count, start, last)
        evenness = (tenths.last ?? 0) / max(tenths.first ?? 0, 1e-9)
        isComplete = times.count == journal.arrived.count && journal.rejected == 0
        self.parts = parts
    }
}
