import CarameloContract
import CarameloLanguages

/// The tokenizer, which converts words into terms. Prepositions, numbers and articles become attributes of the
/// following term.
struct TermScanner {
    private(set) var terms: [Term] = []
    private(set) var features: Set<TokenizedQuestion.Feature> = []

    private let words: [Word]
    private let places: Places
    private let currencyNames: CurrencyNames
    private let today: Day
    private let isEnglish: Bool
    private let isComparison: Bool
    private var index = 0
    /// The attributes collected so far for the next term.
    private var next = Term()
    /// The next term's preposition, possessive and number, as they appear in its text.
    private var prepositionWord = ""
    private var possessiveWord = ""
    private var numberWord: String?

    init(_ question: String, places: Places, currency: Currency, today: Day) {
        words = Word.of(question)
        self.places = places
        currencyNames = CurrencyNames(currency)
        self.today = today
        isEnglish = Language.of([question]) == .english
        isComparison = words.contains { Vocabulary.entry(of: $0.folded)?.concepts == [.comparison] }
    }

    mutating func scan() {
        if Self.beginsFollowUp(words) { features.insert(.followUp) }
        while index < words.count {
            index += step()
            guard words[index - 1].endsClause else { continue }
            endPhrase()
            next.isJoined = true
        }
        endPhrase()
    }

    /// Reads the token at the current word, and returns the number of words that were read.
    private mutating func step() -> Int {
        let word = words[index]
        if word.isEmail { return add(.email(word.text), length: 1) }
        if let (name, length) = places.place(at: words[index...]) { return add(.place(name), length: length) }
        if let (period, length) = Period.at(index, of: words, today: today, isComparison: isComparison) {
            return add(.period(period), length: length)
        }
        if isID(word) { return add(.id(word.text), length: 1) }
        if let length = currencyNames.lengthOfUnit(at: index, of: words) { return length }
        if let (concepts, length) = Vocabulary.phrase(at: words[index...]) {
            if !concepts.isEmpty { words[index..<index + length].forEach { recordFeatures($0, concepts) } }
            return concepts.isEmpty ? length : add(concepts, length: length)
        }
        if let number = word.number {
            endNumber()
            next.count = number
            numberWord = word.text
        } else if let preposition = Preposition(word.folded), !(isEnglish && word.folded == "a") {
            begin(preposition, word)
        } else if var concepts = Vocabulary.entry(of: word.folded)?.concepts {
            recordFeatures(word, concepts)
            if word.isPastVerb(about: concepts) { concepts.remove(.imperative) }
            if word.isFutureVerb { terms.append(Term(text: word.text, concepts: [.will])) }
            if !concepts.isEmpty { return add(concepts, length: 1) }
        } else if isFunctionWord {
            recordFeatures(word, [])
            readFunctionWord(word.folded)
        } else {
            let isModifier = Language.allCases.contains { FunctionWords.has(word.folded, in: $0) }
            let (concepts, isGuess) = isModifier ? ([], false) : Vocabulary.concepts(near: word.folded)
            next.isGuess = isGuess
            return add(concepts, length: 1)
        }
        return 1
    }

    /// Whether the current word can be ignored. This may depend on the preceding word, as in `look up` and `all but`.
    private var isFunctionWord: Bool {
        let before = index > 0 ? words[index - 1].folded : ""
        switch words[index].folded {
        case "up":
            return ["look", "sum"].contains(before) || terms.last?.isAbout(.next, .list, .full, .bringing) == true
        case "but": return before != "all" && !before.hasPrefix("every") && terms.last?.isAbout(.destinations) != true
        case let word: return FunctionWords.contains(word)
        }
    }

    /// Directly after `booking` or `flight`, a number or a code without digits is an id, too.
    private func isID(_ word: Word) -> Bool {
        if word.isID { return true }
        let before = words[..<index].last { !["number", "numero", "id", "no"].contains($0.folded) }?.folded ?? ""
        guard word.canBeID, Word.bookingNouns.contains(before) || ["flight", "vuelo"].contains(before) else {
            return false
        }
        let isCode = word.text.count >= 5 && word.text.allSatisfy(\.isUppercase)
        return Int(word.text) != nil || word.text.contains { "-_".contains($0) }
            || (isCode && words.contains { $0.text.contains(where: \.isLowercase) })
    }

