import CarameloContract
import CarameloRuntime

/// Handles `query.quote`.
struct Quotes: Sendable {
    let database: Database

    func handle(_ batch: [Received<QuoteRequest>]) async throws -> [Disposition] {
        let fares = try await DestinationRows.find(batch.map(\.message.destination), in: database)
        let flights = try await FlightRows.find(batch.compactMap(\.message.flightID), in: database)
        return batch.map { quote($0, fares[$0.message.destination], $0.message.flightID.flatMap { flights[$0] }) }
    }

    /// Forwards a quote request to pricing, together with the current fare and taxes.
    ///
    /// A request with a flight is answered here instead, because pricing cannot tell whether the flight can be booked.
    private func quote(_ query: Received<QuoteRequest>, _ destination: Destination?, _ flight: SeatedFlight?)
        -> Disposition
    {
        let request = query.message
        guard let destination else {
            return query.reply(CommandReply.failed(.unknownDestination, "'\(request.destination)' is not registered"))
        }
        let fared = QuoteFared(request, destination)
        if request.flightID == nil {
            let delivery = query.delivery
            return .done([
                .between(services: RoutingKey.quoteFared, fared, causedBy: delivery, replyTo: ReplyAddress(delivery))
            ])
        }
        let refusal = SeatDemand(destination: request.destination).refusal(by: flight)
        let fare = refusal == .wrongDestination ? nil : flight?.fare
        let price = fare?.price(hasPet: request.hasPet, hasPromotion: request.hasPromotion) ?? fared.price
        var quote = Quote(
            destination: fared.destination, price: price, flightID: request.flightID,
            reason: refusal.map(BookingOutcome.Reason.init))
        quote.currency = destination.currency
        return query.reply(quote)
    }
}
