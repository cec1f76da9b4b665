import CarameloContract

/// A table for spreadsheet programs, which can be written as CSV or as an Excel workbook (.xlsx).
///
/// Numbers and dates keep their types, and no text is interpreted as a formula.
package struct Spreadsheet: Sendable, Equatable {
    package enum Cell: Sendable, Equatable {
        case text(String)
        case number(Int)
        /// An amount of money, in hundredths of the currency unit.
        case amount(Int)
        case day(Day)
    }

    /// The name of the sheet.
    package var title: String
    /// The first row.
    package var headings: [String]
    package var rows: [[Cell]]

    package init(title: String, headings: [String], rows: [[Cell]] = []) {
        self.title = title
        self.headings = headings
        self.rows = rows
    }

    /// The byte order mark at the beginning of a file, by which Excel recognises UTF-8.
    package static let byteOrderMark: [UInt8] = [0xEF, 0xBB, 0xBF]

    /// Encodes rows as CSV lines in UTF-8; see ``Format``.
    static func csvLines(_ lines: [[Cell]], hasDecimalCommas: Bool) -> [UInt8] {
        let separator = hasDecimalCommas ? ";" : ","
        return lines.flatMap { line in
            Array((line.map { $0.csv(hasDecimalCommas) }.joined(separator: separator) + "\r\n").utf8)
        }
    }
}

extension Spreadsheet.Cell {
    fileprivate func csv(_ hasDecimalCommas: Bool) -> String {
        switch self {
        case .number(let number): return "\(number)"
        case .amount(let hundredths):
            let text = Self.decimal(hundredths)
            return hasDecimalCommas ? text.split(separator: ".").joined(separator: ",") : text
        case .day(let day): return "\(day)"
        case .text(let text): return text.csvValue(separator: UInt8(ascii: hasDecimalCommas ? ";" : ","))
        }
    }

    /// Formats hundredths as a decimal number, such as `-1234.05`.
    package static func decimal(_ hundredths: Int) -> String {
        let (whole, rest) = hundredths.magnitude.quotientAndRemainder(dividingBy: 100)
        return "\(hundredths < 0 ? "-" : "")\(whole).\(rest < 10 ? "0" : "")\(rest)"
    }
}

extension String {
    /// The text as a CSV field, quoted if necessary, and protected against being interpreted as a formula.
    package func csvValue(separator: UInt8 = UInt8(ascii: ",")) -> String {
        let text = formulaEscaped
        let isPlain = text.utf8.allSatisfy { $0 != separator && $0 != UInt8(ascii: "\"") && $0 >= 0x20 }
        return isPlain ? text : "\"\(text.replacing("\"", with: "\"\""))\""
    }

    /// The text with a leading apostrophe if a spreadsheet would otherwise interpret it as a formula.
    /// ``formulaUnescaped`` reverses this.
    package var formulaEscaped: String { startsFormula ? "'" + self : self }

    /// The text without the apostrophe that ``formulaEscaped`` has added.
    package var formulaUnescaped: String { first == "'" && startsFormula ? String(dropFirst()) : self }

    /// Whether the text begins like a formula, after any spaces and apostrophes.
    private var startsFormula: Bool {
        guard let start = unicodeScalars.first(where: { $0 != "'" && $0 != " " }) else { return false }
        return "=+-@\t\r\n＝＋－＠".unicodeScalars.contains(start)
    }
}
