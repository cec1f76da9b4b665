/// What a section of a number format shows, in the order from left to right.
enum FormatPart: Equatable {
    case date, hour, minute, second
    /// A placeholder that may be a part of a time: a digit, the cell's text, or `AM/PM`.
    case value
    case text(String)

    var isTime: Bool { [.hour, .minute, .second, .value].contains(self) }

    /// - Parameter isNumber: whether the section formats a number, so that its letters are not placeholders.
    static func all(of tokens: [FormatToken], isNumber: Bool) -> [FormatPart] {
        let hasDate = !isNumber && tokens.contains { $0.isCode(in: "dDyY") }
        var parts: [FormatPart] = []
        for (index, token) in tokens.enumerated() {
            var part: FormatPart
            switch token {
            case .literal(let text): part = .text(text)
            case .keyword(let word): part = word.hasPrefix("aaa") || (word == "e-" && hasDate) ? .date : .value
            case .bracket(let text):
                guard let elapsed = ["h": hour, "m": minute, "s": second][String(Set(text))] else { continue }
                part = elapsed
            case .code(let character): part = FormatPart(character, isNumber: isNumber, hasDate: hasDate)
            }
            // `m` is the month, unless it follows the hours or precedes the seconds.
            if part == .minute, token.isCode(in: "mM"), parts.last != .minute {
                let previous = parts.last { $0 == .date || $0.isTime }
                let next = tokens[index...].first { $0.isCode(in: "dDyYhHsS") }
                if previous != .hour, next?.isCode(in: "sS") != true { part = .date }
            }
            if case .text(let text) = part, case .text(let start)? = parts.last {
                parts[parts.count - 1] = .text(start + text)
            } else if part != parts.last, part != .text("") {
                parts.append(part)
            }
        }
        return parts
    }

    private init(_ character: Character, isNumber: Bool, hasDate: Bool) {
        switch character.lowercased() {
        case "0", "#", "?", "@": self = .value
        case _ where isNumber: self = .text(String(character))
        case "d", "y": self = .date
        // The era, the year of the era and the Buddhist year. In upper case, the letters are more likely a zone's.
        case "g", "e", "b": self = hasDate && character.isLowercase ? .date : .text(String(character))
        case "h": self = .hour
        case "m": self = .minute
        case "s": self = .second
        default: self = .text(String(character))
        }
    }
}
