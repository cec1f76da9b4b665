import CarameloHarness
import CarameloLanguages

/// The results of `--scaling`.
struct Scaling: Codable, Sendable {
    var waits: [BacklogWait] = []

    var isComplete: Bool { waits.allSatisfy(\.isComplete) }

    static let headline = "Waits behind another publisher's backlog"

    var table: ResultTable {
        ResultTable(
            Self.headline,
            "\(BacklogWait.rate) commands per second, with \(BacklogWait.replicas) replicas",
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
