import CarameloContract

/// Reads amounts as people, spreadsheets and databases write them. An amount may have a mark of this currency, but not
/// a mark of another currency.
extension Currency {
    /// Reads `395600`, `$ 395.600,50`, `COP 395,600.50` and `1'450.000`, in hundredths; nil for anything else.
    ///
    /// A mark before one or two final digits is the decimal mark. A single mark before three digits separates
    /// thousands if the currency ``hasNegligibleCents``. In other currencies such an amount is ambiguous.
    package func read(_ text: String) -> Int? { number(in: text).flatMap(Self.hundredths) }

    /// Reads an amount that somebody types to set a price. It refuses amounts that would be rounded, and ambiguous
    /// amounts such as `1.234`.
    package func read(typed text: String) -> Int? {
        number(in: text.hasSuffix(".") ? String(text.dropLast()) : text).flatMap(Self.exactHundredths)
    }

    /// Why a text is not read, as the end of a sentence; nil if the text does not look like an amount.
    package func problem(ofAmount text: String) -> String? {
        if let mark = Self.marks(around: text).first(where: { !isMarked(by: $0) && Self.isMark($0) }) {
            return "is in \(mark), but amounts must be in \(fullName) and are never converted"
        }
        guard let number = unmarked(text), hasTwoReadings(number) else { return nil }
        let digits = number.filter(\.isNumber)
        return "may have thousands or decimals: write \(digits), or at most two decimals"
    }

    /// The digits and separators of an amount; nil if the amount is ambiguous or has the mark of another currency.
    private func number(in text: String) -> String? { unmarked(text).flatMap { hasTwoReadings($0) ? nil : $0 } }

    private func unmarked(_ text: String) -> String? {
        let (before, number, after) = Self.parts(of: text)
        guard [before, after].allSatisfy({ $0.isEmpty || isMarked(by: $0) }) else { return nil }
        return Self.withPlainMarks(number)
    }

    /// `89,900` and `1.234`
    private func hasTwoReadings(_ number: String) -> Bool {
        let groups = number.split(omittingEmptySubsequences: false) { ".,".contains($0) }
        return !hasNegligibleCents && groups.count == 2 && (1...3).contains(groups[0].count) && groups[0] != "0"
            && groups[1].count == 3 && groups.joined().allSatisfy(\.isNumber)
    }

    private static func hundredths(_ number: String) -> Int? {
        let characters = number[...]
        guard characters.contains(where: \.isNumber) else { return nil }
        // `1.208E+06`, as programs write large numbers.
        if characters.contains(where: { "eE".contains($0) }) {
            return Double(characters).flatMap { Int(exactly: ($0 * 100).rounded()) }
        }
        guard let last = characters.lastIndex(where: { ".,".contains($0) }) else { return whole(characters) * 100 }
        let start = characters[..<last]
        let end = characters[characters.index(after: last)...]
        let mark = characters[last]
        // Whether it is the decimal mark: there is only one, and what follows is no group of thousands.
        let isGroup = end.count == 3 && !start.isEmpty && start != "0" && (start.contains(mark) || start.count <= 3)
        if isGroup && !start.contains(where: { ".,".contains($0) && $0 != mark }) {
            return ungrouped(start, by: mark).flatMap { whole(($0 + end)[...]) } * 100
        }
        guard !start.contains(mark), !end.isEmpty, let decimals = whole(end.prefix(3)),
            end.allSatisfy({ $0.isASCII && $0.isNumber }),
            let units = whole((ungrouped(start, by: mark == "." ? "," : ".") ?? "-")[...])
        else { return nil }
        // In thousandths, to round what calculations leave behind: 0.30000000000000004.
        let thousandths = decimals * [100, 10, 1][min(end.count, 3) - 1]
        return units * 100 + (thousandths + 5) / 10
    }

    private static func exactHundredths(_ text: String) -> Int? {
        let marks = text.filter { ".,".contains($0) }
        let decimals = text.reversed().prefix { !".,".contains($0) }.count(where: \.isNumber)
        let isGrouped = decimals == 3 && marks != "." && Set(marks).count == 1
        guard marks.isEmpty || decimals < 3 || isGrouped, !text.contains(where: { "eE".contains($0) }),
            text.first != ".",
            let amount = hundredths(text)
        else { return nil }
        // A group of thousands, unless it was read as decimals: `1234,500`.
        return isGrouped && amount != whole(text.filter(\.isNumber)[...]) * 100 ? nil : amount
    }

    /// Removes spaces and apostrophes. The Colombian apostrophe for millions, as in `1'450.000`, is replaced by
    /// the mark that separates the thousands.
    /// - Returns: nil if a space or an apostrophe between digits does not clearly separate groups of three.
    private static func withPlainMarks(_ text: String) -> String? {
        let parts = text.split { $0.isWhitespace || "'’‘´`′ʼ".contains($0) }
        let groups = parts.indices.dropFirst().filter {
            parts[$0 - 1].last?.isNumber == true && parts[$0].first?.isNumber == true
        }
        guard groups.allSatisfy({ parts[$0].prefix(while: \.isNumber).count == 3 }) else { return nil }
        guard groups.count == 1, let index = groups.first, let mark = parts[index].dropFirst(3).first,
            parts[index].dropFirst(4).prefix(while: \.isNumber).count == 3
        else { return parts.joined() }
        // `450 000,000` may have three decimals.
        if parts[index].base[parts[index - 1].endIndex].isWhitespace { return nil }
        return parts[..<index].joined() + String(mark) + parts[index...].joined()
    }

    /// Removes the marks between groups of three digits; nil for other groups.
    private static func ungrouped(_ text: Substring, by mark: Character) -> String? {
        let groups = text.split(separator: mark, omittingEmptySubsequences: false)
        guard groups.dropFirst().allSatisfy({ $0.count == 3 }), groups.count == 1 || (1...3).contains(groups[0].count)
        else { return nil }
        return groups.joined()
    }

    /// Up to 15 digits; an empty text is 0, as in `.50`.
    private static func whole(_ digits: Substring) -> Int? {
        guard digits.utf8.count <= 15, digits.utf8.allSatisfy({ (0x30...0x39).contains($0) }) else { return nil }
        return digits.isEmpty ? 0 : Int(digits)
    }
}

private func * (amount: Int?, factor: Int) -> Int? { amount.map { $0 * factor } }
