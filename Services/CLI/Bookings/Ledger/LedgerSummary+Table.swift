import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloLedger
import CarameloTime
import CarameloWorkbook

/// Formats the sums as a spreadsheet or a terminal table, whose last row is the total.
extension LedgerSummary {
    private struct Column {
        let name: String
        /// Follows the name in a file.
        var unit: String?
        let cell: (LedgerSums) -> Spreadsheet.Cell

        var heading: String { unit.map { "\(name) (\($0))" } ?? name }
    }

    func sheet(clock: LocalClock) -> Spreadsheet {
        // Programs read these files, so the loads go at the end.
        let columns = ledgerColumns + loadColumns
        return Spreadsheet(
            title: "Sales", headings: subjectHeadings + columns.map(\.heading), rows: rows(columns, clock))
    }

    func write(to output: Output, clock: LocalClock) {
        // Beside the loads, a terminal has no room for all sums.
        let columns = total.load == nil ? ledgerColumns : loadColumns + [column(of: .tax), column(of: .total)]
        let names = columns.map { $0.unit == "%" ? $0.heading : $0.name }
        var table = Table(subjectHeadings.map { .text($0.uppercased()) } + names.map { .number($0.uppercased()) })
        let rows = rows(columns, clock)
        for (index, row) in rows.enumerated() {
            table.add(
                row.map { Table.Cell($0.text(in: Currency(known: currency)), index == rows.count - 1 ? .bold : nil) })
        }
        table.write(to: output)
    }

    private var ledgerColumns: [Column] {
        let counts = [Column(name: "Sales") { .number($0.sales) }, Column(name: "Refunds") { .number($0.refunds) }]
        let refunds = [
            Column(name: "Exchanges") { .number($0.exchanges) },
            Column(name: "Exchanged", unit: currency) { .amount($0.exchanged) },
            Column(name: "Cancelled", unit: currency) { .amount($0.paidBack) },
        ]
        return counts + LedgerAmount.allCases.map { column(of: $0) } + refunds
    }

    private func column(of amount: LedgerAmount) -> Column {
        Column(name: amount.name(in: .english), unit: currency) { .amount($0[amount]) }
    }

    /// Empty if the sums have no loads.
    private var loadColumns: [Column] {
        guard total.load != nil else { return [] }
        return LoadColumn.allCases.filter { $0 != .flights || grouping != .flight }.map { figure in
            Column(name: figure.name(in: .english), unit: figure.unit(currency)) {
                $0.load.map(figure.cell) ?? .text("")
            }
        }
    }

    private var subjectHeadings: [String] {
        switch grouping {
        case .route: ["Origin", "Destination"]
        case .flight: ["Flight", "Departure", "Origin", "Destination"]
        case .publisher: ["Publisher"]
        }
    }

    private func rows(_ columns: [Column], _ clock: LocalClock) -> [[Spreadsheet.Cell]] {
        func row(_ texts: [String], _ sums: LedgerSums) -> [Spreadsheet.Cell] {
            texts.map(Spreadsheet.Cell.text) + columns.map { $0.cell(sums) }
        }
        let totalTexts = ["Total"] + subjectHeadings.dropFirst().map { _ in "" }
        return lines.map { row(subjectTexts(of: $0, clock), $0.sums) } + [row(totalTexts, total)]
    }

    private func subjectTexts(of line: Line, _ clock: LocalClock) -> [String] {
        let subject = line.subject
        let route = [subject.origin ?? "(none)", subject.destination ?? ""]
        let departure = line.departsAt.map { LedgerDeparture($0, in: line.originTimeZone, besides: clock) }
        return switch grouping {
        case .route: route
        case .flight: [subject.flightID ?? "(none)", departure?.dayAndTime ?? ""] + route
        case .publisher: [subject.publisher ?? "(none)"]
        }
    }
}
