import CarameloContract

/// The parser for all amounts in options, timetables and imports. An amount may have this currency's code or symbol
/// (its mark), which never changes the value. An amount with any other mark is refused.
extension Currency {
    /// Where an amount comes from, which determines the notations that are accepted.
    package enum AmountSource: Sendable {
        /// A list of past sales, which may have exponents and more than two decimals.
        case record
        /// A list of prices. Exponents are refused, because a spreadsheet drops digits when it saves `4.1E+05`.
        case priceList
        /// A command-line option. The number must begin with a digit, and is never rounded.
        case option
    }

    /// The reason why a text cannot be read as an amount.
    package enum AmountProblem: Error, Equatable {
        case malformed
        case foreignMark(String)
        case unknownMark
        /// `kr.50`: the full stop may end the abbreviation or begin the decimals.
        case pointAfterMark
        /// The text is ambiguous, as `1.234` is. Both possible values are in hundredths.
        case ambiguous(decimal: Int, grouped: Int)
        /// The text is ambiguous in a column of thousands or millions, as `1.450` is.
        case ambiguousInScale
    }

    /// Parses an amount such as `395600`, `$ 395.600,50`, `kr. 499` or `1'450.000`, and returns it in hundredths.
    ///
    /// Three final digits after a point or a comma may be decimals or a group of thousands. They are read as thousands
    /// if the currency ``hasNegligibleCents``. Otherwise the amount is refused as ambiguous.
    /// - Parameter unit: the value of the number 1, in hundredths. Pass 100,000 for a column of thousands.
    package func amount(_ text: String, from source: AmountSource, unit: Int = 100) throws(AmountProblem) -> Int {
        let written = try number(in: text, from: source)
        if unit > 100, let point = written.lastIndex(where: ".,".contains), written[point...].count > 3 {
            throw .ambiguousInScale
        }
        let value = try hundredths(written, from: source)
        guard case (let product, false) = value.multipliedReportingOverflow(by: unit) else { throw .malformed }
        return product / 100
    }

    /// Parses an amount in any notation; returns nil if the text is invalid or ambiguous.
    package func read(_ text: String) -> Int? { try? amount(text, from: .record) }

    /// Parses the value of a command-line option; returns nil if the text is invalid or ambiguous.
    package func read(typed text: String) -> Int? { try? amount(text, from: .option) }

    /// Describes a problem, as the end of a sentence that begins with the amount.
    package func describe(_ problem: AmountProblem) -> String {
        func plain(_ amount: Int) -> String { number(amount).filter { $0 != "," } }
        return switch problem {
        case .malformed:
            "must be an amount in \(name), such as \(hasNegligibleCents ? "410000 or 410,000.50" : "89.90 or 1,089.90")"
        case .foreignMark(let mark): "is in \(mark), but amounts must be in \(fullName) and are never converted"
        case .unknownMark: "must be an amount in \(name): write only the number, or the number and \(code)"
        case .pointAfterMark: "has a full stop that may belong to the mark or to the number: write only the number"
        case .ambiguous(let decimal, let grouped):
            "may have thousands or decimals: write \(plain(decimal)) if the last three digits are decimals, "
                + "or \(grouped / 100) if they are not"
        case .ambiguousInScale: "has two readings in a column of thousands or millions: write the amounts in \(name)"
        }
    }

    /// Checks the currency marks, and returns the number without them.
    private func number(in text: String, from source: AmountSource) throws(AmountProblem) -> String {
        var (before, number, after) = Self.parts(of: text)
        guard !number.isEmpty else { throw .malformed }
        if source == .option, after == "." { after = "" }
        let followsPoint = text.prefix { !$0.isNumber }.last.map(".,".contains) == true
        if followsPoint, before.count == 1, source != .option { (before, number) = ("", "0" + before + number) }
        for mark in [before, after] where !isMarked(by: mark) {
            if Self.isMark(mark), !mark.contains(where: "-−(),".contains) { throw .foreignMark(mark) }
            throw mark.contains(where: \.isLetter) ? .unknownMark : .malformed
        }
        // `$.00` is accepted, because programs write zero in that way.
        if followsPoint, !before.isEmpty, number.contains(where: { $0 != "0" }) { throw .pointAfterMark }
        return number
    }

    private func hundredths(_ text: String, from source: AmountSource) throws(AmountProblem) -> Int {
        if source == .record, let value = Number.withExponent(text) { return value }
        guard let number = Number(text) else { throw .malformed }
        switch (number.asDecimal, number.asGrouped) {
        case (let decimal?, let grouped?):
            // Colombians separate millions by an apostrophe, as in `1'450.000`, but not by a space.
            if hasNegligibleCents, !number.hasSpaces { return grouped }
            throw .ambiguous(decimal: decimal, grouped: grouped)
        case (nil, let grouped?): return grouped
        case (let decimal?, nil) where source != .option || !number.isRounded: return decimal
        default: throw .malformed
        }
    }
}
