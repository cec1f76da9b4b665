import CarameloHTML
import CarameloLanguages

extension Report {
    /// The order of the columns. Gaps that don't occur are left out.
    private static let gapOrder = ["received", "stored", "published", "confirmed", "acked"]

    /// Shows the kills in each gap: a row for each queue and kind of message, a column for each gap.
    static func gaps(_ gaps: [Verdict.Gap]) -> HTML {
        if gaps.isEmpty { return HTML() }
        let names = Set(gaps.map(\.gap))
        let columns = gapOrder.filter(names.contains) + names.subtracting(gapOrder).sorted()
        let hits = Dictionary(gaps.map { ([$0.queue, $0.key, $0.gap], $0.hits) }, uniquingKeysWith: +)
        let missed = hits.values.count { $0 == 0 }
        let queues = Dictionary(grouping: gaps, by: \.queue).sorted { $0.key < $1.key }
        let bodies = queues.map { queue, gaps -> HTML in
            tag("tbody") {
                tag("tr") {
                    tag("th", ["scope": "rowgroup", "colspan": String(columns.count + 1), "class": "group"]) { queue }
                }
                for kind in Set(gaps.map(\.key)).sorted() {
                    tag("tr") {
                        tag("th", ["scope": "row"]) { kind }
                        for column in columns { cell(hits[[queue, kind, column]]) }
                    }
                }
            }
        }
        let head = tag("tr") {
            tag("th", ["scope": "col"]) { "Queue and kind" }
            for column in columns { tag("th", ["scope": "col", "class": "number"]) { column } }
        }
        let coverage = missed == 0 ? "every gap was hit" : "\(missed) of \(hits.count) were not hit"
        return tag("section") {
            tag("h2") { "Gaps" }
            gapExplanation
            tag("div", ["class": "wide", "role": "region", "aria-label": "Gaps hit", "tabindex": "0"]) {
                tag("table", ["class": "matrix"]) {
                    tag("caption") { "Kills in each gap, by queue and kind of message; \(coverage)" }
                    tag("thead") { head }
                    HTML(bodies)
                }
            }
        }
    }

    private static var gapExplanation: HTML {
        tag("p") {
            "Random kills rarely hit the critical moments. So services were also killed right after a message was "
            tag("em") { "received" }
            ", after its effect was "
            tag("em") { "stored" }
            ", after the next messages were "
            tag("em") { "published" }
            " or "
            tag("em") { "confirmed" }
            ", and after it was "
            tag("em") { "acked" }
            ". A dash means that the step does not occur."
        }
    }

    private static func cell(_ hits: Int?) -> HTML {
        switch hits {
        case nil: tag("td", ["class": "number none"]) { "–" }
        case 0: tag("td", ["class": "number bad"]) { "0" }
        case .some(let hits): tag("td", ["class": "number good"]) { NumberFormat.count(hits) }
        }
    }
}
