import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloWorkbook

extension TimetablePlan {
    /// The preview truncates only the list of new flights. Changed flights are always listed in full.
    private static let maxNewFlightsShown = 20

    private struct JSONRow: Encodable {
        let line: Int
        let sheet: String?
        let flightID: String
        let status: Action
        let before: SaleTerms?
        let after: SaleTerms?
        let totalPrice: Int?
        let remarks: [String]
        let brokenTrips: [BrokenTrip]?
        let moreBrokenTrips: Int?

        private enum CodingKeys: String, CodingKey {
            case line, sheet
            case flightID = "flight_id"
            case status, before, after, remarks
            case totalPrice = "total_price"
            case brokenTrips = "broken_trips"
            case moreBrokenTrips = "more_broken_trips"
        }
    }

    /// Prints an object for each row, and then the counts.
    func writeJSON(isApplied: Bool) {
        for entry in entries {
            let row = JSONRow(
                line: entry.location.line, sheet: entry.location.sheet, flightID: entry.flightID, status: entry.action,
                before: entry.stored?.terms, after: entry.isChange ? entry.terms : nil,
                totalPrice: entry.isChange ? entry.price : nil, remarks: entry.remarks.map(\.text),
                brokenTrips: entry.reply?.brokenTrips, moreBrokenTrips: entry.reply?.moreBrokenTrips)
            Output.standard.line(JSON.encode(row))
        }
        var summary: [String: FieldValue] = ["applied": .flag(isApplied)]
        for action in Action.allCases { summary[action.rawValue] = .number(count(action)) }
        Output.standard.line(JSON.encode(["summary": summary]))
    }

    /// Prints the new and the changed flights.
    func writeChanges() {
        writeNewFlights()
        writeChangedFlights()
    }

    func writeWarnings() {
        for line in noteLines { Output.error.line("Note: " + line.printable) }
        ConfirmationPrompt.warn(warningLines)
    }

    /// Prints the broken trips, the problems and the counts.
    func writeResult() {
        BrokenTripList(entries.compactMap(\.reply)).write()
        for line in problemLines { Output.error.line(Output.error.styled("✘ ", .red) + line.printable) }
        let counts = Action.allCases.filter { count($0) > 0 }.map { action in
            "\(NumberFormat.count(count(action))) \(action == .problem ? "with problems" : action.rawValue)"
        }
        Output.standard.line("\(entries.count.counted("row")): \(counts.joined(separator: ", ")).")
    }

    private func writeNewFlights() {
        let new = entries.filter { $0.action == .new }
        if new.isEmpty { return }
        let shown = new.prefix(Self.maxNewFlightsShown)
        let columns = TimetableColumn.exported.filter { column in
            shown.contains { $0.cell(column) != nil }
        }
        let headings = columns.map { Table.Column.text($0.name.uppercased()) }
        var table = Table([.text("NEW")] + headings + [.number("PRICE")])
        for entry in shown {
            let values = columns.map { Table.Cell(entry.cell($0)?.text ?? "") }
            let total = Table.Cell(entry.price.map(Installation.amount) ?? "unknown")
            table.add([Table.Cell(entry.flightID, .bold)] + values + [total])
        }
        table.write(to: .standard)
        if new.count > shown.count {
            Output.standard.line("and \(NumberFormat.count(new.count - shown.count)) more; --json lists all rows")
        }
    }

    private func writeChangedFlights() {
        var table = Table([.text("CHANGED"), .text("")])
        for entry in entries where entry.action == .changed {
            guard let before = entry.stored?.terms,
                var lines = entry.terms?.differences(from: before, at: entry.airports)
            else { continue }
            if let old = entry.stored?.totalPrice, let new = entry.price, old != new {
                lines.append("price \(Installation.amount(old)) → \(Installation.amount(new))")
            }
            if entry.movedSeats > 0 { lines.append("moves \(entry.movedSeats.counted("passenger"))") }
            for (index, line) in lines.enumerated() {
                table.add([Table.Cell(index == 0 ? entry.flightID : "", .bold), Table.Cell(line)])
            }
        }
        if !table.isEmpty { table.write(to: .standard) }
    }
}

extension TimetablePlan.Entry {
    fileprivate func cell(_ column: TimetableColumn) -> Spreadsheet.Cell? {
        terms.flatMap { column.cell(of: $0, at: airports) }
    }
}
