import CarameloContract
import CarameloPostgres

/// The words, or beginnings of words, that a name must have, in any order, letter case and accents.
///
/// PostgreSQL can't fold accents without an extension, and its letter case depends on the locale. So it only picks
/// candidates, by patterns in ASCII. ``match(_:)`` decides.
struct NameWords: Sendable {
    private let words: Set<String>

    /// `nil` if the text has no letter or digit.
    init?(_ text: String) {
        words = Set(Self.words(of: Text.withoutCaseAndAccents(text)))
        if words.isEmpty { return nil }
    }

    /// Whether each word begins a word of the name. `O'Brien` has `o`, `brien` and `obrien`.
    func match(_ name: String) -> Bool {
        let name = Text.withoutCaseAndAccents(name)
        let joined = name.split(whereSeparator: \.isWhitespace).map { Self.words(of: String($0)).joined() }
        let parts = Self.words(of: name) + joined
        return words.allSatisfy { word in parts.contains { $0.utf8.starts(with: word.utf8) } }
    }

    /// A condition that each matching booking meets, and few others do. The longest words are likely the rarest.
    var condition: PostgresStatement {
        let longest = words.sorted { ($0.count, $0) > ($1.count, $1) }.prefix(3)
        return #"passenger_name COLLATE "C" ~ ALL(\#(longest.map(Self.pattern))::text[])"#
    }

    /// A regular expression for the start of a word. Any character outside ASCII may stand for any letter. Combining
    /// accents and punctuation may stand between two letters.
    private static func pattern(of word: String) -> String {
        let letters = word.unicodeScalars.prefix(16).map { letter in
            letter.isASCII ? "(?:[\(letter)\(letter.properties.uppercaseMapping)]|[^ -~])" : "[^ -~]"
        }
        return "(?:^|[^0-9A-Za-z])" + letters.joined(separator: "[^0-9A-Za-z ]*")
    }

    private static func words(of folded: String) -> [String] {
        folded.unicodeScalars.split { !$0.properties.isAlphabetic && $0.properties.numericType == nil }
            .map { String($0) }
    }
}
