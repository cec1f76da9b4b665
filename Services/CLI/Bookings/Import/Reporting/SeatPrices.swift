import CarameloClient
import CarameloContract
import CarameloLanguages

/// Adds up the prices of ``PlannedSales``, with queries that a publisher's login may send too.
///
/// The seat at a position costs what each seat of a party of that size costs. A quote has that price up to the size
/// limit of a group. Beyond that limit, only a search has it, without the pet tax and the promotion.
struct SeatPrices {
    struct Total {
        var amount = 0
        /// The number of rows that would be rejected.
        var unsold = 0
        var isExact = true
    }

    private static let maxKinds = 200
    private static let maxQuotedSeats = BookingGroup.sizes.upperBound

    private let client: BookingClient
    private let timeout: Duration

    init(_ client: BookingClient, timeout: Duration) {
        self.client = client
        self.timeout = timeout
    }

    /// - Returns: nil if a query fails, or if the sales would need too many queries.
    func total(of sales: [PlannedSales.Kind: [Int]]) async -> Total? {
        guard sales.count <= Self.maxKinds else { return nil }
        var total = Total()
        do {
            for (kind, positions) in sales { try await add(positions[...], of: kind, to: &total) }
        } catch {
            return nil
        }
        return total
    }

    /// Prices change in few steps, so the positions are halved until the first and the last cost the same.
    private func add(_ positions: ArraySlice<Int>, of kind: PlannedSales.Kind, to total: inout Total) async throws {
        guard let first = positions.first, let last = positions.last else { return }
        let price = try await price(of: kind, at: first)
        if first != last, try await self.price(of: kind, at: last) != price {
            let middle = positions.startIndex + positions.count / 2
            try await add(positions[..<middle], of: kind, to: &total)
            return try await add(positions[middle...], of: kind, to: &total)
        }
        if let price {
            total.amount += price * positions.count
            if last > Self.maxQuotedSeats, kind.hasPet || kind.hasPromotion { total.isExact = false }
        } else {
            total.unsold += positions.count
            // A row that is rejected for its promotion leaves its seat to the next row.
            if kind.hasPromotion, kind.flightID != nil { total.isExact = false }
        }
    }

    /// - Returns: nil if the booking would be rejected.
    private func price(of kind: PlannedSales.Kind, at position: Int) async throws -> Int? {
        var query = QuoteRequest(
            destination: kind.destination, hasPet: kind.hasPet, hasPromotion: kind.hasPromotion, flightID: kind.flightID
        )
        if position > 1 { query.seats = min(position, Self.maxQuotedSeats) }
        guard case .answered(let quote) = try await client.ask(query, timeout: timeout), quote.reason == nil else {
            return nil
        }
        guard position > Self.maxQuotedSeats, let flightID = kind.flightID else { return quote.totalPrice }
        return try await searchedPrice(on: flightID, seats: position).map { $0 - quote.discount + quote.petTax }
    }

    /// - Returns: nil if the flight does not have that many seats on sale.
    private func searchedPrice(on flightID: String, seats: Int) async throws -> Int? {
        let flight = try await client.ask(FlightQuery(flightID: flightID), timeout: timeout).get()
        guard flight.availableSeats >= seats else { return nil }
        // The margin of a day allows for the origin's time zone.
        let day = Day(of: flight.departsAt)
        var query = FlightsQuery(destination: flight.destination, days: day.advanced(by: -1)...day.advanced(by: 1))
        query.origin = flight.origin
        query.seats = seats
        repeat {
            let page = try await client.ask(query, timeout: timeout).get()
            if let found = page.flights.first(where: { $0.flightID == flightID }) { return found.totalPrice }
            query.after = page.next
        } while query.after != nil
        return nil
    }
}
