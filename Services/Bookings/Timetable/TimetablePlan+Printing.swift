import CarameloCommandLine
import CarameloContract

extension TimetablePlan {
    /// Changes and problems are always listed in full.
    private static let maxNewFlightsShown = 20

    private struct JSONRow: Encodable {
        let line: Int
        let sheet: String?
        let flightID: String
        let status: Action
        let before: SaleTerms?
        let after: SaleTerms?
        let remarks: [String]

        private enum CodingKeys: String, CodingKey {
            case line, sheet
            case flightID = "flight_id"
            case status, before, after, remarks
        }
    }

    /// Prints an object for each row, and then the counts.
    func writeJSON(isApplied: Bool) {
        for entry in entries {
            let row = JSONRow(
                line: entry.place.line, sheet: entry.place.sheet, flightID: entry.flightID, status: entry.action,
                before: entry.stored?.terms, after: entry.isChange ? entry.terms : nil, remarks: entry.remarks)
            Output.standard.line(JSON.encode(row))
        }
        var summary: [String: FieldValue] = ["applied": .flag(isApplied)]
        for action in Action.allCases { summary[action.rawValue] = .number(count(action)) }
        Output.standard.line(JSON.encode(["summary": summary]))
    }

    /// Prints the new flights, the changes, the remarks and the counts.
    func write() {
        writeNewFlights()
        writeChanges()
        for entry in entries where entry.action != .problem { writeRemarks(of: entry, "Warning: ", .yellow) }
        for entry in entries where entry.action == .problem { writeRemarks(of: entry, "✘ ", .red) }
        let counts = Action.allCases.filter { count($0) > 0 }.map { action in
            "\(NumberFormat.count(count(action))) \(action == .problem ? "with problems" : action.rawValue)"
        }
        Output.standard.line("\(entries.count.counted("row")): \(counts.joined(separator: ", ")).")
    }

    private func writeNewFlights() {
        let new = entries.filter { $0.action == .new }
        if new.isEmpty { return }
        let shown = new.prefix(Self.maxNewFlightsShown)
        let columns = TimetableColumn.allCases.filter { column in
            shown.contains { $0.terms.flatMap(column.cell) != nil }
        }
        var table = Table([Table.Column.text("NEW")] + columns.map { .text($0.rawValue.uppercased()) })
        for entry in shown {
            let values = columns.map { Table.Cell(entry.terms.flatMap($0.cell)?.text ?? "") }
            table.add([Table.Cell(entry.flightID, .bold)] + values)
        }
        table.write(to: .standard)
        if new.count > shown.count {
            Output.standard.line("and \(NumberFormat.count(new.count - shown.count)) more; --json lists all rows")
        }
    }

    private func writeChanges() {
        var table = Table([.text("CHANGED"), .text("")])
        for entry in entries where entry.action == .changed {
            guard let before = entry.stored?.terms, var lines = entry.terms?.differences(from: before) else { continue }
            if entry.movedSeats > 0 { lines.append("moves \(entry.movedSeats.counted("passenger"))") }
            for (index, line) in lines.enumerated() {
                table.add([Table.Cell(index == 0 ? entry.flightID : "", .bold), Table.Cell(line)])
            }
        }
        if !table.isEmpty { table.write(to: .standard) }
    }

    private func writeRemarks(of entry: Entry, _ label: String, _ style: Style) {
        if entry.remarks.isEmpty { return }
        let flight = entry.flightID.isEmpty ? "" : ", \(entry.flightID.shown)"
        let text = "\(entry.place.shown)\(flight): \(entry.remarks.joined(separator: "; "))"
        Output.error.line(Output.error.styled(label, style) + text.printable)
    }
}
