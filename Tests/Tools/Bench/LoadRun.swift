import CarameloCommandLine
import CarameloSupport

/// Measures throughput and latency.
struct LoadRun: Sendable {
    let plan: Bench
    let log: ProgressLog

    /// Measures the kinds in turn, so that other work on the machine affects them equally.
    func run(_ session: Session, raw: Session?, into results: inout Results) async throws {
        func turns(_ kinds: [LoadKind]) -> [(Session, LoadKind)] {
            (raw.map { [($0, .plain)] } ?? []) + kinds.map { (session, $0) }
        }
        log.line("Warming up")
        for (session, kind) in turns(plan.latencyKinds) {
            _ = try await session.measure(kind, rate: nil, count: plan.warmUp)
        }
        for round in 0..<plan.rounds {
            for (session, kind) in turns(plan.throughputKinds) {
                log.line("Throughput of \(session.subject), round \(round + 1) of \(plan.rounds): \(kind)")
                let measurement = try await session.measure(kind, rate: nil, count: plan.count)
                log.line("  \(NumberFormat.count(Int(measurement.outcomesPerSecond))) per second")
                results.throughput.append(measurement)
            }
        }
        for rate in plan.rates.perSecond {
            for (session, kind) in turns(plan.latencyKinds) {
                let load = "\(NumberFormat.count(rate)) per second, for \(plan.seconds) s"
                log.line("Latency of \(session.subject) at \(load): \(kind)")
                let measurement = try await session.measure(kind, rate: Double(rate), count: rate * plan.seconds)
                if let outcome = measurement.outcome {
                    log.line("  p50 \(outcome.p50.milliseconds), p99 \(outcome.p99.milliseconds)")
                }
                results.rates.append(measurement)
            }
        }
    }
}
