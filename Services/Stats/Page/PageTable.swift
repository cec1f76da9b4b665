import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloWebPages
import CarameloWorkbook

/// A table on a page, which can also be downloaded.
struct PageTable {
    /// The contents of the table and of its downloads. The title is also the file name.
    var sheet: Spreadsheet
    /// The link of each row's first cell.
    var links: [String] = []
    /// The path of the table's page. Adding the parameter `file` downloads the table.
    let path: String
    let query: Form
    let formatter: LocalizedFormatter

    var html: HTML {
        HTML {
            tag("table", ["class": "statistics"]) {
                tag("thead") {
                    tag("tr") {
                        for (column, heading) in headings.enumerated() {
                            tag("th", ["scope": "col", "class": style(of: column, sheet.rows.first)]) { heading }
                        }
                    }
                }
                tag("tbody") { for (index, row) in sheet.rows.enumerated() { tag("tr") { cells(row, index) } } }
            }
            buttons
        }
    }

    /// The links to the table's files.
    var buttons: HTML { TableFile.buttons(path, query) }

    /// The headings on the page, where a column of amounts also names its currency. Downloads keep the plain headings,
    /// because programs read them.
    private var headings: [String] {
        sheet.headings.enumerated().map { column, heading in
            guard case .amount? = sheet.rows.first?.dropFirst(column).first else { return heading }
            return "\(heading) (\(formatter.currency))"
        }
    }

    private func cells(_ row: [Spreadsheet.Cell], _ index: Int) -> HTML {
        HTML(
            zip(headings, row).enumerated().map { column, cell in
                let (heading, value) = cell
                return tag("td", ["data-label": heading, "class": style(of: column, row)]) {
                    if column == 0, links.indices.contains(index) {
                        link(text(value), links[index])
                    } else {
                        text(value)
                    }
                }
            })
    }

    /// Numbers are right-aligned, except in the first column.
    private func style(of column: Int, _ row: [Spreadsheet.Cell]?) -> String? {
        guard column > 0, let row, row.indices.contains(column) else { return nil }
        if case .text = row[column] { return nil }
        return "number"
    }

    private func text(_ cell: Spreadsheet.Cell) -> String {
        switch cell {
        case .text(let text): text
        case .number(let number): formatter.count(number)
        case .amount(let hundredths): formatter.amount(hundredths)
        case .day(let day): formatter.short(day) + " \(day.year)"
        }
    }

    /// The table as a file.
    /// - Throws: a `CommandReply` for an unknown format.
    func file(_ format: String) throws(CommandReply) -> Response {
        let file = try TableFile(format, in: formatter.language)
        return file.response(title: sheet.title, .bytes(sheet.file(file.format)))
    }
}
