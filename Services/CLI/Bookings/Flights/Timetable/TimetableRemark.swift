/// A problem or a warning about a row.
struct TimetableRemark: Error, Equatable {
    let text: String
    /// Remarks of the same kind differ only in their values, and can be reported together.
    let kind: String
    /// Whether the remark is only printed. Any other remark about a change must be accepted.
    var isNote = false

    var sentence: String { text.prefix(1).uppercased() + text.dropFirst() + "." }

    init(_ text: String, kind: String? = nil) {
        self.text = text
        self.kind = kind ?? text
    }

    /// A remark about the value of a cell.
    init(_ column: TimetableColumn, _ value: String, _ text: String) {
        self.init("\(column.name) \(value.shown) \(text)", kind: column.name + text.filter { !$0.isNumber })
    }
}
