/// Text that a number format shows beside a date or a time, and that may change its meaning, such as `CET` or `+1`.
///
/// Any text counts, unless it is known to be an ordinary part of a date or a time.
package struct TimeAnnotation: Sendable, Equatable {
    package let text: String
    /// Whether the cell certainly shows the text after the time, and shows no other annotation.
    package var isSuffix = false

    /// The words for hours, minutes and seconds, and the words that introduce a time or a date.
    private static let ordinaryWords = Set(
        """
        h hh hr hrs hs hour hours hora horas heure heures ora ore uhr uur u std godz hod óra val saat giờ ч год \
        m min mins s sec seg sek мин с 時 时 点 點 分 秒 시 분 초 น \
        at on a à às la las les alle um om kl klo plkst o v в о den der le el lúc เวลา года року година године
        """.split(separator: " "))
    private static let punctuation = ".,:/-–()[]'’|·：，、،\u{200E}\u{200F}"
}

extension TimeAnnotation {
    /// Finds the annotation in a section of a number format; nil if the section has none.
    init?(in parts: [FormatPart]) {
        let hasTime = parts.contains(where: \.isTime)
        var found: [Int: String] = [:]
        for case (let index, .text(let text)) in parts.enumerated() {
            let before = index > 0 ? parts[index - 1] : nil
            let after = index + 1 < parts.count ? parts[index + 1] : nil
            if !Self.isOrdinary(text, between: before, after, hasTime: hasTime) { found[index] = text }
        }
        if found.isEmpty { return nil }
        text = found.sorted { $0.key < $1.key }.flatMap { $0.value.split(whereSeparator: \.isWhitespace) }
            .joined(separator: " ")
        isSuffix = Array(found.keys) == [parts.count - 1] && parts.dropLast().last?.isTime == true
    }

    private static func isOrdinary(_ text: String, between before: FormatPart?, _ after: FormatPart?, hasTime: Bool)
        -> Bool
    {
        guard text.allSatisfy({ $0.isLetter || $0.isWhitespace || punctuation.contains($0) }) else { return false }
        // ISO 8601 separates the date from the time in this way.
        if text == "T", before == .date, after?.isTime == true { return true }
        // Languages have too many words inside a date to list them, as in `d" de "mmmm` and `yyyy". gada "d`.
        let isInsideDate = !hasTime || (before == .date && after == .date)
        let words = text.split { !$0.isLetter }
        return words.enumerated().allSatisfy { index, word in
            if ordinaryWords.contains(word.lowercased()[...]) {
                // `a` and `m` are ordinary words, but `a. m.` is not.
                return words.map { $0.lowercased() } != ["a", "m"]
            }
            // The unit of a date's last part, as in `yyyy" г."` and `d"日"`.
            let isUnit = before == .date && index == 0 && word.count == 1
            let mayBeZone =
                word.allSatisfy { $0.isASCII && $0.isUppercase } || ["z", "utc", "gmt"].contains(word.lowercased())
            return (isInsideDate || isUnit) && !mayBeZone
        }
    }
}
