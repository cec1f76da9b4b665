import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloLedger

/// The sums of a set of ledger rows. The amounts are net of refunds.
struct LedgerSums: Encodable {
    private(set) var sales = 0
    private(set) var refunds = 0
    /// The number of refunds that belong to exchanges.
    private(set) var exchanges = 0
    /// The amount refunded by exchanges, and the amount refunded by cancellations. Neither is negative.
    private(set) var exchanged = 0
    private(set) var paidBack = 0
    private var amounts: [LedgerAmount: Int] = [:]
    /// Nil unless the rows are all those of a period of travel.
    private(set) var load: SeatLoad?

    subscript(amount: LedgerAmount) -> Int { amounts[amount, default: 0] }

    /// - Throws: the exit status if a sum overflows.
    mutating func add(_ entry: LedgerEntry) throws(ExitCode) {
        switch entry.kind {
        case .sale: sales += 1
        case .refund where entry.isExchange:
            refunds += 1
            exchanges += 1
            exchanged = try Self.sum(exchanged, -entry.totalPrice)
        case .refund:
            refunds += 1
            paidBack = try Self.sum(paidBack, -entry.totalPrice)
        }
        for amount in LedgerAmount.allCases { amounts[amount] = try Self.sum(self[amount], amount.value(in: entry)) }
    }

    /// - Throws: the exit status if a sum overflows.
    mutating func add(_ line: LedgerSubtotal) throws(ExitCode) {
        let route = line.route
        sales += route.sales
        refunds += route.refunds
        exchanges += route.exchanges ?? 0
        exchanged = try Self.sum(exchanged, route.exchanged ?? 0)
        paidBack = try Self.sum(paidBack, route.refunded - (route.exchanged ?? 0))
        let parts: [LedgerAmount: Int] = [
            .fare: line.fare, .discount: line.discount, .tax: line.tax, .petTax: line.pets,
            .total: route.sold - route.refunded,
        ]
        for (amount, value) in parts { amounts[amount] = try Self.sum(self[amount], value) }
    }

    /// - Throws: the exit status if a sum overflows.
    mutating func add(_ line: LoadList.Line) throws(ExitCode) {
        try add(line.sums)
        guard let added = line.load else { return }
        load = SeatLoad.total(of: [load, added].compactMap(\.self))
        if load == nil { throw Self.reportOverflow() }
    }

    private static func sum(_ first: Int, _ second: Int) throws(ExitCode) -> Int {
        let (sum, overflows) = first.addingReportingOverflow(second)
        if overflows { throw reportOverflow() }
        return sum
    }

    private static func reportOverflow() -> ExitCode {
        Output.error.line("bookings: the amounts are too large to be summed. Export the rows with --output.")
        return .failure
    }

    /// The amounts have the same names as in a row of `query.sales`.
    private enum CodingKeys: String, CodingKey {
        case sales, refunds
        case fare = "base_fare"
        case discount, tax
        case petTax = "pet_tax"
        case total = "total_price"
        case exchanges, exchanged
        case paidBack = "paid_back"
        case flights
        case seats = "seats_offered"
        case sold = "seats_sold"
        case percent = "load_percent"
        case averageFare = "average_fare"
        case revenuePerSeat = "revenue_per_seat"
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
        try container.encode(exchanges, forKey: .exchanges)
        try container.encode(exchanged, forKey: .exchanged)
        try container.encode(paidBack, forKey: .paidBack)
        try container.encodeIfPresent(load?.flights, forKey: .flights)
        try container.encodeIfPresent(load?.seats, forKey: .seats)
        try container.encodeIfPresent(load?.sold, forKey: .sold)
        try container.encodeIfPresent(load?.percent, forKey: .percent)
        try container.encodeIfPresent(load?.averageFare, forKey: .averageFare)
        try container.encodeIfPresent(load?.revenuePerSeat, forKey: .revenuePerSeat)
    }
}
