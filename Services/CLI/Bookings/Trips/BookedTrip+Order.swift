import CarameloClient
import CarameloContract

extension BookedTrip {
    /// Warns if a passenger could no longer take the flights in the order in which they were sold.
    func orderWarnings(moving bookings: [BookingSummary], to target: Flight, _ queries: QueryClient) async -> [String] {
        var seats: [TripLeg.Seat] = []
        var departures = [target.flightID: target.airports.origin.inWords(target.departsAt)]
        for booking in confirmed + bookings.filter(\.awaitsRebooking) {
            guard let id = booking.details.flightID, let departure = booking.details.departsAt else { continue }
            let isMoved = bookings.contains { $0.id == booking.id }
            let leg =
                isMoved ? TripLeg(target) : TripLeg(flightID: id, departsAt: departure, arrivesAt: booking.arrivesAt)
            do {
                seats.append((booking.name, leg, try await soldDeparture(of: booking, queries) ?? departure, isMoved))
            } catch {
                return [ConfirmationPrompt.warning(aboutFailedLookupOf: "The order of the trip's flights")]
            }
            departures[id] = booking.airports.origin.inWords(departure)
        }
        func name(_ leg: TripLeg) -> String { "\(leg.flightID) (\(departures[leg.flightID] ?? ""))" }
        return TripLeg.outOfOrder(seats).map {
            "The flights would be out of order: \(name($0.later)) departs before \(name($0.earlier)) arrives."
        }.distinct
    }

    /// The departure that was originally sold, before any exchange or change.
    private func soldDeparture(of booking: BookingSummary, _ queries: QueryClient) async throws -> Timestamp? {
        var first = booking
        while let replaced = bookings.first(where: { $0.id == first.outcome?.replaces }) { first = replaced }
        let history = first.outcome?.change == nil ? nil : try await queries.find(HistoryQuery(requestID: first.id))
        return history?.steps.compactMap { $0.before?.departsAt }.first ?? first.details.departsAt
    }
}
