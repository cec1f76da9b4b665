import CarameloLanguages

/// A text table for terminals. Each column is as wide as its widest cell.
package struct Table: Sendable {
    /// A column's heading and alignment. Numbers are right-aligned.
    package struct Column: Sendable {
        let heading: String
        let isNumber: Bool

        package static func text(_ heading: String) -> Column { Column(heading: heading, isNumber: false) }
        /// A column of numbers or amounts.
        package static func number(_ heading: String) -> Column { Column(heading: heading, isNumber: true) }
    }

    package struct Cell: Sendable, ExpressibleByStringInterpolation {
        let text: String
        let style: Style?

        /// Unprintable characters are replaced, so untrusted text from messages is safe to pass.
        package init(_ text: String, _ style: Style? = nil) {
            self.text = text.printable
            self.style = style
        }

        package init(stringLiteral text: String) { self.init(text) }
    }

    private let columns: [Column]
    private var rows: [[Cell]] = []

    package init(_ columns: [Column]) { self.columns = columns }

    /// Adds a row, which must have a cell for each column.
    package mutating func add(_ cells: [Cell]) { rows.append(cells) }

    package var isEmpty: Bool { rows.isEmpty }

    /// Prints the headings and the rows.
    /// - Parameter indent: the number of spaces before each line.
    package func write(to output: Output, indent: Int = 0) {
        let widths = columns.indices.map { index in
            rows.reduce(columns[index].heading.columns) { max($0, $1[index].text.columns) }
        }
        func line(_ cells: [Cell]) {
            // Omit trailing empty cells and padding.
            let last = cells.lastIndex { !$0.text.isEmpty } ?? 0
            let padded = cells.prefix(last + 1).indices.map { index in
                let width = index == last && !columns[index].isNumber ? 0 : widths[index]
                let text = cells[index].text.padded(to: width, onLeft: columns[index].isNumber)
                return output.styled(text, cells[index].style)
            }
            output.line(String(repeating: " ", count: indent) + padded.joined(separator: "  "))
        }
        if columns.contains(where: { !$0.heading.isEmpty }) { line(columns.map { Cell($0.heading, .dim) }) }
        for row in rows { line(row) }
    }
}
