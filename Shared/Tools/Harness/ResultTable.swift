import CarameloCommandLine

/// A table of results, for the terminal and for a page. The first column has names, the others numbers.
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

    /// A section of a page; empty if the table has no rows.
    package var markup: Markup {
        if rows.isEmpty { return "" }
        func cells(_ row: [String]) -> Markup {
            Markup(
                row.enumerated().map { index, text -> Markup in
                    index == 0 ? #"<th scope="row">\#(text)</th>"# : #"<td class="number">\#(text)</td>"#
                })
        }
        let head = headings.enumerated().map { index, text -> Markup in
            index == 0 ? #"<th scope="col">\#(text)</th>"# : #"<th scope="col" class="number">\#(text)</th>"#
        }
        return """
            <section>
            <h2>\(title)</h2>
            <div class="wide">
            <table>
            <caption>\(caption)</caption>
            <thead><tr>\(Markup(head))</tr></thead>
            <tbody>
            \(Markup(rows.map { "<tr>\(cells($0))</tr>" }))
            </tbody>
            </table>
            </div>
            </section>
            """
    }
}
