import CarameloContract

/// The only reader of amounts, for options, timetables and imports. An amount may have a mark of this currency, which
/// never changes the number. Any other mark is refused.
extension Currency {
    /// Where an amount comes from, which determines the notations that are accepted.
    package enum AmountSource: Sendable {
        /// A list of past sales, which may have exponents and more than two decimals.
        case record
        /// A list of prices. It may not have exponents, because a spreadsheet drops digits when it saves `4.1E+05`.
        case priceList
        /// An option. The amount must begin with a digit, and is never rounded.
        case option
    }

    /// Why a text is not read as an amount.
    package enum AmountProblem: Error, Equatable {
        case malformed
        case foreignMark(String)
        case unknownMark
        /// `kr.50`: the full stop may end the abbreviation or begin the decimals.
        case pointAfterMark
        /// `1.234`, with both values in hundredths.
        case twoReadings(decimal: Int, grouped: Int)
        /// `1.450` in a column of thousands.
        case twoReadingsInScale
    }

    /// Reads `395600`, `$ 395.600,50`, `kr. 499` and `1'450.000`, in hundredths.
    ///
    /// Three final digits after a point or a comma may be decimals or a group of thousands. They are a group if the
    /// currency ``hasNegligibleCents``, and ambiguous otherwise.
    /// - Parameter unit: the hundredths that the number 1 stands for.
    package func amount(_ text: String, from source: AmountSource, unit: Int = 100) throws(AmountProblem) -> Int {
        let written = try number(in: text, from: source)
        if unit > 100, let point = written.lastIndex(where: ".,".contains), written[point...].count > 3 {
            throw .twoReadingsInScale
        }
        let value = try hundredths(written, from: source)
        guard case (let product, false) = value.multipliedReportingOverflow(by: unit) else { throw .malformed }
        return product / 100
    }

    /// Reads an amount of any notation; nil if the text has a problem.
    package func read(_ text: String) -> Int? { try? amount(text, from: .record) }

    /// Reads an amount as an option's value; nil if the text has a problem.
    package func read(typed text: String) -> Int? { try? amount(text, from: .option) }

    /// A problem as the end of a sentence that begins with the amount.
    package func describe(_ problem: AmountProblem) -> String {
        func plain(_ amount: Int) -> String { number(amount).filter { $0 != "," } }
        return switch problem {
        case .malformed:
            "must be an amount in \(name), such as \(hasNegligibleCents ? "410000 or 410,000.50" : "89.90 or 1,089.90")"
        case .foreignMark(let mark): "is in \(mark), but amounts must be in \(fullName) and are never converted"
        case .unknownMark: "must be an amount in \(name): write only the number, or the number and \(code)"
        case .pointAfterMark: "has a full stop that may belong to the mark or to the number: write only the number"
        case .twoReadings(let decimal, let grouped):
            "may have thousands or decimals: write \(plain(decimal)) if the last three digits are decimals, "
                + "or \(grouped / 100) if they are not"
        case .twoReadingsInScale: "has two readings in a column of thousands or millions: write the amounts in \(name)"
        }
    }

    /// Checks and removes the marks.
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
        // Programs write zero as `$.00`.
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
            throw .twoReadings(decimal: decimal, grouped: grouped)
        case (nil, let grouped?): return grouped
        case (let decimal?, nil) where source != .option || !number.isRounded: return decimal
        default: throw .malformed
        }
    }
}
