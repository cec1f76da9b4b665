import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloLedger

/// The sums of some rows of the ledger. The amounts are net of refunds.
struct LedgerSums: Encodable {
    private(set) var sales = 0
    private(set) var refunds = 0
    private var amounts: [LedgerAmount: Int] = [:]

    subscript(amount: LedgerAmount) -> Int { amounts[amount, default: 0] }

    /// - Throws: the exit status if a sum overflows.
    mutating func add(_ entry: LedgerEntry) throws(ExitCode) {
        switch entry.kind {
        case .sale: sales += 1
        case .refund: refunds += 1
        }
        for amount in LedgerAmount.allCases {
            let (sum, overflows) = self[amount].addingReportingOverflow(amount.value(in: entry))
            if overflows {
                Output.error.line("bookings: the amounts are too large to be summed. Export the rows with --output.")
                throw .failure
            }
            amounts[amount] = sum
        }
    }

    /// The amounts have the same names as in a row of `query.sales`.
    private enum CodingKeys: String, CodingKey {
        case sales, refunds
        case fare = "base_fare"
        case discount, tax
        case petTax = "pet_tax"
        case total = "total_price"
    }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(sales, forKey: .sales)
        try container.encode(refunds, forKey: .refunds)
        try container.encode(self[.fare], forKey: .fare)
        try container.encode(self[.discount], forKey: .discount)
        try container.encode(self[.tax], forKey: .tax)
        try container.encode(self[.petTax], forKey: .petTax)
        try container.encode(self[.total], forKey: .total)
    }
}
