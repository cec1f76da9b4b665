import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// Summarizes an import before the user confirms it: the number of rows to send, their total price, and the rows that
/// would not be sent.
struct ImportEstimate {
    private let state = ImportState(isJSON: false, isWaiting: false)
    private var sales = PlannedSales()

    init(_ list: InferredList) async { await state.begin(list) }

    mutating func add(_ items: [ImportItem]) async {
        let rows = await state.take(items).filter { $0.pendingSince == nil }
        await state.valid(rows)
        for row in rows where row.pastSale == nil { sales.add(row) }
    }

    /// Prints the summary to standard error.
    /// - Returns: the number of rows that can be sent.
    func show(_ client: BookingClient?, timeout: Duration) async -> Int {
        let output = Output.error
        let tally = await state.tally
        await state.showLists(to: output)
        let sum = sales.isEmpty ? Installation.amount(tally.validSum) : await quotedSum(client, timeout: timeout)
        let start = "\(tally.rows.counted("row")) read, \(NumberFormat.count(tally.valid)) to send"
        output.line(output.styled(start + (tally.valid > 0 ? ": \(sum)" : ""), .bold))
        if let earlier = tally.earlier { output.line("· \(NumberFormat.count(earlier.count)) already booked") }
        let held = tally.problems + tally.duplicates + tally.repeated
        if held > 0 { output.line("· \(NumberFormat.count(held)) not sent") }
        for sentence in tally.skippedContent.summaryLines { output.line("· " + sentence) }
        return tally.valid
    }

    private func quotedSum(_ client: BookingClient?, timeout: Duration) async -> String {
        guard let client, let total = await SeatPrices(client, timeout: timeout).total(of: sales.positions) else {
            return "the prices are not known yet"
        }
        let sum = "\(total.isExact ? "" : "about ")\(Installation.amount(total.amount)) at today's fares"
        return total.unsold == 0 ? sum : "\(sum), excluding \(total.unsold.counted("row")) that would be rejected"
    }
}
