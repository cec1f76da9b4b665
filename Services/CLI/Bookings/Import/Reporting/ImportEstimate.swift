import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// Summarizes an import before the user confirms it: the number of rows to send, their total price, and the rows that
/// would not be sent.
struct ImportEstimate {
    /// The values that determine a price. Rows with equal values share one quote.
    private struct Trip: Hashable {
        let destination: String
        let hasPet: Bool
        let hasPromotion: Bool
        let flightID: String?
    }

    private static let maxQuotes = 200

    private let state = ImportState(isJSON: false, isWaiting: false)
    private var trips: [Trip: Int] = [:]

    init(_ list: InferredList) async { await state.begin(list) }

    mutating func add(_ items: [ImportItem]) async {
        let rows = await state.take(items).filter { $0.pendingSince == nil }
        await state.valid(rows)
        for row in rows where row.pastSale == nil {
            let request = row.request
            let trip = Trip(
                destination: request.destination, hasPet: request.hasPet, hasPromotion: request.hasPromotion,
                flightID: request.flightID)
            trips[trip, default: 0] += 1
        }
    }

    /// Prints the summary to standard error.
    /// - Returns: the number of rows that can be sent.
    func show(_ client: BookingClient?, timeout: Duration) async -> Int {
        let output = Output.error
        let tally = await state.tally
        await state.showLists(to: output)
        let sum = trips.isEmpty ? Installation.amount(tally.validSum) : await quotedSum(client, timeout: timeout)
        let start = "\(tally.rows.counted("row")) read, \(NumberFormat.count(tally.valid)) to send"
        output.line(output.styled(start + (tally.valid > 0 ? ": \(sum)" : ""), .bold))
        if let earlier = tally.earlier { output.line("· \(NumberFormat.count(earlier.count)) already booked") }
        let held = tally.problems + tally.duplicates + tally.repeated
        if held > 0 { output.line("· \(NumberFormat.count(held)) not sent") }
        for sentence in tally.skippedContent.summaryLines { output.line("· " + sentence) }
        return tally.valid
    }

    private func quotedSum(_ client: BookingClient?, timeout: Duration) async -> String {
        guard let client, trips.count <= Self.maxQuotes else { return "the prices are not known yet" }
        var sum = 0
        var unpriced: [String] = []
        for (trip, count) in trips {
            let query = QuoteRequest(
                destination: trip.destination, hasPet: trip.hasPet, hasPromotion: trip.hasPromotion,
                flightID: trip.flightID)
            switch try? await client.ask(query, timeout: timeout) {
            case .answered(let quote): sum += quote.totalPrice * count
            case .failed: unpriced.append(trip.destination)
            case nil: return "the prices are not known yet"
            }
        }
        let rest =
            unpriced.isEmpty ? "" : ", excluding bookings to \(unpriced.distinct.sorted().listed), which have no fare"
        return "\(Installation.amount(sum)) at today's fares\(rest)"
    }
}
