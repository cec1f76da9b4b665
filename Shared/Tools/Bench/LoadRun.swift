import CarameloCommandLine
import CarameloHarness
import CarameloLanguages

/// Measures throughput and latency.
struct LoadRun: Sendable {
    let options: Bench
    let log: ProgressLog

    /// Alternates between the kinds of load, so that other work on the machine affects all kinds equally.
    func run(_ session: Session, into results: inout Results) async throws {
        log.line("Warming up")
        for kind in options.latencyKinds {
            let measurement = try await session.measure(
                kind, rate: nil, count: kind.outcomes(forOption: options.warmUp))
            if !measurement.isComplete { results.isWarmUpComplete = false }
        }
        // The latency comes first, because PostgreSQL vacuums the rows of a burst for some time afterwards.
        for option in options.rates.perSecond {
            for kind in options.latencyKinds {
                let rate = kind.outcomes(forOption: option)
                let load = "\(NumberFormat.count(rate)) per second, for \(options.seconds) s"
                log.line("Latency at \(load): \(kind)")
                let measurement = try await session.measure(kind, rate: Double(rate), count: rate * options.seconds)
                if let outcome = measurement.outcome {
                    log.line("  p50 \(outcome.p50.milliseconds), p99 \(outcome.p99.milliseconds)")
                }
                results.rates.append(measurement)
            }
        }
        for round in 0..<options.rounds {
            for kind in options.throughputKinds {
                log.line("Throughput, round \(round + 1) of \(options.rounds): \(kind)")
                let count = kind.outcomes(forOption: options.count)
                let measurement = try await session.measure(kind, rate: nil, count: count)
                let searches = measurement.searches.map { ", with \(NumberFormat.count(Int($0.perSecond))) searches" }
                let sales = measurement.sales.map { ", in \($0.perSecond.decimals(1)) sales" }
                let detail = searches ?? sales ?? ""
                log.line("  \(NumberFormat.count(Int(measurement.outcomesPerSecond))) per second\(detail)")
                results.throughput.append(measurement)
            }
        }
    }
}