    private mutating func recordFeatures(_ word: Word, _ concepts: Set<Concept>) {
        features.formUnion(word.features(about: concepts))
    }

    // MARK: Function words

    private mutating func begin(_ preposition: Preposition, _ word: Word) {
        endPhrase()
        // `por un vuelo` is `for a flight`, `por vuelo` is `per flight`.
        let following = index + 1 < words.count ? words[index + 1].folded : ""
        let isFor = word.folded == "por" && ["un", "una", "el", "la", "los", "las", "mi"].contains(following)
        next.preposition = isFor ? .toward : preposition
        prepositionWord = word.text
    }

    private mutating func readFunctionWord(_ word: String) {
        endNumber()
        let staysAsked = next.isInterrogative && word == "se" && terms.isEmpty
        next.isInterrogative = staysAsked || ["which", "what", "que", "cual", "cuales"].contains(word)
        switch word {
        case "a", "an", "un", "una": next.count = 1
        case "my", "mi", "mis":
            next.isPossessive = true
            possessiveWord = word
        case "and", "or", "y", "e", "o", "u", "but", "pero":
            endPhrase()
            next.isJoined = true
        default: break
        }
    }

    /// Emits a pending number as a separate term, because no noun follows the number.
    private mutating func endNumber() {
        guard let text = numberWord, let number = next.count else { return }
        numberWord = nil
        next.count = nil
        // Ignore the pronoun in `Which one is cheaper?`.
        if number != 1 || next.preposition != nil { append(text) { $0.value = .number(number) } }
    }

    /// Ends the current phrase. A modifying preposition without an object, as in `Where do you fly from?`, becomes an
    /// unknown term.
    private mutating func endPhrase() {
        endNumber()
        if !Preposition.neutral.contains(next.preposition) { terms.append(Term(text: prepositionWord)) }
        next = Term(isJoined: next.isJoined)
    }

    // MARK: Terms

    private mutating func add(_ value: Term.Value, length: Int) -> Int {
        endNumber()
        next.count = nil
        append(text(length)) { $0.value = value }
        return length
    }

    private mutating func add(_ concepts: Set<Concept>, length: Int) -> Int {
        // In `no llevo mascota` the negation belongs to the pet.
        if next.preposition == .without, !concepts.isDisjoint(with: [.bringing, .user]) {
            terms.append(Term(text: text(length), concepts: concepts))
        } else {
            append(text(length)) { $0.concepts = concepts }
        }
        return length
    }

    private mutating func append(_ text: String, _ fill: (inout Term) -> Void) {
        var term = next
        fill(&term)
        let parts = [
            Preposition.neutral.contains(term.preposition) ? nil : prepositionWord,
            term.isPossessive ? possessiveWord : nil, numberWord, text,
        ]
        term.text = parts.compactMap(\.self).joined(separator: " ")
        // In `without a pet or the promotion`, the preposition applies to both terms.
        if term.isJoined, term.preposition == nil, let last = terms.last {
            let areOptions = last.isAbout(.pet, .promotion) && term.isAbout(.pet, .promotion)
            let arePlaces = last.place != nil && term.place != nil
            if areOptions || arePlaces { term.preposition = last.preposition }
        }
        terms.append(term)
        next = Term()
        numberWord = nil
    }

    private func text(_ length: Int) -> String { words[index..<index + length].map(\.text).joined(separator: " ") }

    private static func beginsFollowUp(_ words: [Word]) -> Bool {
        let start = words.prefix(2).map(\.folded)
        return ["y", "e", "o", "and", "or", "entonces", "then"].contains(start.first ?? "")
            || [["what", "about"], ["how", "about"], ["what", "if"]].contains(start)
    }
}
