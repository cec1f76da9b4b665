import CarameloContract

/// Converts the stored values of cells into text, according to their types and number formats.
struct CellValues {
    let texts: SharedStringsPart
    /// The cell styles, by their index.
    let styles: [CellStyle]
    let countsFrom1904: Bool

    /// Converts a cell's stored value into the text of a ``Workbook/Row``.
    /// - Parameter type: the cell's type (ECMA-376, 18.18.11); `nil` for a number.
    func text(_ text: String, type: String?, style: Int) throws(WorkbookError) -> String {
        switch type {
        case "s": return try Int(text).map { index throws(WorkbookError) in try texts.text(index) } ?? ""
        case "b": return text == "1" ? "TRUE" : "FALSE"
        case nil, "n":
            guard let number = Double(text) else { return text }
            let format = format(text, type: type, style: style)
            // A time is a fraction of a day. A sum of times exceeds 1 if it passes midnight, and only a plain time of
            // day hides that.
            if format.showsTime, (0..<(format.showsElapsedHours ? 366 : 2)).contains(number) {
                return time(number, keepsDays: format.showsElapsedHours || format.isDate)
            }
            if format.isDate || format.showsTime, let date = date(number) { return date }
            // Calculated numbers may be stored as 34.000000000000004, large ones as 1.0E10.
            let whole = number.rounded()
            if abs(number - whole) < 1e-9 && abs(number) < 1e15 { return String(Int(whole)) }
            // Expand exponents such as Java's 1.23456785E7 if possible. Pad three decimals with a zero, because they
            // would look like a group of thousands.
            let plain = "\(number)"
            if plain.contains("e") { return text }
            return plain.split(separator: ".").last?.count == 3 ? plain + "0" : plain
        case "str", "inlineStr": return text.withoutEscapes
        default: return text
        }
    }

    /// The format in which a cell's value is shown.
    func format(_ text: String, type: String?, style: Int) -> Workbook.Format {
        let style = styles.indices.contains(style) ? styles[style] : CellStyle(code: FormatCode(builtIn: 0))
        var format = style.code.textFormat
        if type == nil || type == "n" { format = style.code.format(of: Double(text) ?? 1) }
        if type == "d" {
            format.isDate = true
            format.annotation = style.code.possibleAnnotation
        }
        format.isStruck = style.isStruck || (type == "s" && Int(text).map(texts.struck.contains) == true)
        return format
    }

    /// Formats a number of days as a time, such as `16:35:00`, or `24:30:00` if it keeps the whole days.
    private func time(_ serial: Double, keepsDays: Bool) -> String {
        let seconds = Int((serial * 86_400).rounded())
        let hours = keepsDays ? seconds / 3_600 : seconds / 3_600 % 24
        return [hours, seconds / 60 % 60, seconds % 60].map { $0 < 10 ? "0\($0)" : "\($0)" }.joined(separator: ":")
    }

    /// Formats a serial date, which counts days since the workbook's epoch. The time is omitted at midnight.
    private func date(_ serial: Double) -> String? {
        // The upper bound is the end of the year 9999. Numbers below 1 are times without a date.
        guard (1..<2_958_466).contains(serial) else { return nil }
        var seconds = Int((serial * 86_400).rounded())
        if countsFrom1904 {
            seconds += 1_462 * 86_400
        } else if seconds < 60 * 86_400 {
            // Excel counts 29 February 1900, which did not exist, as day 60.
            seconds += 86_400
        }
        let time = Timestamp(milliseconds: Int64(seconds - 25_569 * 86_400) * 1000).description
        return seconds.isMultiple(of: 86_400)
            ? String(time.prefix(10)) : "\(time.prefix(10)) \(time.dropFirst(11).prefix(8))"
    }
}

extension String {
    /// The text with escapes such as `_x000D_` decoded. They stand for characters that XML can't hold (ECMA-376,
    /// 22.9.2.19).
    var withoutEscapes: String {
        guard utf8.count >= 7, utf8.contains(UInt8(ascii: "_")) else { return self }
        var result = ""
        var rest = self[...]
        while let character = rest.first {
            let code = rest.dropFirst(2).prefix(4)
            if rest.hasPrefix("_x"), rest.dropFirst(6).first == "_", code.allSatisfy(\.isHexDigit),
                let scalar = UInt32(code, radix: 16).flatMap(Unicode.Scalar.init)
            {
                result.unicodeScalars.append(scalar)
                rest = rest.dropFirst(7)
            } else {
                result.append(character)
                rest = rest.dropFirst()
            }
        }
        return result
    }
}
