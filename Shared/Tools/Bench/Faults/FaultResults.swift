import CarameloCommandLine
import CarameloHTML
import CarameloHarness
import CarameloLanguages

/// The results of all fault scenarios, which are written to `why.json`.
struct FaultResults: Codable, Sendable {
    let setup: Results.Setup
    /// Requests per second.
    let rate: Int
    /// The duration of each scenario.
    let seconds: Int
    var scenarios: [ScenarioResult]

    enum CodingKeys: String, CodingKey {
        case setup, rate, seconds
        case scenarios = "scenes"
    }

    /// Whether every request has an outcome.
    var isComplete: Bool { scenarios.allSatisfy { $0.sent == $0.outcomes } }

    private var table: ResultTable {
        ResultTable(
            "Requests that were due during a fault",
            "a publisher waits only for the confirm, whereas a synchronous caller would wait for the outcome",
            headings: [
                "Scenario", "Confirm p50", "p99", "max", "Outcome p50", "p99", "max", "Slower than 2 s",
                "30 s", "Catch-up time", "Lost",
            ],
            rows: scenarios.map { result in
                let confirm = result.affected.confirm
                let outcome = result.affected.outcome
                return [result.scenario.rawValue]
                    + [confirm.p50, confirm.p99, confirm.max, outcome.p50, outcome.p99, outcome.max].map(\.milliseconds)
                    + [result.affected.slowerThan2Seconds, result.affected.slowerThan30Seconds]
                    .map { "\(($0 * 100).decimals(0)) %" }
                    + ["\(result.secondsToCatchUp.decimals(1)) s", "\(result.sent - result.outcomes)"]
            })
    }

    func write(to output: Output) {
        table.write(to: output)
        output.line()
        output.line(output.styled(conclusion, isComplete ? .green : .red))
    }

    private var conclusion: String {
        let longest = scenarios.map(\.affected.confirm.max).max() ?? 0
        return isComplete
            ? "No fault made a publisher wait longer than \(longest.milliseconds), and every request has its outcome"
            : "Some requests have no outcome"
    }

    var page: Page {
        Page(title: "Latency during outages", style: LogPlot.style) {
            tag("p", ["class": "about"]) { "Caramelo, \(setup.description)" }
            tag("h1") { conclusion }
            tag("p") {
                """
                \(NumberFormat.count(rate)) requests per second for \(seconds) s; each fault is active from 25 % \
                to 75 % of that time.
                """
            }
        } main: {
            table.html
            for result in scenarios { section(result) }
        }
    }

    private func section(_ result: ScenarioResult) -> HTML {
        let length = Double(seconds)
        func points(_ wait: (ScenarioResult.Interval) -> Double) -> [(x: Double, milliseconds: Double)] {
            result.intervals.map { (min(1, $0.second / length), max(wait($0), 0.1)) }
        }
        let confirm = result.affected.confirm
        let outcome = result.affected.outcome
        let from = result.faultStart / length
        let to = max(result.faultStart, result.faultEnd) / length
        let plot = LogPlot(
            title: "Latency while \(result.scenario.rawValue)",
            description: "Confirmed within \(confirm.max.milliseconds), outcomes within \(outcome.max.milliseconds).",
            ticks: (0...4).map { (Double($0) / 4, "\((Double($0) * length / 4).decimals(0)) s") },
            lines: [
                .init(name: "until the publisher confirm", colour: "first", points: points(\.confirm)),
                .init(name: "until the outcome arrived", colour: "second", points: points(\.outcome)),
            ],
            shade: result.scenario == .baseline ? nil : min(1, from)...min(1, to))
        let name = result.scenario.rawValue
        let heading = name.prefix(1).uppercased() + String(name.dropFirst())
        return tag("section") {
            tag("h2") { heading }
            tag("p") { "The highest latency among the requests that were due in each interval of 250 ms." }
            plot.html
        }
    }
}
