import CarameloContract
import CarameloLanguages

/// Compares the currency that a text names with the installation's.
extension ColumnUnit {
    /// The installation's currency, for messages.
    static var ownCurrency: String {
        let currency = Installation.currency
        return currency.fullName + (currency.fullName == currency.code ? "" : " (\(currency))")
    }

    /// Returns the currency that a text names, unless it is the installation's currency.
    static func foreignCurrency(in text: String) -> String? {
        if let mark = Currency.marks(in: text).first(where: { !Installation.currency.isMarked(by: $0) }) { return mark }
        // `Sol`, `real` and `col` are also ordinary words, so they don't count as currencies.
        return text.words.first { isCurrency($0) && !isOwnName($0) && !["sol", "real", "col"].contains($0) }?
            .uppercased()
    }

    /// Checks the unit in a cell's number format. Returns nil if the unit is the installation's currency, and otherwise
    /// the problem, worded to follow the name of the field.
    static func problem(ofFormat unit: String) -> String? {
        // Formats also have punctuation, as in `kr. 499,-`.
        if isOwnCurrency(unit.filter { $0.isLetter || $0.isCurrencySymbol || "/ ".contains($0) }) { return nil }
        let currency = Installation.currency
        if foreignCurrency(in: unit) != nil { return "is in \(unit.printable): it must be in \(currency.fullName)" }
        return "is formatted as \(unit.shown): if it is in \(currency.name), format it as a plain number"
    }

    /// Removes the parentheses from a title, in which `Madrid (MAD)` more likely names an airport than a currency.
    static func withoutBrackets(_ title: String) -> String { String(title.map { "()".contains($0) ? " " : $0 }) }

    /// Whether a value in a currency column means the installation's currency.
    static func isOwnCurrency(_ value: String) -> Bool {
        if Installation.currency.isMarked(by: value) { return true }
        guard foreignCurrency(in: value) == nil else { return false }
        return value.words.allSatisfy(isOwnName) || isOwnName(value.folded)
    }

    private static func isOwnName(_ word: String) -> Bool {
        [word, word.singular].contains(where: Installation.currency.isNamed)
    }
}
