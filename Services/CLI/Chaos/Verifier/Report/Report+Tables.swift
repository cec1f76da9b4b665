import CarameloHTML
import CarameloExperiments
import CarameloLanguages

extension Report {
    /// Shows the counts and explains them.
    static func counts(_ verdict: Verdict) -> HTML {
        let counts = verdict.counts
        let sent = counts.commands.values.reduce(0, +)
        let head = tag("tr") {
            tag("th", ["scope": "col"]) { "What" }
            tag("th", ["scope": "col", "class": "number"]) { "Number" }
            tag("th", ["scope": "col"]) { "Meaning" }
        }
        let rows = counts.rows(isPrivate: verdict.setup.deployment == nil).map { row -> HTML in
            let highlight = row.mustBeZero ? (row.number == 0 ? " good" : " bad") : ""
            return tag("tr") {
                tag("th", ["scope": "row"]) { row.name }
                tag("td", ["class": "number\(highlight)"]) { NumberFormat.count(row.number) }
                tag("td") { row.meaning }
            }
        }
        return tag("section") {
            tag("h2") { "Counts" }
            table("\(NumberFormat.count(sent, "command")) and their results", class: "stacked", head: head, rows: rows)
            tag("div", ["class": "pair"]) {
                tally("Commands by kind", counts.commands)
                tally("Outcomes by status or reason", counts.outcomes)
            }
        }
    }

    /// A table of numbers by name, the largest first.
    private static func tally(_ title: String, _ numbers: [String: Int]) -> HTML {
        if numbers.isEmpty { return HTML() }
        let head = tag("tr") {
            tag("th", ["scope": "col"]) { "Name" }
            tag("th", ["scope": "col", "class": "number"]) { "Number" }
        }
        let sorted = numbers.sorted { ($1.value, $0.key) < ($0.value, $1.key) }
        let rows = sorted.map { name, number -> HTML in
            tag("tr") {
                tag("th", ["scope": "row"]) { name }
                tag("td", ["class": "number"]) { NumberFormat.count(number) }
            }
        }
        return table(title, head: head, rows: rows)
    }

    /// The maximum number of findings on the page. `report.json` has all findings.
    static let shownFindings = 200

    static func findings(_ findings: [Verdict.Finding]) -> HTML {
        if findings.isEmpty { return HTML() }
        let head = tag("tr") {
            for heading in ["Kind", "Subject", "Problem"] { tag("th", ["scope": "col"]) { heading } }
        }
        let rows = findings.prefix(shownFindings).map { finding -> HTML in
            tag("tr") {
                tag("th", ["scope": "row"]) { finding.kind }
                tag("td", ["class": "subject"]) { tag("code") { finding.subject } }
                tag("td") { finding.problem }
            }
        }
        let rest = findings.count - rows.count
        return tag("section") {
            tag("h2") { "Findings" }
            table(NumberFormat.count(findings.count, "finding"), class: "stacked", head: head, rows: rows)
            if rest > 0 {
                tag("p") {
                    "And \(NumberFormat.count(rest)) more, all in "
                    tag("code") { "report.json" }
                    "."
                }
            }
        }
    }

    private static func table(_ caption: String, class name: String? = nil, head: HTML, rows: [HTML]) -> HTML {
        tag("table", ["class": name]) {
            tag("caption") { caption }
            tag("thead") { head }
            tag("tbody") { HTML(rows) }
        }
    }

    /// Shows how long it took to replace the replicas of each service.
    static func handovers(_ handovers: [Verdict.Handover]) -> ResultTable {
        let services = Dictionary(grouping: handovers) { String($0.replica.prefix { $0 != "/" }) }
        let rows = services.sorted { $0.key < $1.key }.map { service, handovers in
            let endings = handovers.map(\.ending).sorted()
            let starts = handovers.compactMap(\.starting).sorted()
            return [service, NumberFormat.count(handovers.count)]
                + [(0.5, endings), (1, endings), (0.5, starts), (1, starts)].map { share, sorted in
                    sorted.isEmpty ? "never" : TimeFormat.brief(sorted.percentile(share))
                }
        }
        return ResultTable(
            "Replaced replicas",
            "from the signal to the end of the process, and from there until its successor was ready",
            headings: ["Service", "Replaced", "Ended, median", "longest", "Ready, median", "longest"], rows: rows)
    }
}

extension Verdict.Counts {
    typealias Row = (name: String, number: Int, meaning: String, mustBeZero: Bool)

    /// The counts with their explanations.
    /// - Parameter isPrivate: whether the run had its own servers. Other runs know neither kills nor dead letters.
    func rows(isPrivate: Bool) -> [Row] { rowsOfEveryRun + (isPrivate ? rowsOfPrivateRun : []) + optionalRows }

    /// The counts of the checks that a run can omit.
    var optionalRows: [Row] {
        let meaning = "Sales and refunds that were compared with the report and the bookings."
        let ledger: [Row] = ledgerRows.map { [("ledger rows", $0, meaning, false)] } ?? []
        return [checkouts?.rows, trips?.rows, tariff?.rows, ledger].flatMap { $0 ?? [] }
    }

    private var rowsOfEveryRun: [Row] {
        [
            (
                "confirmed by the broker", confirmed,
                "The broker has the command, which must take effect exactly once.",
                false
            ),
            ("unknown", unknown, "The broker never confirmed the command. It may take effect, but only once.", false),
            ("recovered", recovered, "Unknown commands that took effect.", false),
            ("lost", lost, "Confirmed commands without effect.", true),
            ("duplicated", duplicated, "Commands with more than one effect: booked, counted or paid twice.", true),
            ("unexpected", unexpected, "Effects that no command requested, or that the rules forbid.", true),
            ("chains", chains, "Commands about one booking, flight or fare, sent without waiting for answers.", false),
            (
                "chains sent again", chainsResent,
                "Chains whose channel was lost, so that duplicates may have arrived late.", false
            ),
            ("out of order", misordered, "Chains and cancellations that took effect in another order.", true),
            (
                "announced again", announcedAgain,
                "Events published again after a fault with the same bytes, which is allowed.", false
            ),
        ]
    }

    private var rowsOfPrivateRun: [Row] {
        [
            (
                "dead letters", deadLetters,
                "Messages that could not be processed; \(NumberFormat.count(deadLettersExpected)) are expected.", false
            ),
            (
                "letters listed", lettersShown, "Dead letters that were listed during the run, and are still there.",
                false
            ),
            (
                "discards", lettersDiscarded,
                "Dead letters that were discarded and opened again, as their history says.", false
            ),
            ("bystanders", bystanders, "Valid messages that became dead letters.", true),
            ("kills", kills, "Processes ended with SIGKILL in the middle of their work, including servers.", false),
        ]
    }
}
