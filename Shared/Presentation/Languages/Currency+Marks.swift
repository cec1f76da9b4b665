import CarameloContract

/// Recognizes currency marks, which are the codes and symbols that people write next to an amount, and currency names.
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

    /// The ISO 4217 codes that are recognized anywhere in a text. Other codes could be ordinary words or airport codes.
    private static let commonCodes = Set(
        "cop usd eur gbp chf cad aud nzd jpy cny inr mxn brl ars clp uyu pyg ves crc dop gtq hnl pab sek nok dkk pln zar"
            .split(separator: " ").map(String.init))

    /// `pesos`, or the code of any other currency.
    package var name: String { self == .cop ? "pesos" : code }

    /// `Colombian pesos`, or the code of any other currency.
    package var fullName: String { self == .cop ? "Colombian pesos" : code }

    /// Whether a text is empty, or is this currency's code, its symbol, or both.
    package func isMarked(by mark: String) -> Bool {
        let key = Self.key(of: mark)
        if key.isEmpty { return mark.isEmpty }
        let symbol = key.replacing(code, with: "")
        return symbol.isEmpty || Self.symbols[symbol]?.contains(code) == true
    }

    /// Whether a word is this currency's code, its symbol or a part of its name.
    /// - Parameter word: singular, in lower case and without accents.
    package func isNamed(by word: String) -> Bool { isMarked(by: word) || Self.words[word]?.contains(code) == true }

    /// Whether a word is a common code or a part of some currency's name; see ``isNamed(by:)``.
    package static func isName(_ word: String) -> Bool { commonCodes.contains(word) || words[word] != nil }

    /// Whether a text has the code or the symbol of some currency.
    package static func isMark(_ text: String) -> Bool {
        let key = key(of: text)
        let (start, end) = (String(key.prefix(3)), String(key.suffix(3)))
        return key.contains(where: \.isCurrencySymbol) || symbols[key] != nil
            || [start, end].contains { Currency($0)?.isMarked(by: key) == true }
    }

    /// The currency marks in a heading or a title: the result of ``unit(in:)``, and every currency sign.
    package static func marks(in text: String) -> [String] {
        let signs = text.indices.filter { text[$0].isCurrencySymbol }.map { index in
            // Keep the letters of `US$` and `R$`, but not the letters of `TOTAL$`.
            let letters = String(text[..<index].reversed().prefix(while: \.isUppercase).reversed())
            return (text[index] == "$" && letters.count <= 2 ? letters : "") + String(text[index])
        }
        return [unit(in: text)].compactMap(\.self) + signs
    }

    /// The first currency code or symbol that is the whole text, is in parentheses, or follows `in` or `en`. In any
    /// other position, its letters could be an ordinary word.
    package static func unit(in text: String) -> String? {
        let parts = text.replacing("(", with: " (").split(separator: " ").map(String.init)
        let units = zip([""] + parts, parts).filter { before, part in
            parts.count == 1 || part.first == "(" || ["in", "en"].contains(before)
        }
        return units.map { $1.filter { !"()".contains($0) } }.first {
            Currency($0) != nil || symbols[key(of: $0)] != nil
        }
    }

    /// Splits an amount into its number, which begins and ends with a digit, and the texts before and after the number.
    /// White space is removed from those two texts.
    package static func parts(of amount: String) -> (before: String, number: String, after: String) {
        let before = amount.prefix { !$0.isNumber }
        let rest = amount[before.endIndex...]
        let number = rest.dropLast(rest.reversed().prefix { !$0.isNumber }.count)
        let after = rest[number.endIndex...]
        return (before.filter { !$0.isWhitespace }, String(number), after.filter { !$0.isWhitespace })
    }

    /// Normalizes a mark for lookup: upper case, without white space and full stops.
    private static func key(of mark: String) -> String { mark.uppercased().filter { $0 != "." && !$0.isWhitespace } }
}
