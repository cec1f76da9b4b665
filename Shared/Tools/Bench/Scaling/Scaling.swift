import CarameloHarness
import CarameloLanguages

/// The results of `--scaling`.
struct Scaling: Codable, Sendable {
    let coresPerReplica: Double
    let publishers: Int
    /// For each kind, the throughput of one replica and of several replicas.
    var rates: [LimitedRate] = []
    var waits: [BacklogWait] = []

    var isComplete: Bool { rates.allSatisfy(\.isComplete) && waits.allSatisfy(\.isComplete) }

    var tables: [ResultTable] { [rateTable, waitTable] }

    /// A one-line summary of the throughput gained for each kind.
    var headline: String {
        let gains = pairs.map { "\($0.one.kind) \(Self.gain($0))" }.joined(separator: ", ")
        return "Throughput of \(replicas) replicas relative to one: \(gains)"
    }

    private typealias Pair = (one: LimitedRate, several: LimitedRate)

    private var pairs: [Pair] {
        zip(rates.filter { $0.replicas == 1 }, rates.filter { $0.replicas > 1 }).map { ($0, $1) }
    }

    private var replicas: Int { rates.map(\.replicas).max() ?? 1 }

    private static func gain(_ pair: Pair) -> String {
        pair.one.measured > 0 ? (pair.several.outcomesPerSecond / pair.one.outcomesPerSecond).decimals(2) : "–"
    }

    private var rateTable: ResultTable {
        ResultTable(
            "Scaling of booking-intake",
            "outcomes per second from a backlog of \(publishers) publishers, with \(coresPerReplica) cores per replica",
            headings: ["Kind", "1 replica", "CPU limit used", "\(replicas) replicas", "CPU limit used", "Gain"],
            rows: pairs.map { pair in
                let values = [pair.one, pair.several].flatMap {
                    [$0.outcomesPerSecond.decimals(0), "\(($0.utilization * 100).decimals(0)) %"]
                }
                return [pair.one.kind.rawValue] + values + [Self.gain(pair)]
            })
    }

    private var waitTable: ResultTable {
        ResultTable(
            "Waits behind another publisher's backlog",
            "\(BacklogWait.rate) commands per second, with \(BacklogWait.replicas) replicas and no CPU limit",
            headings: ["Kind", "Backlog", "Duration", "Commands", "Wait p50", "Max", "p50 / duration"],
            rows: waits.map { result in
                let duration = result.backlogSeconds * 1_000
                return [
                    result.kind.rawValue, NumberFormat.count(result.backlog), duration.milliseconds,
                    NumberFormat.count(result.wait.count), result.wait.p50.milliseconds, result.wait.max.milliseconds,
                    duration > 0 ? (result.wait.p50 / duration).decimals(2) : "–",
                ]
            })
    }
}
