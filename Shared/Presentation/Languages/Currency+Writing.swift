import CarameloContract

extension Currency {
    /// The separators for thousands and decimals.
    package enum Notation: Sendable {
        /// `1,234.50`
        case english
        /// `1.234,50`
        case spanish
    }

    /// Whether displayed amounts can omit the hundredths, because no price uses them.
    package var hasNegligibleCents: Bool { self == .cop }

    /// Formats an amount without its currency, for a column whose heading names the currency: `1,234.50`.
    /// - Parameter isShort: whether to round to whole units if the currency ``hasNegligibleCents``.
    package func number(_ amount: Int, _ notation: Notation = .english, isShort: Bool = false) -> String {
        let (group, point) = notation == .english ? (",", ".") : (".", ",")
        let isRounded = isShort && hasNegligibleCents
        let (units, cents) = (amount.magnitude + (isRounded ? 50 : 0)).quotientAndRemainder(dividingBy: 100)
        let whole = NumberFormat.count(Int(units)).split(separator: ",").joined(separator: group)
        return (amount < 0 ? "-" : "") + whole + (isRounded ? "" : "\(point)\(cents < 10 ? "0" : "")\(cents)")
    }

    /// Formats an amount with its currency: `$1,234.50` for pesos, and `EUR 1,234.50` for any other currency, because
    /// many currencies share a symbol.
    /// - Parameters:
    ///   - isShort: as in ``number(_:_:isShort:)``.
    ///   - isCoded: whether pesos are also written with their code instead of their symbol.
    ///   - space: the separator between the currency and the number.
    package func write(
        _ amount: Int, _ notation: Notation = .english, isShort: Bool = false, isCoded: Bool = false,
        space: String = " ", minus: String = "-"
    ) -> String {
        let digits = number(amount, notation, isShort: isShort).drop { $0 == "-" }
        let mark = self == .cop && !isCoded ? "$" + (notation == .english ? "" : space) : code + space
        return (amount < 0 ? minus : "") + mark + digits
    }
}
