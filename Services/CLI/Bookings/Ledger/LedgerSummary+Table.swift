import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloLedger
import CarameloTime
import CarameloWorkbook

/// Formats the sums as a spreadsheet or a terminal table, whose last row is the total.
extension LedgerSummary {
    func sheet(clock: LocalClock) -> Spreadsheet {
        let amounts =
            LedgerAmount.allCases.map { $0.heading(currency, in: .english) } + Self.refundHeadings(" (\(currency))")
        return Spreadsheet(title: "Sales", headings: subjectHeadings + Self.countHeadings + amounts, rows: rows(clock))
    }

    func write(to output: Output, clock: LocalClock) {
        let numbers = Self.countHeadings + LedgerAmount.allCases.map { $0.name(in: .english) } + Self.refundHeadings("")
        var table = Table(subjectHeadings.map { .text($0.uppercased()) } + numbers.map { .number($0.uppercased()) })
        let rows = rows(clock)
        for (index, row) in rows.enumerated() {
            table.add(
                row.map { Table.Cell($0.text(in: Currency(known: currency)), index == rows.count - 1 ? .bold : nil) })
        }
        table.write(to: output)
    }

    private static let countHeadings = ["Sales", "Refunds"]

    /// The headings of the columns that split the refunds into exchanges and cancellations.
    private static func refundHeadings(_ unit: String) -> [String] {
        ["Exchanges", "Exchanged" + unit, "Cancelled" + unit]
    }

    private var subjectHeadings: [String] {
        switch grouping {
        case .route: ["Origin", "Destination"]
        case .flight: ["Flight", "Departure", "Origin", "Destination"]
        case .publisher: ["Publisher"]
        }
    }

    private func rows(_ clock: LocalClock) -> [[Spreadsheet.Cell]] {
        func row(_ texts: [String], _ sums: LedgerSums) -> [Spreadsheet.Cell] {
            let counts: [Spreadsheet.Cell] = [.number(sums.sales), .number(sums.refunds)]
            let amounts = LedgerAmount.allCases.map { Spreadsheet.Cell.amount(sums[$0]) }
            let refunds: [Spreadsheet.Cell] = [
                .number(sums.exchanges), .amount(sums.exchanged), .amount(sums.paidBack),
            ]
            return texts.map(Spreadsheet.Cell.text) + counts + amounts + refunds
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
