import CarameloContract

/// Recognises the installation's currency in a text.
///
/// Any other currency in a question remains an unknown word, so the question is refused. Amounts are never converted.
struct CurrencyNames {
    /// The English and Spanish names and the symbols of currencies, each with the codes of the currencies that it can
    /// mean. Every currency is also recognised by its code.
    private static let names: [(words: [String], codes: [String])] = [
        ("pesos", "ARS COP CUP DOP MXN PHP UYU"),
        ("euro euros €", "EUR"),
        ("dollar dollars dolar dolares", "AUD BBD BSD BZD CAD FJD HKD JMD NZD SGD TTD TWD USD XCD"),
        ("$", "ARS AUD CAD MXN NZD USD UYU"),
        ("pounds libras", "EGP GBP"),
        ("£", "GBP"),
        ("francs francos", "CHF"),
        ("reais reales", "BRL"),
        ("soles", "PEN"),
    ].map { (words: String, codes: String) in (words.entries, codes.entries) }

    private let currency: Currency

    init(_ currency: Currency) { self.currency = currency }

    /// Whether a word is the name, the sign or the code of another currency.
    func namesAnother(_ word: Word) -> Bool {
        !namesOwn(word) && (Currency(word.text) != nil || Self.names.contains { $0.words.contains(word.folded) })
    }

    /// Recognises words that merely ask for amounts in the installation's currency, and can be skipped: `in euros`, or
    /// a final `EUR` or `€`. The currency in `for 100 €` or `how many euros` affects the meaning, and is not skipped.
    /// - Returns: the number of words to skip, or nil if no such phrase begins at `index`.
    func lengthOfUnit(at index: Int, of words: [Word]) -> Int? {
        let position = Self.isPreposition(words[index]) ? index + 1 : index
        guard position > 0, position < words.count, namesOwn(words[position]) else { return nil }
        let (before, unit) = (words[position - 1], words[position])
        let isLast = unit.endsClause || position == words.count - 1
        guard isLast || words[position + 1].number == nil else { return nil }
        // The preposition may belong to the preceding phrase, as in `take in euros`.
        if Self.isPreposition(before) { return position - index + 1 }
        let isCounted = before.number != nil || ["many", "cuantos"].contains(before.folded)
        let isSymbol = unit.text.uppercased() == currency.code || unit.text.count == 1
        return isLast && isSymbol && !isCounted ? 1 : nil
    }

    private func namesOwn(_ word: Word) -> Bool {
        if word.text == currency.code { return true }
        // In lower case, codes such as ALL and TOP are ordinary words.
        if word.folded == currency.code.lowercased() {
            return Vocabulary.entry(of: word.folded) == nil && !FunctionWords.contains(word.folded)
        }
        return Self.names.contains { $0.words.contains(word.folded) && $0.codes.contains(currency.code) }
    }

    private static func isPreposition(_ word: Word) -> Bool { word.folded == "in" || word.folded == "en" }
}
