import CarameloContract

extension [QuoteRequest] {
    /// The queries for bookings that are sold together. On each flight, all of them cost what the last seat costs.
    /// - Parameter replaced: the flight of each seat that the sale gives up.
    func asParty(replacingSeatsOn replaced: [String] = []) -> [QuoteRequest] {
        map { query in
            guard let flightID = query.flightID else { return query }
            let seats = count { $0.flightID == flightID }
            let replacedSeats = replaced.count { $0 == flightID }
            var query = query
            query.seats = seats > 1 ? seats : nil
            query.replacedSeats = replacedSeats > 0 ? replacedSeats : nil
            return query
        }
    }

    /// The reply to each query; nil if a reply is missing. Equal queries are sent once.
    func quotes(by ask: (QuoteRequest) async throws -> Quote?) async rethrows -> [Quote]? {
        var quotes: [Quote] = []
        for query in self {
            var quote = zip(self, quotes).first { $0.0 == query }?.1
            if quote == nil { quote = try await ask(query) }
            guard let quote else { return nil }
            quotes.append(quote)
        }
        return quotes
    }
}
