import CarameloCommandLine
import CarameloExperiments
import CarameloLanguages

extension Verdict {
    /// Prints the observed changes and the first findings, and ends with the verdict. The report has all counts.
    func printTable() {
        let output = Output.standard
        Report.handovers(handovers).write(to: output)
        tableOfWaits.write(to: output)
        ResourceUsage.table(holdings).write(to: output)
        output.line()
        if setup.deployment != nil, let observed {
            output.line(observed.isEmpty ? "No fault was observed." : "Observed:")
            for change in observed { output.line("  \(TimeFormat.clock(change.begins)) \(change.text)") }
        }
        printFirst(
            findings.map { "\($0.kind): \($0.subject.printable.cut(to: 60)): \($0.problem.printable.cut(to: 300))" })
        output.line(summary)
        for part in unchecked { output.line(part.sentence) }
        if let checkouts = counts.checkouts { output.line(checkouts.sentence) }
        if let trips = counts.trips { output.line(trips.sentence) }
        if let tariff = counts.tariff { output.line(tariff.sentence) }
        output.line(
            "\(NumberFormat.count(counts.chains, "chain")), \(NumberFormat.count(counts.misordered)) out of order")
        if waits.bookings > 0 { output.line(waits.sentence) }
        output.line(
            "\(commandsAndKills), \(NumberFormat.count(counts.lost)) lost, \(NumberFormat.count(counts.duplicated)) duplicated"
                + (waits.bookings > 0 ? ", longest wait \(TimeFormat.brief(waits.longest))" : ""))
        output.line(
            output.styled(isValid ? "Valid: \(Self.claim)" : "INVALID", isValid ? .green : .red))
    }

    private func printFirst(_ lines: [String]) {
        let limit = 20
        for line in lines.prefix(limit) { Output.standard.line("  " + line) }
        guard lines.count > limit else { return }
        Output.standard.line("  and \(NumberFormat.count(lines.count - limit)) more, all in report.json")
    }
}
