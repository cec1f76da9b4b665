import CarameloContract

/// A word of a question.
struct Word: Sendable, Equatable {
    /// The word as it was typed, without surrounding punctuation.
    let text: String
    /// The normalized form: the letters and digits in lower case, without accents.
    let folded: String
    /// Whether a comma or the end of a sentence follows.
    var endsClause = false

    /// The symbols that are separate words.
    private static let signs = "%$€£<>"
    /// The nouns that a booking's id follows.
    static let bookingNouns: Set = ["booking", "reservation", "request", "reserva", "reservacion", "solicitud"]

    /// Splits a question into words. An id or an e-mail address stays one word.
    static func of(_ question: String) -> [Word] {
        var spaced = ""
        for character in question {
            switch character {
            case "’", "´", "`": spaced += "'"
            case "&": spaced += " and "
            case "→": spaced += " to "
            case _ where signs.contains(character): spaced += " \(character) "
            case _ where ",;?¿!¡".contains(character): spaced += ", "
            default: spaced.append(character)
            }
        }
        var words: [Word] = []
        for part in spaced.split(whereSeparator: \.isWhitespace) {
            words += split(part, isAfterBooking: words.last.map { bookingNouns.contains($0.folded) } ?? false)
            if !words.isEmpty, part.last == "," || part.last == "." { words[words.count - 1].endsClause = true }
        }
        return words
    }

    private static func split(_ part: Substring, isAfterBooking: Bool) -> [Word] {
        if part.count == 1, signs.contains(part) { return [Word(text: String(part), folded: String(part))] }
        var text = String(part.drop(while: isPunctuation).reversed().drop(while: isPunctuation).reversed())
        var following: [String] = []
        if let ending = ["'s", "'re", "'ve", "'d", "'m", "'ll"].first(where: text.lowercased().hasSuffix) {
            text = String(text.dropLast(ending.count))
            following = ending == "'ll" ? ["will"] : []
        }
        let isWhole = isAfterBooking || text.contains { $0.isNumber || $0 == "@" }
        let pieces = isWhole ? [text] : text.split { "-–/.:".contains($0) }.map(String.init)
        return (pieces + following).map { Word(text: $0, folded: Text.folded($0)) }.filter { !$0.folded.isEmpty }
    }

    private static func isPunctuation(_ character: Character) -> Bool { !character.isLetter && !character.isNumber }

    /// Whether the word is a valid id for a booking or a flight.
    var canBeID: Bool {
        text.utf8.count <= 64 && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "._-".contains($0)) }
    }

    /// Whether the word is an id regardless of its context. Such a word mixes digits with other characters, and is not
    /// a quantity such as `9am` or `1.000`.
    var isID: Bool {
        let unit = text.drop { $0.isNumber || $0 == "." }
        let isQuantity = unit.count <= 3 && unit.count < text.count && unit.allSatisfy(\.isLetter)
        return canBeID && text.contains(where: \.isNumber) && !isQuantity
    }

    var isEmail: Bool {
        let parts = text.split(separator: "@", omittingEmptySubsequences: false)
        return parts.count == 2 && !parts[0].isEmpty && parts[1].contains(".")
    }

    /// The word's value if it is an integer, in digits or spelled out. The Spanish `un` is excluded, because it is an
    /// article.
    var number: Int? { Int(text) ?? Self.numbers[folded] }

    private static let numbers = Dictionary(
        uniqueKeysWithValues: [
            1: "uno one", 2: "dos two", 3: "tres three", 4: "cuatro four", 5: "cinco five", 6: "seis six",
            7: "siete seven", 8: "ocho eight", 9: "nueve nine", 10: "diez ten", 11: "once eleven", 12: "doce twelve",
            14: "catorce fourteen", 15: "quince fifteen", 20: "veinte twenty", 30: "treinta thirty",
            60: "sesenta sixty", 90: "noventa ninety",
        ].flatMap { number, names in names.entries.map { ($0, number) } })
}

extension String {
    /// The string split at white space.
    var entries: [String] { split(whereSeparator: \.isWhitespace).map(String.init) }
}
