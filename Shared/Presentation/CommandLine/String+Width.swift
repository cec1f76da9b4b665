extension String {
    /// The width on a terminal: two columns for a wide character, and one column for any other character.
    package var columns: Int { reduce(0) { $0 + ($1.isWide ? 2 : 1) } }

    /// Pads the text with spaces to `width` columns. Pass `onLeft` to right-align a number.
    package func padded(to width: Int, onLeft: Bool = false) -> String {
        let space = String(repeating: " ", count: max(0, width - columns))
        return onLeft ? space + self : self + space
    }

    /// Truncates the text to `width` columns, ending with an ellipsis.
    package func cut(to width: Int) -> String {
        guard columns > width else { return self }
        var kept = ""
        var used = 0
        for character in self {
            used += character.isWide ? 2 : 1
            if used >= width { break }
            kept.append(character)
        }
        return kept + "…"
    }
}

extension Character {
    /// Whether the character takes two columns, as East Asian ideographs, syllables, full-width forms and emoji do.
    fileprivate var isWide: Bool {
        guard let scalar = unicodeScalars.first else { return false }
        switch scalar.value {
        case 0x1100...0x115f, 0x2e80...0xa4cf, 0xac00...0xd7a3, 0xf900...0xfaff, 0xfe30...0xfe6f, 0xff00...0xff60,
            0xffe0...0xffe6, 0x1f300...0x1faff, 0x20000...0x3fffd:
            return true
        default:
            return scalar.properties.isEmojiPresentation
        }
    }
}
