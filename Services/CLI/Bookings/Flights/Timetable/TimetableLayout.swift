/// Assigns the headings of a sheet to the columns of a timetable.
struct TimetableLayout {
    /// What the heading of the flight's column says about its values.
    enum FlightNaming {
        /// The heading is `flight_id`.
        case id
        /// The heading is one such as `Flight no.`, and a separate column has the date.
        case number
        case unclear
    }

    /// The headings of `flight list` whose values can't be set.
    private static let computedKeys = ["taken", "held", "free", "price"]

    /// The index of each column.
    private(set) var columns: [TimetableColumn: Int] = [:]
    /// The skipped headings of a table that was copied from `flight list`.
    private(set) var computed: [String] = []
    private(set) var naming = FlightNaming.unclear

    init(_ header: TableHeader, ignoring ignored: [String]) throws(ImportFailure) {
        guard let row = header.row else { throw ImportFailure("a timetable must be a CSV or Excel file, not JSON") }
        let location = RowLocation(line: row.line, sheet: header.sheet).shown
        if let problem = row.problem { throw ImportFailure("\(location): \(problem)") }
        if header.names.contains(where: { $0.folded == "taken" }) {
            computed = header.names.filter { Self.computedKeys.contains($0.folded) }
        }
        let skipped = (ignored + computed).map(Heading.key)
        var unknown: [String] = []
        for (index, name) in header.names.enumerated() where !name.isEmpty && !skipped.contains(Heading.key(name)) {
            guard let column = TimetableColumn(heading: name) else {
                unknown.append(name)
                continue
            }
            if let first = columns.updateValue(index, forKey: column) {
                let names = [header.names[first], name].listed
                throw ImportFailure("\(location): the column \(column.name) appears twice: \(names)")
            }
        }
        // Without a column for the time, `Fecha de salida` has both the date and the time.
        if columns[.departsAt] == nil { columns[.departsAt] = columns.removeValue(forKey: .date) }
        if columns[.arrivesAt] == nil { columns[.arrivesAt] = columns.removeValue(forKey: .arrivalDate) }

        let known = "The columns are " + TimetableColumn.allCases.map(\.name).joined(separator: ", ")
        guard let heading = columns[.flightID].map({ header.names[$0] }) else {
            let hint = header.sheet == nil ? "" : ". --sheet selects another sheet"
            throw ImportFailure(
                "\(location): there is no column flight_id among \(header.names.listed). \(known)\(hint)")
        }
        if columns[.date] != nil, Heading(heading, at: -1).has(.number) { naming = .number }
        if heading.words.contains("id") || TimetableColumn(exportedName: heading) != nil { naming = .id }
        if unknown.isEmpty { return }
        let hint = unknown.first(where: TimetableColumn.isPrice).map {
            "\($0.shown) is base_fare only if it excludes tax. "
        }
        throw ImportFailure(
            "\(location): unknown heading \(unknown.listed): rename it or use --ignore-column. \(hint ?? "")\(known)")
    }
}
