import CarameloCommandLine
import CarameloLanguages

/// Shows on a terminal how a list will be interpreted.
enum ListPreview {
    /// Prints each column with its role and sample values, followed by the remarks about the list.
    static func show(_ list: InferredList, named name: String) {
        let output = Output.error
        for layout in list.layouts {
            let sheet = layout.table.header.sheet.map { ", sheet \($0.shown)" } ?? ""
            output.line()
            output.line(output.styled(name.printable + sheet, .bold))
            var table = Table([.number("#"), .text("Column"), .text("Read as"), .text("Values")])
            for column in layout.columns where column.hasContent {
                let role = column.role.flatMap { $0 == .ignored ? nil : $0.name }
                table.add([
                    Table.Cell(String(column.index + 1), .dim), Table.Cell(column.heading.text.cut(to: 26)),
                    Table.Cell(role ?? "left out", role == nil ? .yellow : .green),
                    Table.Cell(values(of: column, in: layout)),
                ])
            }
            for field in list.rules.fields where list.rules.defaults[field] != nil {
                table.add(["", "--set", Table.Cell(field.name, .green), Table.Cell(list.rules.defaults.text(field))])
            }
            table.write(to: output, indent: 2)
        }
        for remark in list.remarks { output.line("  · " + remark.printable) }
    }

    private static func values(of column: Layout.Column, in layout: Layout) -> String {
        let values = column.profile.values
        if values.isEmpty { return "(empty)" }
        guard column.role == .status else { return values.prefix(3).joined(separator: " · ").cut(to: 44) }
        let words = values.prefix(8).map { value in
            let status = layout.status(value, in: column)
            return "\(value.cut(to: 20)): \(status == .yes ? "yes" : status == .no ? "no" : "?")"
        }
        return words.joined(separator: " · ") + (values.count > 8 ? " · …" : "")
    }
}
