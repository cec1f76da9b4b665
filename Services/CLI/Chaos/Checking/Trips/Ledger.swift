import CarameloContract
import CarameloModel

/// The rows of `query.sales`, and the sums of the report with the same filters.
package struct Ledger: Sendable {
    package var entries: [LedgerEntry]
    package var sold: Report.Sales
    package var refunded: Report.Sales
    /// Whether the report may lack its taxes, which release 2.0 neither counts nor reports.
    package var allowsRelease20 = false

    package init(_ entries: [LedgerEntry], sold: Report.Sales, refunded: Report.Sales) {
        self.entries = entries
        self.sold = sold
        self.refunded = refunded
    }

    /// Compares the rows with the report and with the oracle's bookings.
    /// - Parameter filter: the filter of the query. Its days must cover the whole run, and therefore all cancellations.
    package func differences(from oracle: Oracle, _ filter: Observations.Filter) -> [Difference] {
        let subject = "ledger for the \(filter)"
        var differences: [Difference] = []
        if zip(entries, entries.dropFirst()).contains(where: { $0.at > $1.at }) {
            differences.append(Difference(subject, "is not sorted by time"))
        }
        let bookings = oracle.bookings(to: filter.destination, by: filter.publisher)
        for (kind, sign, reported) in [(LedgerEntry.Kind.sale, 1, sold), (.refund, -1, refunded)] {
            let rows = entries.filter { $0.kind == kind }
            func total(_ part: (LedgerEntry) -> Int) -> Int { sign * rows.reduce(0) { $0 + part($1) } }
            var sum = Report.Sales(count: rows.count, amount: total(\.totalPrice))
            if reported.tax != nil || !allowsRelease20 {
                sum.tax = total(\.tax)
                sum.petTax = total(\.petTax)
            }
            if sum != reported {
                differences.append(
                    Difference(subject, "each \(kind) adds up to \(sum), but the report has \(reported)"))
            }
            let expected = bookings.filter { _, booking in
                kind == .refund ? booking.isCancelled : filter.days?.contains(booking.decided.day) ?? true
            }.compactMapValues(\.decided.amounts)
            let found = Dictionary(grouping: rows, by: \.requestID).mapValues { $0.map { $0.amounts(times: sign) } }
            for id in Set(expected.keys).union(found.keys) {
                let correct = expected[id].map { [$0] } ?? []
                let seen = found[id] ?? []
                if seen == correct { continue }
                let error: Difference.Kind =
                    seen.count == correct.count ? .unexpected : .of(seen.count, insteadOf: correct.count)
                differences.append(Difference(id, "its \(kind) in the \(subject) is \(seen), not \(correct)", error))
            }
        }
        return differences
    }
}

extension LedgerEntry {
    fileprivate func amounts(times sign: Int) -> Amounts {
        Amounts(
            base: sign * baseFare, discount: sign * discount, tax: sign * tax, petTax: sign * petTax,
            total: sign * totalPrice)
    }
}
