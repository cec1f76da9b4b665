import CarameloCommandLine
import CarameloContract

/// Compares the currency that a text names with the installation's.
extension ColumnUnit {
    /// The installation's currency, for messages.
    static var ownCurrency: String {
        let currency = Installation.currency
        return currency.fullName + (currency.fullName == currency.code ? "" : " (\(currency))")
    }

    /// The currency other than the installation's that a text names.
    static func foreignCurrency(in text: String) -> String? {
        let own = Installation.currency
        if let symbol = text.first(where: { $0.isCurrencySymbol && $0 != "$" && !own.isMarked(by: String($0)) }) {
            return String(symbol)
        }
        // `Sol`, `real` and `col` are ordinary words too.
        let named = text.words.first { isCurrency($0) && !isOwnName($0) && !["sol", "real", "col"].contains($0) }
        if let named { return named.uppercased() }
        if let code = currencyCode(in: text), code != own.code { return code }
        guard let sign = text.firstIndex(of: "$") else { return nil }
        // `US$`, `R$`
        let letters = String(text[..<sign].reversed().prefix(while: \.isUppercase).reversed())
        let mark = (1...2).contains(letters.count) ? letters + "$" : "$"
        return own.isMarked(by: mark) ? nil : mark
    }

    /// Any ISO 4217 code that stands alone, in brackets, or after `in`.
    static func currencyCode(in text: String) -> String? {
        let parts = text.replacing("(", with: " (").split(separator: " ").map(String.init)
        return zip([""] + parts, parts).lazy.compactMap { before, part -> String? in
            let isUnit = parts.count == 1 || part.first == "(" || ["in", "en"].contains(before)
            return isUnit ? Currency(part.filter { !"()".contains($0) })?.code : nil
        }.first
    }

    /// In a title, a code in brackets is more likely an airport, as in `Madrid (MAD)`.
    static func withoutBrackets(_ title: String) -> String { String(title.map { "()".contains($0) ? " " : $0 }) }

    /// Whether a value of a column of currencies stands for the installation's currency.
    static func isOwnCurrency(_ value: String) -> Bool {
        Installation.currency.isMarked(by: value)
            || foreignCurrency(in: value) == nil && value.words.allSatisfy(isOwnName)
    }

    private static func isOwnName(_ word: String) -> Bool {
        [word, word.singular].contains(where: Installation.currency.isNamed)
    }
}
