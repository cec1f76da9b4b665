/// A position in the ledger, which is ordered by time, then by booking number, with a sale before its refund.
package struct LedgerCursor: Sendable, Equatable {
    package let at: Timestamp
    package let bookingNumber: Int
    package let kind: LedgerEntry.Kind

    package init(at: Timestamp, bookingNumber: Int, kind: LedgerEntry.Kind) {
        self.at = at
        self.bookingNumber = bookingNumber
        self.kind = kind
    }

    /// Parses the `next` of a page. Fails for any other text.
    package init?(_ text: String) {
        let parts = text.split(separator: " ")
        guard parts.count == 3, let milliseconds = Int64(parts[0]), let number = Int(parts[1]), number.isPosition,
            let kind = LedgerEntry.Kind(rawValue: String(parts[2]))
        else { return nil }
        self.init(at: Timestamp(milliseconds: milliseconds), bookingNumber: number, kind: kind)
        guard at.milliseconds == milliseconds else { return nil }
    }

    /// The value of `next`.
    package var text: String { "\(at.milliseconds) \(bookingNumber) \(kind.rawValue)" }

    /// The rule for `after`: a cursor, or "" for the first page.
    static let rule = Rule<String>(expectation: Rules.textCursor.expectation, schema: Rules.textCursor.schema) {
        guard let text = Rules.textCursor.read($0), text.isEmpty || LedgerCursor(text) != nil else { return nil }
        return text
    }
}
