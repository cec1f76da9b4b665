import CarameloContract

extension Report {
    /// The report as a table with one row per period, or one row per destination if the report has no periods.
    package func spreadsheet(title: String) -> Spreadsheet {
        guard let periods else {
            return Spreadsheet(
                title: title,
                headings: ["Destination", "Bookings", "Collected (\(currency))", "Taxes (\(currency))"],
                rows: destinations.map {
                    [.text($0.destination), .number($0.bookings), .amount($0.collected), .amount($0.tax)]
                })
        }
        return Spreadsheet(
            title: title,
            headings: ["From", "To"] + Self.columns.map { $0.isAmount ? "\($0.heading) (\(currency))" : $0.heading },
            rows: periods.map { period in
                let days = [period.from, period.to].map { $0.map(Spreadsheet.Cell.day) ?? .text("") }
                return days + period.cells
            })
    }

    /// The cells of a period. An unknown value is empty.
    private var cells: [Spreadsheet.Cell] {
        Self.columns.map { column in
            guard let value = column.value(self) else { return .text("") }
            return column.isAmount ? .amount(value) : .number(value)
        }
    }

    private static let columns: [(heading: String, isAmount: Bool, value: @Sendable (Report) -> Int?)] = [
        ("Bookings", false, { $0.bookingsConfirmed }), ("Collected", true, { $0.totalCollected }),
        ("Taxes", true, { $0.taxCollected }), ("Discounts", true, { $0.discounts }),
        ("Sold bookings", false, { $0.sold?.count }), ("Sold", true, { $0.sold?.amount }),
        ("Refunded bookings", false, { $0.refunded?.count }), ("Refunded", true, { $0.refunded?.amount }),
        ("Cancelled", false, { $0.bookingsCancelled }), ("Rejected", false, { $0.bookingsRejected }),
        ("With a pet", false, { $0.pets }), ("With the promotion", false, { $0.promotions }),
        ("Infants", false, { $0.infants }), ("Candies", false, { $0.candies.count }),
        ("Cost of candies", true, { $0.candies.cost }), ("Loyalty points", false, { $0.loyaltyPoints }),
        ("Revenue", true, { $0.revenue }), ("Taxes in revenue", true, { $0.netTax }),
        ("Pet fees in revenue", true, { $0.netPetTax }),
    ]
}
