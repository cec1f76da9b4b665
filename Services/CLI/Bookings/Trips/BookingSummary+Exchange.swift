import CarameloClient
import CarameloContract
import FoundationEssentials

extension BookingSummary {
    /// The request for a booking that replaces this booking, without an id and a price. The passenger, the contact
    /// details and the promotion are kept.
    /// - Parameters:
    ///   - target: the new flight; nil to keep the flight.
    ///   - hasPet: whether the new booking has a pet; nil to keep the current value.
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

    /// The price of a replacement that keeps this booking's base fare, discount and tax.
    /// - Parameter petTax: 0 without a pet.
    func price(withPetTax petTax: Int) -> Int {
        let discount = outcome?.discount ?? 0
        return Price(baseFare: outcome?.baseFare ?? 0, discount: discount, tax: outcome?.tax ?? 0, petTax: petTax).total
    }
}

extension [BookingSummary] {
    /// The queries for the prices of the replacements, which are sold together.
    func quoteRequests(on target: Flight?, hasPet: Bool? = nil) -> [QuoteRequest] {
        let freed = filter(\.isConfirmed).compactMap(\.details.flightID)
        return map { $0.quote(on: target, hasPet: hasPet) }.asParty(replacingSeatsOn: freed)
    }

    /// The ``BookingSummary/replacement(on:hasPet:)`` of each booking.
    func replacements(on target: Flight?, hasPet: Bool?) throws(TripProblem) -> [BookingRequest] {
        let requests = compactMap { $0.replacement(on: target, hasPet: hasPet) }
        if requests.count == count { return requests }
        throw TripProblem(code: .notConfirmed, message: "A booking whose data was erased can't be exchanged.")
    }
}

extension TripExchange {
    static let rebookingNote =
        "The lost seats already count as refunded. If the seller has paid that refund, the new bookings must be paid."

    /// Builds the command with new request ids, because a rejected id can't be reused. Repeating the command is still
    /// safe, because a booking can be replaced only once.
    /// - Parameter prices: the expected total of each request, if it is known.
    init(of bookings: [BookingSummary], for requests: [BookingRequest], at prices: [Int?]) {
        let prefix = UUID().uuidString.lowercased()
        let replacements = bookings.indices.map { index in
            var request = requests[index]
            request.requestID = "\(prefix).\(index + 1)"
            request.expectedTotal = prices[index]
            return Replacement(of: bookings[index].id, with: request)
        }
        self.init(requests: replacements)
    }
}
