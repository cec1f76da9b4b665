import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Handles `query.quote`.
struct Quotes: Sendable {
    let database: Database

    /// A destination, and its present steps if it has an offer.
    private typealias Place = (destination: Destination, offer: [PriceStep]?)

    /// The refusal for a flight or destination without a price. It also has the `reason` of a quote, which shops read.
    private struct Unpriced: Encodable {
        let ok = false
        let code = CommandReply.Code.saleClosed
        let reason = BookingOutcome.Reason.saleClosed
        let detail = "pricing has not computed the price yet"
    }

    func handle(_ batch: [Received<QuoteRequest>]) async throws -> [Disposition] {
        if batch.isEmpty { return [] }
        let isNamed: PostgresStatement = "destination = ANY(\(batch.map(\.message.destination))::text[])"
        let rows = try await database.run(
            """
            SELECT d.*, \(.presentSteps(ofDestination: "d.destination")) AS steps
            FROM (\(DestinationRows.select(where: isNamed))) d
            """)
        var places: [String: Place] = [:]
        for row in rows { places[try row.string("destination")] = (try Destination(row), try row.steps()) }
        let flights = try await FlightRows.find(batch.compactMap(\.message.flightID), in: database)
        let claimants = batch.filter { $0.publisher != nil && $0.message.hasPromotion }.map(\.sender)
        let terms =
            claimants.isEmpty ? [:] : try PublisherRows.read(await database.run(PublisherRows.select(claimants)))
        return batch.map { query in
            let isWithheld =
                query.publisher != nil && query.message.hasPromotion && terms[query.sender]?.promotion != true
            return quote(
                query, places[query.message.destination], query.message.flightID.flatMap { flights[$0] },
                isPromotionWithheld: isWithheld)
        }
    }

    /// Forwards a quote without a flight or an offer to pricing, together with the current fare and taxes. Any other
    /// quote is answered here, because pricing knows neither offers, terms, nor whether a flight can be booked.
    private func quote(
        _ query: Received<QuoteRequest>, _ place: Place?, _ flight: SeatedFlight?, isPromotionWithheld: Bool
    ) -> Disposition {
        let request = query.message
        guard let (destination, offer) = place else {
            return query.reply(CommandReply.failed(.unknownDestination, "'\(request.destination)' is not registered"))
        }
        if request.flightID == nil, offer == nil, !isPromotionWithheld {
            let (fared, delivery) = (QuoteFared(request, destination), query.delivery)
            return .done([
                .between(services: RoutingKey.quoteFared, fared, causedBy: delivery, replyTo: ReplyAddress(delivery))
            ])
        }
        var flight = flight
        if let taken = flight?.taken { flight?.taken = max(0, taken - (request.replacedSeats ?? 0)) }
        let demand = SeatDemand(destination: request.destination, seats: request.seats ?? 1)
        let refusal = request.flightID == nil ? nil : demand.refusal(by: flight)
        let step =
            if let flight, flight.stored.destination == destination.destination {
                flight.step(forSeats: demand.seats)
            } else {
                PriceStep.withoutFlight(offer: offer, destination: destination.fare)
            }
        guard let step = step?.forSender(withPromotion: !isPromotionWithheld) else { return query.reply(Unpriced()) }
        let lacksPromotion = request.hasPromotion && !step.offersPromotion
        var quote = Quote(
            destination: destination.destination,
            price: step.fare.price(hasPet: request.hasPet, hasPromotion: request.hasPromotion),
            flightID: request.flightID,
            reason: refusal.map(BookingOutcome.Reason.init) ?? (lacksPromotion ? .noPromotion : nil))
        quote.currency = destination.currency
        return query.reply(quote)
    }
}
