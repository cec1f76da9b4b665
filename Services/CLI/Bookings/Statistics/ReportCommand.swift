import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime
import CarameloWorkbook

/// The subcommand `bookings report`.
struct ReportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "report",
        abstract: "Show booking statistics, optionally for one destination or a range of days.",
        discussion: """
            Statistics cover confirmed bookings that are not cancelled. With dates, the report also has the sales, \
            refunds and revenue as in the ledger, and the revenue's taxes and pet fees. Later cancellations do not \
            change these.

            Examples:
              bookings report
              bookings report --destination "San Andrés" --from 2026-11-01 --to 2026-11-30
              bookings report --by month
              bookings report --by day --from 2026-11-01 --to 2026-11-30 --output november.xlsx
            """)

    @Option(help: "Only this destination.", transform: singleValue())
    var destination: String?
    @Option(help: ArgumentHelp("Only from this day on; requires --to.", valueName: "yyyy-mm-dd"))
    var from: String?
    @Option(help: ArgumentHelp("Only up to and including this day.", valueName: "yyyy-mm-dd"))
    var to: String?
    @Option(
        help: "Show each day, week (from Monday) or month; without dates the latest 30 days, 12 weeks or 12 months.")
    var by: ReportUnit?
    @Option(
        help: ArgumentHelp(
            "Write a spreadsheet to this file: .csv, .xlsx, or - for CSV on standard output.", valueName: "file"))
    var output: String?
    @OptionGroup var broker: Broker

    func validate() throws {
        if broker.json, output != nil, output != "-" { throw ValidationError("Give either --json or --output.") }
        try Spreadsheet.check(output)
    }

    func run() async throws {
        if by != nil, from == nil, to == nil, LocalClock.nameInEnvironment == nil {
            try broker.checkScope(of: ReportQuery.routingKey)
            try await broker.lookUp { await $0.fetchInstallation() }
        }
        let days = self.days
        let query = Unvalidated<ReportQuery>(
            [
                "destination": destination, "from": days.from, "to": days.to, "by": by?.rawValue,
            ].mapValues { $0.map(FieldValue.text) })
        var sheet: Spreadsheet?
        try await broker.ask(query) { report in
            let title = title(days)
            if output != nil {
                sheet = report.spreadsheet(title: title)
            } else {
                Output.standard.line(Output.standard.styled(title.printable, .bold))
                report.write(to: .standard)
            }
        }
        if let output, let sheet { try sheet.save(to: output) }
    }

    /// The period of the report: the dates as typed or, with `--by` alone, the latest 30 days, 12 weeks or 12 months.
    private var days: (from: String?, to: String?) {
        guard let by, from == nil, to == nil else { return (from, to) }
        let today = Timestamp.now.local.day
        let first =
            switch by {
            case .day: today.advanced(by: -29)
            case .week: today.advanced(by: -today.weekday - 11 * 7)
            case .month: Day(year: today.year - 1, month: today.month, day: 1)?.lastOfMonth.advanced(by: 1) ?? today
            }
        return (first.description, today.description)
    }

    private func title(_ days: (from: String?, to: String?)) -> String {
        let limits = [broker.scope.map { " of \($0.name)" }, destination.map { " to \($0)" }].compactMap(\.self)
        let subject = limits.isEmpty ? "All bookings" : "Bookings" + limits.joined()
        guard let from = days.from, let to = days.to else { return subject }
        return subject + (from == to ? " of \(from)" : " from \(from) to \(to)")
    }
}

extension ReportUnit: ExpressibleByArgument {}
