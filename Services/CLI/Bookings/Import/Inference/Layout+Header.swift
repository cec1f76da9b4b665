extension Layout {
    /// The first line that was taken for a title or the header although it looks like data; nil if there is none. Such
    /// a line suggests that the file has no header.
    var lineWithoutHeadings: Int? {
        guard let header = table.header.row else { return nil }
        let namesFields = HeaderFit(header.cells, rules).fields >= 2
        // A real title may contain a date or an address, but does not fill a whole row.
        let title = table.header.titles.first { row in
            row.cells.count { !$0.isEmpty } >= min(namesFields ? 4 : 3, columns.count)
                && dataShapes(in: row).count > (namesFields ? 1 : 0)
        }
        // A real heading may be a year or a date, so a header that names fields needs stronger evidence.
        let shapes = dataShapes(in: header)
        let isData = namesFields ? shapes.contains(.address) && shapes.count > 1 : !shapes.isEmpty
        return title?.line ?? (isData ? header.line : nil)
    }

    /// Returns the shape of each cell of `row` that resembles the values in its column.
    private func dataShapes(in row: TableRow) -> [ValueShape] {
        row.cells.indices.compactMap { index in
            guard let shape = ValueShape(row[index]) else { return nil }
            return table.samples.isEmpty || table[index].mostly { ValueShape($0) == shape } ? shape : nil
        }
    }
}

/// The form of a cell that looks like data instead of a heading.
private enum ValueShape: Equatable {
    case address, date, identifier
    /// A number, with the letters around it.
    case number(String)

    init?(_ text: String) {
        if text.contains("@") {
            self = .address
        } else if !text.contains(where: \.isNumber) {
            return nil
        } else if ImportDate(text) != nil {
            self = .date
        } else {
            self = text.contains("-") && !text.contains(" ") ? .identifier : .number(text.filter(\.isLetter))
        }
    }
}
