/// Assigns the headings of a sheet, or the keys of JSON, to the columns of a tariff.
struct TariffLayout {
    /// The index of each column.
    private(set) var columns: [TariffColumn: Int] = [:]

    init(_ header: TableHeader, ignoring ignored: [String]) throws(ImportFailure) {
        let location = header.row.map { RowLocation(line: $0.line, sheet: header.sheet).shown + ": " } ?? ""
        if let problem = header.row?.problem { throw ImportFailure(location + problem) }
        let skipped = ignored.map(Heading.key)
        var problems: [String] = []
        var unknown: [String] = []
        for (index, name) in header.names.enumerated() where !name.isEmpty && !skipped.contains(Heading.key(name)) {
            guard let column = TariffColumn(heading: name) else {
                unknown.append(name.shown + (Self.nearest(to: name).map { " (did you mean \($0)?)" } ?? ""))
                continue
            }
            if let first = columns.updateValue(index, forKey: column) {
                problems.append("the column \(column.rawValue) appears twice: \([header.names[first], name].listed)")
            }
            if column.isAmount, let currency = ColumnUnit.foreignCurrency(in: name) {
                problems.append("\(name.shown) is in \(currency): convert it to \(ColumnUnit.ownCurrency)")
            }
        }
        if !unknown.isEmpty {
            let names = unknown.prefix(20).joined(separator: ", ")
            problems.append("unknown heading \(names): rename it or use --ignore-column")
        }
        if columns[.name] == nil, !header.isJSON {
            problems.append("there is no column name" + (header.sheet == nil ? "" : "; --sheet selects another sheet"))
        }
        if problems.isEmpty { return }
        let known = TariffColumn.allCases.map(\.rawValue).joined(separator: ", ")
        throw ImportFailure("\(location)\(problems.joined(separator: "; ")). The columns are \(known)")
    }

    /// The column that differs from a heading by a typing error, or else has a word in common with it.
    private static func nearest(to heading: String) -> String? {
        let names = TariffColumn.allCases.map(\.rawValue)
        let words = Set(heading.words)
        return NearDestination.of(heading, among: names) ?? names.first { !words.isDisjoint(with: $0.words) }
    }
}
