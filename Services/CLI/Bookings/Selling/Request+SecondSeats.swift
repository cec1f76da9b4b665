import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

/// Keeps `bookings request` from giving a passenger a second seat on a flight.
extension Request {
    /// Returns only if no passenger seems to have a seat yet, or if the user accepts a second seat.
    /// - Parameter id: the id of the request or of the group.
    /// - Throws: status 1 if the sale is refused, and status 2 if the passengers can't be looked up.
    func checkForSecondSeats(_ requests: [Fields], id: String) async throws {
        if doubles || flights.isEmpty { return }
        // An invalid request takes no seat, and makes its whole group fail.
        let tickets = requests.compactMap { try? BookingRequest.read(JSON.encode($0)).valid }.map { Ticket($0) }
        guard tickets.count == requests.count else { return }
        let ids = requests.count == 1 ? [id] : requests.indices.map { Broker.memberID(at: $0, of: id) }
        let results = try await broker.withClient { client throws(ClientError) in
            do throws(ClientError) {
                let rows = zip(tickets, ids).map { AlikeQuery.Row($0, ids: [$1]) }
                return try await client.bookings(like: rows, timeout: broker.timeout)
            } catch {
                Output.error.line(
                    "The flight's passengers could not be looked up. Nothing was sent; --doubles skips this check.")
                throw error
            }
        }
        // The services book nothing for an id that is in use.
        if results.contains(where: { !$0.named.isEmpty || !$0.foreign.isEmpty }) { return }
        let warnings = tickets.indices.compactMap {
            Self.warning(about: tickets[$0], results[$0], after: tickets[..<$0])
        }
        if warnings.isEmpty { return }
        try ConfirmationPrompt.requireConsent(
            "Book another seat?", despite: warnings, code: "possible_duplicate", option: "--doubles", broker)
    }

    private static func warning(about ticket: Ticket, _ result: AlikeAnswer.Result, after earlier: ArraySlice<Ticket>)
        -> String?
    {
        guard let passenger = ticket.passenger, let name = ticket.name?.shown, let flight = ticket.flight?.shown else {
            return nil
        }
        if let booking = result.similar?.first(where: \.isActive) {
            return "\(name) may already have a seat on \(flight): \(booking.shown) is \(booking.status.rawValue)."
        }
        let isRepeated = earlier.contains { $0.flight == ticket.flight && $0.passenger.map(passenger.isSame) == true }
        return isRepeated ? "\(name) is named twice for \(flight)." : nil
    }
}

extension StoredRequest {
    /// The booking for messages, such as `booking 12 of 'Ana Gómez' (34)`.
    var shown: String {
        guard let name = ticket.name, let age = ticket.age else { return "booking \(number)" }
        return "booking \(number) of \(name.shown) (\(age))"
    }
}
