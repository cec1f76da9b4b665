import CarameloClient
import CarameloContract

extension BookingSummary {
    /// The request for a booking that replaces this booking, without an id and a price. The passenger, the contact
    /// details and the promotion are kept.
    /// - Parameters:
    ///   - target: the new flight; nil to keep the flight.
    ///   - hasPet: nil to keep the pet, or its absence.
    /// - Returns: nil if the passenger's data has been erased.
    func replacement(on target: Flight?, hasPet: Bool?) -> BookingRequest? {
        guard name != nil, let outcome, var request = BookingRequest(requestID: "", copying: outcome) else {
            return nil
        }
        let offer = quote(on: target, hasPet: hasPet)
        (request.destination, request.flightID, request.hasPet) = (offer.destination, offer.flightID, offer.hasPet)
        return request
    }

    /// The query for the price of such a replacement.
    func quote(on target: Flight?, hasPet: Bool? = nil) -> QuoteRequest {
        QuoteRequest(
            destination: target?.destination ?? outcome?.destination ?? "", hasPet: hasPet ?? outcome?.hasPet ?? false,
            hasPromotion: outcome?.hasPromotion ?? false, flightID: target?.flightID ?? details.flightID)
    }
}

extension [QuoteRequest] {
    /// The price for each query; nil if a price is missing. Equal queries are sent once.
    func prices(by quote: (QuoteRequest) async throws -> Quote?) async rethrows -> [Int]? {
        var known: [(query: QuoteRequest, price: Int)] = []
        var prices: [Int] = []
        for query in self {
            var price = known.first { $0.query == query }?.price
            if price == nil { price = try await quote(query)?.totalPrice }
            guard let price else { return nil }
            known.append((query, price))
            prices.append(price)
        }
        return prices
    }
}
