import CarameloContract

/// A unit of a comment for ``SentimentAnalysis``: a word or phrase from the lexicon `words.tsv`, an unknown word, or a
/// boundary between clauses.
enum CommentToken {
    /// Punctuation or a line break, which ends the scope of a negator.
    case boundary
    /// A word such as "not".
    case negator(topics: [CommentTopic])
    /// Any other word or phrase. `hasNegator` is true if the phrase contains a negator, and must not be negated again.
    case term(weight: Double, topics: [CommentTopic], hasNegator: Bool)

    private struct Entry {
        /// Nil for a negator.
        let weight: Double?
        let topics: [CommentTopic]
    }

    /// The lexicon. A key is a word, a phrase, an emoji or a `prefix*`.
    private static let table: [String: Entry] = {
        var table: [String: Entry] = [:]
        for line in Embedded.words_tsv.split(separator: "\n").dropFirst() {
            let parts = line.split(separator: "\t", omittingEmptySubsequences: false)
            let topics = parts.count > 2 ? parts[2].split(separator: ",") : []
            table[String(parts[0])] = Entry(
                weight: parts[1] == "not" ? nil : Double(parts[1]) ?? 0,
                topics: topics.compactMap { CommentTopic(rawValue: String($0)) })
        }
        return table
    }()

    /// The length of the longest `prefix*`. Trying longer prefixes would take quadratic time for a long word.
    private static let longestPrefix = table.keys.filter { $0.hasSuffix("*") }.map { $0.utf8.count - 1 }.max() ?? 0

    /// Splits a text into tokens. Phrases of three or two words take precedence over single words.
    static func of(_ text: String) -> [CommentToken] {
        let words = split(text)
        var tokens: [CommentToken] = []
        var index = 0
        while index < words.count {
            if words[index].count == 1, punctuation.contains(words[index]) {
                tokens.append(.boundary)
                index += 1
                continue
            }
            let phrase = [3, 2].first {
                index + $0 <= words.count && table[words[index..<index + $0].joined(separator: " ")] != nil
            }
            let length = phrase ?? 1
            tokens.append(
                token(phrase == nil ? entry(of: words[index]) : words[index..<index + length].joined(separator: " ")))
            index += length
        }
        return tokens
    }

    private static func token(_ name: String?) -> CommentToken {
        guard let name, let entry = table[name] else { return .term(weight: 0, topics: [], hasNegator: false) }
        guard let weight = entry.weight else { return .negator(topics: entry.topics) }
        let hasNegator = name.split(separator: " ").contains { table[String($0)].map { $0.weight == nil } ?? false }
        return .term(weight: weight, topics: entry.topics, hasNegator: hasNegator)
    }

    /// The lexicon key for a single word. The candidates are the word itself, then its longest prefix, and then the
    /// word with fewer repeated letters.
    private static func entry(of word: String) -> String? {
        if table[word] != nil { return word }
        for length in stride(from: min(word.utf8.count, longestPrefix), to: 2, by: -1) {
            let prefix = word.prefix(length) + "*"
            if table[String(prefix)] != nil { return String(prefix) }
        }
        for length in [2, 1] {
            let shorter = withRuns(word, cutTo: length)
            if shorter != word, let found = entry(of: shorter) { return found }
        }
        return nil
    }

    /// Shortens each run of three or more equal letters to `length` letters.
    private static func withRuns(_ word: String, cutTo length: Int) -> String {
        var result = ""
        var rest = word[...]
        while let letter = rest.first {
            let run = rest.prefix { $0 == letter }
            result += run.count >= 3 ? run.prefix(length) : run
            rest = rest.dropFirst(run.count)
        }
        return result
    }

    private static let punctuation: Set = [".", ",", ";", ":", "!", "?", "(", ")", "¡", "¿", "…", "\n"]

    /// Splits a text into words, punctuation marks and emoji. The words are in lower case, without accents and
    /// apostrophes.
    private static func split(_ text: String) -> [String] {
        var words: [String] = []
        var word = ""
        func end() {
            if !word.isEmpty { words.append(word) }
            word = ""
        }
        for scalar in text.unicodeScalars {
            switch scalar.value {
            case 0x27, 0x60, 0xB4, 0x2018, 0x2019, 0x300...0x36F: continue
            case 0x2600...0x27BF, 0x1F300...0x1FAFF:
                end()
                words.append(String(scalar))
            default:
                if let letter = folded(scalar) {
                    word.unicodeScalars.append(letter)
                } else {
                    end()
                    if punctuation.contains(String(scalar)) { words.append(String(scalar)) }
                }
            }
        }
        end()
        return words
    }

    /// The letter in lower case and without its accent, or the digit; nil for any other character.
    private static func folded(_ scalar: Unicode.Scalar) -> Unicode.Scalar? {
        switch scalar {
        case "a"..."z", "0"..."9": scalar
        case "A"..."Z": Unicode.Scalar(scalar.value + 32)
        default: foldedLetters[scalar]
        }
    }

    private static let foldedLetters: [Unicode.Scalar: Unicode.Scalar] = {
        let pairs = zip("áàâäãåéèêëíìîïóòôöõúùûüñçý".unicodeScalars, "aaaaaaeeeeiiiiooooouuuuncy".unicodeScalars)
        var letters = Dictionary(uniqueKeysWithValues: pairs.map { ($0, $1) })
        // In Latin-1, the code point of a capital letter is 32 less than that of the small letter.
        for (letter, folded) in letters { letters[Unicode.Scalar(letter.value - 32) ?? letter] = folded }
        return letters
    }()
}
