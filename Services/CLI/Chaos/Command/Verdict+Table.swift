import CarameloCommandLine
import CarameloHarness
import CarameloLanguages

extension Verdict {
    /// Prints the counts and the first findings.
    func printTable() {
        let output = Output.standard
        let sent = counts.commands.values.reduce(0, +)
        var rows = [("commands", sent)] + counts.rows.map { ($0.name, $0.number) }
        if !gaps.isEmpty { rows += [("gaps hit", gaps.count { $0.hits > 0 }), ("  of", gaps.count)] }
        output.line()
        for (name, number) in rows {
            output.line("  " + name.padded(to: 18) + NumberFormat.count(number).padded(to: 12, onLeft: true))
        }
        Report.handovers(handovers).write(to: output)
        tableOfWaits.write(to: output)
        ResourceUsage.table(holdings).write(to: output)
        let all = Self.sorted(counts.commands) + [("", 0)] + Self.sorted(counts.outcomes)
        output.line()
        for (name, number) in all {
            output.line(
                name.isEmpty ? "" : "  " + name.padded(to: 26) + NumberFormat.count(number).padded(to: 10, onLeft: true)
            )
        }
        output.line()
        for finding in findings.prefix(20) {
            output.line(
                "  \(finding.kind): \(finding.subject.printable.cut(to: 60)): \(finding.problem.printable.cut(to: 300))"
            )
        }
        if findings.count > 20 {
            output.line("  and \(NumberFormat.count(findings.count - 20)) more, all in report.json")
        }
        output.line(summary)
        for part in unchecked { output.line(part.sentence) }
        if waits.bookings > 0 { output.line(waits.sentence) }
        if let checkouts = counts.checkouts { output.line(checkouts.sentence) }
        if let trips = counts.trips { output.line(trips.sentence) }
        output.line(
            "\(NumberFormat.count(counts.chains, "chain")), \(NumberFormat.count(counts.misordered)) out of order")
        output.line(
            "\(NumberFormat.count(sent, "command")), \(NumberFormat.count(counts.lost)) lost, \(NumberFormat.count(counts.duplicated)) duplicated"
                + (latency.map { ", longest silence \(TimeFormat.brief($0.longestSilence))" } ?? ""))
        output.line(
            output.styled(isValid ? "Valid: nothing lost, nothing done twice" : "INVALID", isValid ? .green : .red))
    }

    private static func sorted(_ numbers: [String: Int]) -> [(String, Int)] {
        numbers.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.map { ($0.key, $0.value) }
    }
}
