extension Workbook {
    /// What a spreadsheet shows of a cell besides its value.
    package struct Format: Sendable, Equatable {
        /// Whether the value is a number that is shown as a date.
        package var isDate = false
        /// Whether a time of day is shown. The value of a date omits the time at midnight.
        package var showsTime = false
        /// What is shown beside a number, such as `%`, `€` or `USD`.
        package var unit = ""
        /// Whether the text, or a part of it, is struck through.
        package var isStruck = false
        /// Whether the cell is merged with the one above, whose value it has.
        package var isMerged = false

        package init() {}
    }
}

extension Workbook.Format {
    /// A built-in number format (ECMA-376, 18.8.30), with those of East Asian languages.
    init(builtIn id: Int) {
        self.init()
        isDate = [14...17, 22...22, 27...36, 50...58].contains { $0.contains(id) }
        showsTime = (18...22).contains(id) || id == 46
        if id == 9 || id == 10 { unit = "%" }
    }

    /// A number format such as `#,##0.00 [$€-407]`. It is a date if it has a day or a year; hours alone are none.
    init(code: String) {
        self.init()
        // Excel's limit. The time of the regular expression can grow with the square of the length.
        let code = code.prefix(255)
        var rest = code
        // Beside the digits of a number, a letter is text even without quotes, as in `0.00 zł`.
        let bare = code.replacing(/"[^"]*"|\[[^\]]*\]|[\\*_]./, with: "").prefix { $0 != ";" }
        let isNumber = bare.contains { "0#?".contains($0) } && !bare.contains(":")
        // The sections after the first are for negative numbers, zero and texts.
        while let character = rest.popFirst(), character != ";" {
            switch character {
            case "\"":
                unit += rest.prefix { $0 != "\"" }
                rest = rest.drop { $0 != "\"" }.dropFirst()
            case "[":
                // `[$€-407]` has a currency and a locale. Other brackets have colours, conditions or elapsed hours.
                if rest.first == "$" { unit += rest.dropFirst().prefix { $0 != "-" && $0 != "]" } }
                if rest.first?.lowercased() == "h" { showsTime = true }
                rest = rest.drop { $0 != "]" }.dropFirst()
            case "\\":
                unit += rest.prefix(1)
                rest = rest.dropFirst()
            // The next character only fills space.
            case "*", "_": rest = rest.dropFirst()
            case _ where character.lowercased() == "e" && (rest.first == "+" || rest.first == "-"): break
            case _ where isNumber && character.isLetter: unit.append(character)
            case "d", "D", "y", "Y": isDate = true
            case "h", "H": showsTime = true
            default: if character == "%" || character.isCurrencySymbol { unit.append(character) }
            }
        }
        showsTime = showsTime && (isDate || code.contains(":"))
        unit = isDate ? "" : unit.split(separator: " ").joined(separator: " ")
    }
}
