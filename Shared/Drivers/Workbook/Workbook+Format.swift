extension Workbook {
    /// The aspects of a cell's formatting that affect the meaning of its value.
    package struct Format: Sendable, Equatable {
        /// Whether the value is a number that is shown as a date.
        package var isDate = false
        /// Whether the format shows a time of day. The cell's text does not always reveal this, because it omits
        /// midnight.
        package var showsTime = false
        /// Whether the hours do not start again at midnight, as in `[h]:mm`.
        package var showsElapsedHours = false
        /// The text that the format adds after a time, such as `UTC` or `+1`.
        package var timeSuffix = ""
        /// The unit that is shown beside a number, such as `%`, `€` or `USD`.
        package var unit = ""
        /// Whether the text, or a part of it, is struck through.
        package var isStruck = false
        /// Whether the cell is merged with the cell above, and repeats that cell's value.
        package var isMerged = false

        package init() {}
    }
}

extension Workbook.Format {
    /// Interprets a built-in number format (ECMA-376, 18.8.30), including the East Asian date formats.
    init(builtIn id: Int) {
        self.init()
        isDate = [14...17, 22...22, 27...36, 50...58].contains { $0.contains(id) }
        showsTime = (18...22).contains(id) || id == 46
        showsElapsedHours = id == 46
        if id == 9 || id == 10 { unit = "%" }
    }

    /// Interprets a custom number format such as `#,##0.00 [$€-407]`.
    /// A format counts as a date only if it shows a day or a year.
    init(code: String) {
        self.init()
        // Apply Excel's length limit, because the regular expression can take quadratic time.
        let code = code.prefix(255)
        var rest = code
        // In a format with digit placeholders, a letter is literal text even without quotes, as in `0.00 zł`.
        let bare = code.replacing(/"[^"]*"|\[[^\]]*\]|[\\*_]./, with: "").prefix { $0 != ";" }
        let isNumber = bare.contains { "0#?".contains($0) } && !bare.contains(":")
        // The length of `unit` at the last placeholder of a time.
        var unitAtTime = 0
        // Read only the first section. The other sections format negative numbers, zero and text.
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
            // The next character is only padding.
            case "*", "_": rest = rest.dropFirst()
            case _ where character.lowercased() == "e" && (rest.first == "+" || rest.first == "-"): break
            case _ where isNumber && character.isLetter: unit.append(character)
            case "d", "D", "y", "Y": isDate = true
            case "h", "H": showsTime = true
            case "m", "M", "s", "S": unitAtTime = unit.count
            default: if character == "%" || character.isCurrencySymbol { unit.append(character) }
            }
        }
        showsTime = showsTime && (isDate || code.contains(":"))
        // Any section may apply, because a section can have a condition.
        showsElapsedHours = showsTime && code.lowercased().contains("[h")
        if showsTime { timeSuffix = unit.dropFirst(unitAtTime).split(separator: " ").joined(separator: " ") }
        unit = isDate ? "" : unit.split(separator: " ").joined(separator: " ")
    }
}
