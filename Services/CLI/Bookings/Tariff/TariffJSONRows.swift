import CarameloContract
import CarameloLanguages
import CarameloWorkbook

/// Turns a tariff in JSON into the rows that a spreadsheet would have.
///
/// An object with the key `rules` is a message, as `tariff show --json` prints it, so its amounts are in hundredths.
/// Any other object is one rule of a list, whose amounts are in whole units.
struct TariffJSONRows: TextFormat {
    private static let maxObjectSize = 4 << 20
    private static let maxColumns = 100

    let separator = UInt8(ascii: ",")
    private(set) var notes: [String] = []
    private var splitter = JSONObjects(isByLine: false, firstSize: maxObjectSize, maxSize: maxObjectSize)
    private var names: [String] = []

    mutating func take(_ bytes: [UInt8], isLast: Bool) throws(ImportFailure) -> SheetRows {
        var rows: [TableRow] = []
        for text in try splitter.take(bytes, isLast: isLast) { rows += self.rows(in: text) }
        return SheetRows(names: names, rows: rows, isLast: isLast)
    }

    private mutating func rows(in text: JSONObjects.Text) -> [TableRow] {
        func problem(_ problem: String) -> [TableRow] { [TableRow(line: text.line, cells: [], problem: problem)] }
        if text.isCut { return problem("the JSON object is longer than \(Self.maxObjectSize >> 20) MiB") }
        let object: JSON.Object
        do { object = try JSON.object(text.bytes, limit: .max) } catch { return [Self.row(for: error, in: text)] }
        guard let rules = object["rules"] else { return [row(object, line: text.line, isMessage: false)] }
        guard let elements = rules.array else { return problem("rules must be a list") }
        if let other = object.names.first(where: { !["rules", "round_to", "revision", "replaces"].contains($0) }) {
            return problem("\(other.shown) is unknown: the keys beside rules are round_to and revision")
        }
        var rows = [row(object, line: text.line, isMessage: true, isOuter: true)]
        var lines = LineCounter(text)
        for element in elements {
            let line = lines.line(at: element.spelling.startIndex)
            let rule = element.object.map { row($0, line: line, isMessage: true) }
            rows.append(rule ?? TableRow(line: line, cells: [], problem: "the rule is not a JSON object"))
        }
        return rows
    }

    /// - Parameter isOuter: whether the object is the message itself, whose row has no rule.
    private mutating func row(_ object: JSON.Object, line: Int, isMessage: Bool, isOuter: Bool = false) -> TableRow {
        var row = TableRow(line: line, cells: [])
        var seen: Set<String> = []
        for key in object.names {
            let name = isOuter && key == "replaces" ? TariffColumn.revision.rawValue : key
            if !seen.insert(name).inserted { row.problem = "\(name.shown) appears twice" }
            guard let value = object[key], !value.isNull, !(isOuter && key == "rules") else { continue }
            guard let index = index(of: name) else {
                row.problem = "the file has more than \(Self.maxColumns) different keys"
                break
            }
            while row.cells.count <= index { row.cells.append("") }
            row.cells[index] = Self.text(of: value)
            let column = TariffColumn(heading: name)
            if value.isContainer || value.bool != nil, column != nil, column != .weekdays {
                row.problem = "\(name.shown) must be a text or a number"
            }
            guard column?.isAmount == true else { continue }
            let unit = isMessage ? "hundredths, as in a message" : "\(Installation.currency.name), as in a spreadsheet"
            notes = ["amounts are read in \(unit)"]
            if !isMessage {
                row.literals[index] = value.integer == nil ? nil : .integer
            } else if let hundredths = value.integer {
                row.cells[index] = Spreadsheet.Cell.decimal(Int(hundredths))
            } else {
                row.problem = "\(name.shown) must be a whole number of hundredths, because the file has the key rules"
            }
        }
        return row
    }

    /// Reports a syntax error at its own line, because one object may be the whole file.
    private static func row(for error: Unreadable, in text: JSONObjects.Text) -> TableRow {
        guard let match = error.detail.wholeMatch(of: /at byte (\d+): (.+)/), let offset = Int(match.1) else {
            return TableRow(line: text.line, cells: [], problem: error.detail)
        }
        var lines = LineCounter(text)
        return TableRow(line: lines.line(at: offset), cells: [], problem: "the JSON is invalid: \(match.2)")
    }

    private mutating func index(of name: String) -> Int? {
        if !names.contains(name), names.count < Self.maxColumns { names.append(name) }
        return names.firstIndex(of: name)
    }

    private static func text(of value: JSON.Value) -> String {
        if let text = value.string { return text }
        if let texts = value.array?.map(\.string), !texts.isEmpty, !texts.contains(nil) {
            return texts.compactMap(\.self).joined(separator: ", ")
        }
        if let number = value.integer { return String(number) }
        let spelling = String(decoding: value.spelling, as: UTF8.self)
        // Expand an exponent, and pad three decimals, which would look like a group of thousands.
        let plain = Double(spelling).map { "\($0)" } ?? spelling
        return plain.wholeMatch(of: /-?\d+\.\d{3}/) == nil ? plain : plain + "0"
    }
}
