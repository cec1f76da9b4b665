/// Normalizes error texts for grouping, by masking what differs from letter to letter.
enum ErrorSignature {
    private static let limit = 160

    /// Returns the text with numbers, ids and e-mail addresses replaced by `#`. Numbers that state a validation rule
    /// are kept (`must be 1 to 64 characters`).
    ///
    /// A single digit in a short word is kept (`UTF-8`). A word of eight or more characters that contains a digit is
    /// treated as an id (`3f0c1c5e-…`).
    static func of(_ error: String) -> String { masked(error, keepsRules: true) }

    /// Returns the grouping key. Unlike ``of(_:)``, the key also masks the numbers of validation rules.
    ///
    /// Group ids are hashes of this key and appear in links and scripts, so the masking must never change.
    static func kind(of error: String) -> String { masked(error, keepsRules: false) }

    private static func masked(_ error: String, keepsRules: Bool) -> String {
        let text = String(error.prefix(500).map { $0.isNewline ? " " : $0 })
        let words = text.split(separator: " ", omittingEmptySubsequences: false)
        let result = words.indices.map { index in
            keepsRules && isRuleConstant(words, index) ? String(words[index]) : masked(withoutAddress(words[index]))
        }
        return String(result.joined(separator: " ").prefix(limit))
    }

    /// Whether the surrounding words show that the word at `index` is a limit or an example in a validation rule.
    private static func isRuleConstant(_ words: [Substring], _ index: Int) -> Bool {
        guard words[index].contains(where: \.isNumber) else { return false }
        func word(_ distance: Int) -> String {
            let index = index + distance
            return words.indices.contains(index) ? words[index].filter { $0.isLetter || $0.isNumber }.lowercased() : ""
        }
        func isNumber(_ distance: Int) -> Bool {
            let word = word(distance)
            return !word.isEmpty && word.allSatisfy(\.isNumber)
        }
        // "1 to 64 characters"
        let startsRange = word(1) == "to" && isNumber(2)
        let endsRange = word(-1) == "to" && isNumber(-2)
        if isNumber(0), startsRange || endsRange { return true }
        // "at most 254", "larger than 65536", "up to 10", "a date like 2026-11-21", "65536 are allowed"
        let followsUpTo = word(-1) == "to" && word(-2) == "up"
        if ["most", "least", "than", "like", "rfc"].contains(word(-1)) || followsUpTo { return true }
        if word(2) == "allowed" { return true }
        // "0-9", "U+0000"
        let parts = words[index].split(separator: "-")
        let isCharacterRange = parts.count == 2 && parts.allSatisfy { $0.count == 1 }
        return isCharacterRange || words[index].hasPrefix("U+")
    }

    /// Replaces an e-mail address within a word by `#`.
    private static func withoutAddress(_ word: Substring) -> String {
        func isDelimiter(_ character: Character) -> Bool { "<>()[]\"',;:=".contains(character) }
        guard let atSign = word.firstIndex(of: "@") else { return String(word) }
        let start = word[..<atSign].lastIndex(where: isDelimiter).map(word.index(after:)) ?? word.startIndex
        let end = word[atSign...].firstIndex(where: isDelimiter) ?? word.endIndex
        guard start < atSign, word.index(after: atSign) < end else { return String(word) }
        return word[..<start] + "#" + word[end...]
    }

    /// Replaces the numbers and ids in a text by `#`.
    private static func masked(_ text: String) -> String {
        var result = ""
        var word: [Character] = []
        for character in text {
            if character.isLetter || character.isNumber || character == "-" || character == "_" {
                word.append(character)
            } else {
                result += masked(word)
                word.removeAll(keepingCapacity: true)
                result.append(character)
            }
        }
        return result + masked(word)
    }

    private static func masked(_ word: [Character]) -> String {
        let digits = word.count { $0.isNumber }
        guard digits > 0 else { return String(word) }
        if digits == word.count || word.count >= 8 { return "#" }
        guard digits > 1 else { return String(word) }
        var result = ""
        for character in word where !(character.isNumber && result.last == "#") {
            result.append(character.isNumber ? "#" : character)
        }
        return result
    }
}
