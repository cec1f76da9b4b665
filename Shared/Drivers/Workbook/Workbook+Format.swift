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
        /// The text that the format adds to the value, if the text may change the meaning of a date or a time.
        package var annotation: TimeAnnotation?
        /// The unit that is shown beside a number, such as `%`, `€` or `USD`.
        package var unit = ""
        /// Whether the value is shown multiplied by 100. A per cent sign in quotes is only a ``unit``.
        package var isPercentage = false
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
        isDate = [14...17, 22...22, 27...31, 34...36, 50...58].contains { $0.contains(id) }
        showsTime = [18...22, 32...33, 46...46].contains { $0.contains(id) }
        showsElapsedHours = id == 46
        isPercentage = id == 9 || id == 10
        if isPercentage { unit = "%" }
    }

    /// Interprets one section of a custom number format, such as `#,##0.00 [$€-407]`.
    /// A format counts as a date only if it shows a day or a year.
    init(section tokens: [FormatToken]) {
        self.init()
        func has(_ characters: String) -> Bool { tokens.contains { $0.isCode(in: characters) } }
        // In a format with digit placeholders, a letter is literal text even without quotes, as in `0.00 zł`.
        let isNumber = has("0#?") && !has(":")
        let parts = FormatPart.all(of: tokens, isNumber: isNumber)
        let clock = parts.filter { [.hour, .minute, .second].contains($0) }
        isDate = !isNumber && has("dDyY")
        showsTime = clock.contains(.hour) && (isDate || clock.count > 1)
        showsElapsedHours = showsTime && (tokens.contains(.bracket("h")) || tokens.contains(.bracket("hh")))
        annotation = TimeAnnotation(in: parts)
        // A format such as `hh:ss` shows another time than the cell contains.
        if showsTime, annotation == nil, ![.hour, .minute, .second].starts(with: clock) {
            annotation = TimeAnnotation(text: clock.map { "\($0)" }.joined(separator: ":"))
        }
        if isDate { return }
        isPercentage = has("%")
        for token in tokens {
            if case .literal(let text) = token { unit += text }
            guard case .code(let character) = token else { continue }
            if character == "%" || character.isCurrencySymbol || (isNumber && character.isLetter) {
                unit.append(character)
            }
        }
        unit = unit.split(separator: " ").joined(separator: " ")
    }
}
