import CarameloCommandLine
import CarameloHTML

/// A table of results, for the terminal and for a page. The first column has names, and the rest have numbers.
package struct ResultTable {
    private let title: String
    private let caption: String
    private let headings: [String]
    private let rows: [[String]]

    package init(_ title: String, _ caption: String, headings: [String], rows: [[String]]) {
        self.title = title
        self.caption = caption
        self.headings = headings
        self.rows = rows
    }

    /// Prints the table, unless it has no rows.
    package func write(to output: Output) {
        if rows.isEmpty { return }
        output.line()
        output.line(output.styled("\(title): \(caption)", .bold))
        var table = Table([.text(headings[0].uppercased())] + headings.dropFirst().map { .number($0.uppercased()) })
        for row in rows { table.add(row.map { .init($0) }) }
        table.write(to: output, indent: 2)
    }

    /// The table as a section of a page, or an empty fragment if the table has no rows.
    package var html: HTML {
        if rows.isEmpty { return HTML() }
        let head = tag("tr") {
            for (index, heading) in headings.enumerated() {
                tag("th", ["scope": "col", "class": index == 0 ? nil : "number"]) { heading }
            }
        }
        return tag("section") {
            tag("h2") { title }
            tag("div", ["class": "wide"]) {
                tag("table") {
                    tag("caption") { caption }
                    tag("thead") { head }
                    tag("tbody") { HTML(rows.map(Self.row)) }
                }
            }
        }
    }

    private static func row(_ cells: [String]) -> HTML {
        tag("tr") {
            if let name = cells.first { tag("th", ["scope": "row"]) { name } }
            for number in cells.dropFirst() { tag("td", ["class": "number"]) { number } }
        }
    }
}
