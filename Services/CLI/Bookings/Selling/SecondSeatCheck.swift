import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

/// The `--doubles` option of the commands that sell or move a seat. Without it, a passenger gets no second seat on a
/// flight: a terminal asks, and a script stops.
///
/// The checks throw status 1 if the command is refused, and status 2 if the passengers can't be looked up.
struct SecondSeatCheck: ParsableArguments {
    static let unavailable =
        "The flight's passengers could not be looked up. Nothing was sent; --doubles skips this check."
    static let advice =
        "Another sale has just given the passenger a seat, which `bookings find` shows. To give a second seat, repeat "
        + "the command with --doubles, and not with the same --id."

    @Flag(help: "Give a seat to a passenger who seems to have one on that flight already.")
    var doubles = false

    /// Checks a sale, whose data may have been typed differently the first time. The lookup misses sales that are under
    /// way, so booking-intake must check again.
    /// - Parameter ids: the request id of each ticket.
    /// - Returns: the indices of the tickets that need `unless_seated`, as the user has not accepted a second seat.
    func check(selling tickets: [Ticket], ids: [String], _ broker: Broker) async throws -> [Int] {
        if doubles { return [] }
        let results = try await lookUp(zip(tickets, ids).map { AlikeQuery.Row($0, ids: [$1]) }, broker)
        // The services book nothing for an id that is in use.
        if results.contains(where: { !$0.named.isEmpty || !$0.foreign.isEmpty }) { return Array(tickets.indices) }
        let seats = results.map { $0.similar?.first(where: \.isActive) }
        let warnings = tickets.indices.compactMap { index in
            let ticket = tickets[index]
            if let booking = seats[index] { return Self.warning(ticket, booking) }
            let earlier = tickets[..<index].filter { $0.flight == ticket.flight }.compactMap(\.passenger)
            let isRepeated = earlier.contains { ticket.passenger?.isSame(as: $0) == true }
            return isRepeated ? "\((ticket.name ?? "").shown) is named twice." : nil
        }
        try requireConsent(despite: warnings, broker)
        return tickets.indices.filter { seats[$0] == nil }
    }

    /// Checks a move. Passengers who are both booked already are one person only if all their data is equal.
    func check(moving bookings: [BookingSummary], to flightID: String, _ broker: Broker) async throws {
        let tickets = bookings.filter { $0.details.flightID != flightID }.map { booking in
            var ticket = Ticket()
            (ticket.name, ticket.age) = (booking.name, booking.outcome?.passengerAge)
            (ticket.email, ticket.flight) = (booking.details.email, flightID)
            return ticket
        }
        if doubles || tickets.isEmpty { return }
        let results = try await lookUp(tickets.map { AlikeQuery.Row($0, ids: []) }, broker)
        let warnings = zip(tickets, results).compactMap { ticket, result in
            let seat = result.similar?.first { $0.isActive && ticket.differences(from: $0.ticket).isEmpty }
            return seat.map { Self.warning(ticket, $0) }
        }
        try requireConsent(despite: warnings, broker)
    }

    private func lookUp(_ rows: [AlikeQuery.Row], _ broker: Broker) async throws -> [AlikeAnswer.Result] {
        try await broker.withClient { client throws(ClientError) in
            do throws(ClientError) {
                return try await client.bookings(like: rows, timeout: broker.timeout)
            } catch {
                Output.error.line(Self.unavailable)
                throw error
            }
        }
    }

    private func requireConsent(despite warnings: [String], _ broker: Broker) throws(ExitCode) {
        if warnings.isEmpty { return }
        try ConfirmationPrompt.requireConsent(
            "Give a second seat?", despite: warnings, code: "possible_duplicate", option: "--doubles", broker)
    }

    private static func warning(_ ticket: Ticket, _ booking: StoredRequest) -> String {
        "\((ticket.name ?? "").shown) may already have a seat on \((ticket.flight ?? "").shown): "
            + "\(booking.shown) is \(booking.status.rawValue)."
    }
}

extension StoredRequest {
    /// The booking for messages, such as `booking 12 of 'Ana Gómez' (34)`.
    var shown: String {
        guard let name = ticket.name, let age = ticket.age else { return "booking \(number)" }
        return "booking \(number) of \(name.shown) (\(age))"
    }
}
