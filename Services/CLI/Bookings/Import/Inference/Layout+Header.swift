extension Layout {
    /// The first line that is skipped as a title or for the headings although it has data.
    var lineWithoutHeadings: Int? {
        guard let header = table.header.row else { return nil }
        let namesFields = HeaderFit(header.cells, rules).fields >= 2
        // A title may have a date or an address, but does not fill a row.
        let title = table.header.titles.first { row in
            row.cells.count { !$0.isEmpty } >= min(namesFields ? 4 : 3, columns.count)
                && dataShapes(in: row).count > (namesFields ? 1 : 0)
        }
        // A heading may be a year or a day.
        let shapes = dataShapes(in: header)
        let isData = namesFields ? shapes.contains(.address) && shapes.count > 1 : !shapes.isEmpty
        return title?.line ?? (isData ? header.line : nil)
    }

    /// The shapes of the cells that look like the values below them.
    private func dataShapes(in row: TableRow) -> [ValueShape] {
        row.cells.indices.compactMap { index in
            guard let shape = ValueShape(row[index]) else { return nil }
            return table.samples.isEmpty || table[index].mostly { ValueShape($0) == shape } ? shape : nil
        }
    }
}

/// What distinguishes a value from the words of a heading.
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
