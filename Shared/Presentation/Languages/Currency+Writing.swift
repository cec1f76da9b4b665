import CarameloContract

extension Currency {
    /// The marks in a number.
    package enum Notation: Sendable {
        /// `1,234.50`
        case english
        /// `1.234,50`
        case spanish
    }

    /// Whether texts for people can omit the hundredths, because nothing is priced in them.
    package var hasNegligibleCents: Bool { self == .cop }

    /// An amount without its currency, for a column whose heading names the currency: `1,234.50`.
    /// - Parameter isShort: whether to round to whole units if the currency ``hasNegligibleCents``.
    package func number(_ amount: Int, _ notation: Notation = .english, isShort: Bool = false) -> String {
        let (group, point) = notation == .english ? (",", ".") : (".", ",")
        let isRounded = isShort && hasNegligibleCents
        let (units, cents) = (amount.magnitude + (isRounded ? 50 : 0)).quotientAndRemainder(dividingBy: 100)
        let whole = NumberFormat.count(Int(units)).split(separator: ",").joined(separator: group)
        return (amount < 0 ? "-" : "") + whole + (isRounded ? "" : "\(point)\(cents < 10 ? "0" : "")\(cents)")
    }

    /// An amount with its currency: `$1,234.50` for pesos, and `EUR 1,234.50` for any other currency, because many
    /// currencies share a symbol.
    /// - Parameters:
    ///   - isShort: as in ``number(_:_:isShort:)``.
    ///   - isCoded: whether pesos get their code, too.
    ///   - space: separates the currency from the number.
    package func write(
        _ amount: Int, _ notation: Notation = .english, isShort: Bool = false, isCoded: Bool = false,
        space: String = " ", minus: String = "-"
    ) -> String {
        let digits = number(amount, notation, isShort: isShort).drop { $0 == "-" }
        let mark = self == .cop && !isCoded ? "$" + (notation == .english ? "" : space) : code + space
        return (amount < 0 ? minus : "") + mark + digits
    }
}
