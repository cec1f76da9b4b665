/// Reads amounts in pesos as people, spreadsheets and databases write them.
public enum Amount {
    /// Reads `395600`, `$ 395.600,50`, `COP 395,600.50` and `1'450.000`, in hundredths; nil for anything else.
    ///
    /// A mark before one or two final digits is the decimal mark. A single mark before three digits separates
    /// thousands, because pesos have no thousandths.
    public static func hundredths(_ text: String) -> Int? {
        guard var characters = withPlainMarks(text)?[...] else { return nil }
        for currency in ["COP", "cop"] {
            if characters.hasPrefix(currency) { characters = characters.dropFirst(3) }
            if characters.hasSuffix(currency) { characters = characters.dropLast(3) }
        }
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
            let pesos = whole((ungrouped(start, by: mark == "." ? "," : ".") ?? "-")[...])
        else { return nil }
        // In thousandths, to round what calculations leave behind: 0.30000000000000004.
        let thousandths = decimals * [100, 10, 1][min(end.count, 3) - 1]
        return pesos * 100 + (thousandths + 5) / 10
    }

    /// Reads an amount that somebody types to set a price. It refuses amounts that would be rounded, and ambiguous ones
    /// such as `1.234`.
    public static func typed(_ text: String) -> Int? {
        guard let text = withPlainMarks(text.hasSuffix(".") ? String(text.dropLast()) : text) else { return nil }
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

    /// Removes `$`, spaces and apostrophes. The Colombian apostrophe for millions, as in `1'450.000`, is replaced by
    /// the mark that separates the thousands.
    /// - Returns: nil if a space or an apostrophe between digits does not clearly separate groups of three.
    private static func withPlainMarks(_ text: String) -> String? {
        let parts = text.filter { $0 != "$" }.split { $0.isWhitespace || "'’‘´`′ʼ".contains($0) }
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
