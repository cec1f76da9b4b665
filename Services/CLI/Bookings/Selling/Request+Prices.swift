import CarameloClient
import CarameloCommandLine
import CarameloContract

/// Shows the prices of a sale before it is sent.
extension Request {
    typealias Fields = [String: FieldValue]

    /// Checks the expected total, and asks for confirmation on a terminal.
    /// - Returns: the requests to send, with firm prices if they were quoted; nil for a dry run.
    /// - Throws: status 1 if the user declines, or if a script has a warning.
    func approve(_ requests: [Fields], expecting total: Int?, despite warnings: [String]) async throws -> [Fields]? {
        // A sale from a hold is not quoted, because the hold has its own prices.
        let isQuotedTrip = flightIDs.count > 1 && hold == nil
        let asksUser = isQuotedTrip && confirmation.asksRoutinely(broker)
        let checksTripTotal = isQuotedTrip && total != nil
        guard dryRun || asksUser || checksTripTotal else {
            try confirmation.confirm("Book these flights?", despite: warnings, broker)
            return requests
        }
        let plan = try await quote(requests, acceptsFullPrice: total != nil)
        if let total { try plan.require(total, isOfAll: isQuotedTrip) }
        if dryRun, broker.json { Output.standard.line(JSON.encode(plan)) }
        if dryRun || asksUser, !broker.json { plan.write() }
        if dryRun {
            ConfirmationPrompt.warn(warnings)
            if flights.isEmpty, let destination = destinations.first { try await broker.noteFlights(to: destination) }
            if !broker.json { Output.standard.line("Nothing was sent, because this is a dry run.") }
            return nil
        }
        try confirmation.confirm("Book these flights?", despite: warnings, always: true, broker)
        return zip(requests, plan.bookings).map { $0.merging(["expected_total": .number($1.totalPrice)]) { $1 } }
    }

    /// - Parameter acceptsFullPrice: whether the sale may take place where the tariff has no promotion. Otherwise the
    ///   firm prices would drop the promotion unnoticed.
    private func quote(_ fields: [Fields], acceptsFullPrice: Bool) async throws -> SalePlan {
        let requests = fields.compactMap { try? BookingRequest.read(JSON.encode($0)).valid }
        let queries = requests.map {
            QuoteRequest(
                destination: $0.destination, hasPet: $0.hasPet, hasPromotion: $0.hasPromotion, flightID: $0.flightID)
        }
        guard requests.count == fields.count,
            let quotes = try await queries.asParty().quotes(by: { try await broker.fetch($0) })
        else { throw TripProblem(code: .unavailable, message: "There is no price for the bookings. Nothing was sent.") }
        let plan = SalePlan(requests, quotes)
        guard !acceptsFullPrice, let full = quotes.first(where: { $0.reason == .noPromotion }) else { return plan }
        let sale = full.flightID.map { "on \($0)" } ?? "to \(full.destination)"
        let advice =
            quotes.contains { $0.discount > 0 }
            ? "To keep it on the other flights, accept the total of \(plan.formattedTotal) with --expected-total."
            : FareOptions.fullPriceAdvice
        throw TripProblem(code: "no_promotion", message: "There is no promotion \(sale). Nothing was sent. \(advice)")
    }
}
