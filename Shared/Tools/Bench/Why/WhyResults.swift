import CarameloCommandLine
import CarameloHTML
import CarameloHarness
import CarameloLanguages

/// The waiting times of callers during each disturbance. Its property names are the keys of `why.json`.
struct WhyResults: Codable, Sendable {
    let setup: Results.Setup
    /// Requests per second.
    let rate: Int
    /// The duration of the load for each disturbance.
    let seconds: Int
    var scenes: [DisturbanceResult]

    /// Every request has an outcome.
    var isComplete: Bool { scenes.allSatisfy { $0.sent == $0.outcomes } }

    private var table: ResultTable {
        ResultTable(
            "Requests that were due during a disturbance",
            "a caller waits for the confirm; with a synchronous call it would wait for the outcome",
            headings: [
                "Disturbance", "Confirm p50", "p99", "max", "Outcome p50", "p99", "max", "Given up after 2 s",
                "after 30 s", "Caught up after", "Lost",
            ],
            rows: scenes.map { result in
                let confirm = result.troubled.confirm
                let outcome = result.troubled.outcome
                return [result.scene.rawValue]
                    + [confirm.p50, confirm.p99, confirm.max, outcome.p50, outcome.p99, outcome.max].map(\.milliseconds)
                    + [result.troubled.givenUpAfter2, result.troubled.givenUpAfter30]
                    .map { "\(($0 * 100).decimals(0)) %" }
                    + ["\(result.secondsToCatchUp.decimals(1)) s", "\(result.sent - result.outcomes)"]
            })
    }

    func write(to output: Output) {
        table.write(to: output)
        output.line()
        output.line(output.styled(sentence, isComplete ? .green : .red))
    }

    private var sentence: String {
        let longest = scenes.map(\.troubled.confirm.max).max() ?? 0
        return isComplete
            ? "No disturbance made a caller wait longer than \(longest.milliseconds), and every request has its outcome"
            : "Some requests have no outcome"
    }

    var page: Page {
        Page(title: "What callers notice", style: LogPlot.style) {
            tag("p", ["class": "about"]) { "Caramelo, \(setup.description)" }
            tag("h1") { sentence }
            tag("p") {
                """
                \(NumberFormat.count(rate)) requests per second for \(seconds) s; each disturbance lasts for the \
                middle half.
                """
            }
        } main: {
            table.html
            for result in scenes { section(result) }
        }
    }

    private func section(_ result: DisturbanceResult) -> HTML {
        let length = Double(seconds)
        func points(_ wait: (DisturbanceResult.Moment) -> Double) -> [(x: Double, milliseconds: Double)] {
            result.moments.map { (min(1, $0.second / length), max(wait($0), 0.1)) }
        }
        let confirm = result.troubled.confirm
        let outcome = result.troubled.outcome
        let from = result.troubleFrom / length
        let to = max(result.troubleFrom, result.troubleTo) / length
        let plot = LogPlot(
            title: "Waits while \(result.scene.rawValue)",
            description: "Confirmed within \(confirm.max.milliseconds), outcomes within \(outcome.max.milliseconds).",
            ticks: (0...4).map { (Double($0) / 4, "\((Double($0) * length / 4).decimals(0)) s") },
            lines: [
                .init(name: "until the broker confirmed: a caller's wait", colour: "first", points: points(\.confirm)),
                .init(name: "until the outcome arrived", colour: "second", points: points(\.outcome)),
            ],
            shade: result.scene == .allWell ? nil : min(1, from)...min(1, to))
        let name = result.scene.rawValue
        let heading = name.prefix(1).uppercased() + String(name.dropFirst())
        return tag("section") {
            tag("h2") { heading }
            tag("p") { "The longest waits of the requests that were due in each quarter of a second." }
            plot.html
        }
    }
}
