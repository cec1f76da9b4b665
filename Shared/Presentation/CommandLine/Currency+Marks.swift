import CarameloContract

/// The symbols and names by which people mark amounts.
extension Currency {
    private static let dollars =
        "AUD BBD BMD BND BSD BZD CAD FJD GYD HKD JMD KYD LRD NAD NZD SBD SGD SRD TTD TWD USD XCD"
    private static let pesos = "ARS COP CUP DOP MXN UYU"

    /// The codes of the currencies that use each symbol.
    private static let symbols = [
        "$": "\(dollars) \(pesos)", "€": "EUR", "£": "EGP FKP GBP GIP SHP", "¥": "CNY", "₹": "INR", "₱": "PHP",
        "₡": "CRC", "₪": "ILS", "₺": "TRY", "₴": "UAH", "₦": "NGN", "₽": "RUB", "฿": "THB", "₸": "KZT", "₾": "GEL",
        "US$": "USD", "U$": "USD", "CO$": "COP", "COL$": "COP", "MX$": "MXN", "AR$": "ARS", "RD$": "DOP", "R$": "BRL",
        "A$": "AUD", "AU$": "AUD", "C$": "CAD NIO", "CA$": "CAD", "NZ$": "NZD", "HK$": "HKD", "S$": "SGD",
        "NT$": "TWD", "S/": "PEN", "ZŁ": "PLN", "KČ": "CZK", "KR": "DKK NOK SEK",
    ]

    /// The codes of the currencies that each word can name. The words are singular, in lower case and without accents.
    private static let words = [
        "peso": pesos + " PHP", "col": "COP", "colombiano": "COP", "colombian": "COP", "mcte": "COP",
        "dollar": dollars, "dolar": dollars, "dls": dollars, "euro": "EUR", "libra": "GBP", "pound": "GBP",
        "sol": "PEN", "real": "BRL", "bolivar": "VED VES", "mexicano": "MXN", "argentino": "ARS", "chileno": "CLP",
    ]

    /// `pesos`, or the code of any other currency.
    package var name: String { self == .cop ? "pesos" : code }

    /// `Colombian pesos`, or the code of any other currency.
    package var fullName: String { self == .cop ? "Colombian pesos" : code }

    /// Whether a text is this currency's code, its symbol, or both.
    package func isMarked(by mark: String) -> Bool {
        let symbol = mark.uppercased().replacing(code, with: "")
        return symbol.isEmpty || Self.symbols[symbol]?.contains(code) == true
    }

    /// Whether a word is this currency's code or a part of its name.
    /// - Parameter word: singular, in lower case and without accents.
    package func isNamed(by word: String) -> Bool {
        word.uppercased() == code || Self.words[word]?.contains(code) == true
    }

    /// Whether a word is a part of some currency's name; see ``isNamed(by:)``.
    package static func isName(_ word: String) -> Bool { words[word] != nil }

    /// Whether a text is the code or the symbol of some currency.
    package static func isMark(_ text: String) -> Bool {
        text.contains(where: \.isCurrencySymbol) || symbols[text.uppercased()] != nil
            || Currency(text.uppercased()) != nil
    }

    /// The texts before and after the number of an amount, without blanks.
    package static func marks(around amount: String) -> [String] {
        let (before, _, after) = parts(of: amount)
        return [before, after].filter { !$0.isEmpty }
    }

    /// Splits an amount into its number and the texts around the number.
    package static func parts(of amount: String) -> (before: String, number: String, after: String) {
        func isOutside(_ character: Character) -> Bool { !character.isNumber && !".,-".contains(character) }
        let before = amount.prefix(while: isOutside)
        let rest = amount[before.endIndex...]
        let number = rest.dropLast(rest.reversed().prefix(while: isOutside).count)
        let after = rest[number.endIndex...]
        return (before.filter { !$0.isWhitespace }, String(number), after.filter { !$0.isWhitespace })
    }
}
