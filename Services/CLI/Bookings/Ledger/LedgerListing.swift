import ArgumentParser
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloLedger
import CarameloTime

/// Prints the rows of the ledger as they arrive. The columns have fixed widths, because later rows are not known yet.
struct LedgerListing {
    private let output = Output.standard
    private var sums = LedgerSums()
    private var currency = Currency.cop

    private var isEmpty: Bool { sums.sales + sums.refunds == 0 }

    mutating func write(_ page: SalesList) throws(ExitCode) {
        currency = Currency(known: page.currency)
        for entry in page.sales {
            if isEmpty { output.line(output.styled(Self.headings, .dim)) }
            try sums.add(entry)
            let route = [entry.origin, entry.destination].compactMap(\.self).joined(separator: " → ")
            let trip = [route, entry.flightID].compactMap(\.self).joined(separator: ", ")
            output.line(
                Self.line(
                    entry.at.local.toTheSecond, entry.kind.rawValue, "\(entry.bookingNumber)",
                    currency.write(entry.totalPrice), entry.publisher ?? "",
                    entry.isExchange ? trip + " (exchange)" : trip))
        }
    }

    func writeTotal() {
        if isEmpty { return output.line("No sales or refunds.") }
        var table = Table([.text(""), .number("")])
        table.add(["Sales", Table.Cell(NumberFormat.count(sums.sales))])
        table.add(["Refunds", Table.Cell(NumberFormat.count(sums.refunds))])
        if sums.exchanges > 0 {
            table.add([
                .init("  \(NumberFormat.count(sums.exchanges)) exchanged"), .init(currency.write(sums.exchanged)),
            ])
            table.add([
                .init("  \(NumberFormat.count(sums.refunds - sums.exchanges)) cancelled"),
                .init(currency.write(sums.paidBack)),
            ])
        }
        for amount in LedgerAmount.allCases {
            let texts = [amount.name(in: .english), currency.write(sums[amount])]
            table.add(texts.map { Table.Cell($0, amount == .total ? .bold : nil) })
        }
        output.line()
        table.write(to: output)
    }

    private static let headings = line("TIME", "KIND", "BOOKING", "TOTAL", "PUBLISHER", "ROUTE, FLIGHT")

    private static func line(
        _ time: String, _ kind: String, _ booking: String, _ total: String, _ publisher: String, _ trip: String
    ) -> String {
        [
            time.padded(to: 25), kind.padded(to: 6), booking.padded(to: 8, onLeft: true),
            total.padded(to: 14, onLeft: true), publisher.printable.padded(to: 12), trip.printable,
        ].joined(separator: "  ")
    }
}
