import CarameloClient
import CarameloContract
import CarameloModel

/// Reads the state of the system with the queries that any upstream system can send.
package struct Observer: Sendable {
    private let client: BookingClient
    let translator: Translator

    package init(_ client: BookingClient, _ translator: Translator) {
        self.client = client
        self.translator = translator
    }

    package func reports(_ filters: [Observations.Filter]) async throws -> [Observations.Filter: ReportStatistics] {
        try await queryEach(filters) { translator.statistics(try await report($0)) }
    }

    /// Queries a report, and returns it as the contract's type.
    package func report(_ filter: Observations.Filter = .init()) async throws -> Report {
        let query = ReportQuery(
            destination: filter.destination, from: filter.days.flatMap { Day($0.lowerBound) },
            to: filter.days.flatMap { Day($0.upperBound) }, publisher: filter.publisher)
        let body = try await client.ask("query.report", JSON.encode(query), timeout: .seconds(30))
        return try JSON.decode(Report.self, from: body)
    }

    /// Queries bookings by request id. Bookings that are not stored are omitted.
    package func bookings(_ ids: some Sequence<String>) async throws -> [String: Observations.Booking] {
        try await queryEach(ids) { id in
            switch try await ask("query.booking", BookingQuery(requestID: id), BookingStatus.self) {
            case .answered(.decided(let outcome)): booking(outcome)
            case .answered(.pending): .init(outcome: nil)
            case .failed: nil
            }
        }
    }

    private func booking(_ outcome: BookingOutcome) -> Observations.Booking {
        var booking = Observations.Booking(
            outcome: translator.outcome(outcome), eventID: outcome.eventID, flight: outcome.flightID)
        booking.departs = outcome.departsAt.map { Int($0.milliseconds) }
        return booking
    }

    /// Queries the comments about a destination, and returns them by request id.
    package func comments(on destination: String) async throws -> [String: String] {
        var comments: [String: String] = [:]
        var query = CommentsQuery()
        query.destination = destination
        repeat {
            let body = try await client.ask("query.comments", JSON.encode(query), timeout: .seconds(30))
            let page = try JSON.decode(CommentList.self, from: body)
            for line in page.comments { comments[line.requestID] = line.text }
            query.after = page.next
        } while query.after != nil
        return comments
    }

    /// Queries flights by id. Unknown flights are omitted.
    package func flights(_ ids: some Sequence<String>) async throws -> [String: Observations.Flight] {
        try await queryEach(ids) { id in
            guard case .answered(let reply) = try await ask("query.flight", FlightQuery(flightID: id), Flight.self)
            else { return nil }
            let scheduled = ScheduledFlight(
                destination: reply.destination, departs: Int(reply.departsAt.milliseconds), seats: reply.seats,
                baseFare: reply.baseFare)
            return .init(scheduled, taken: reply.seatsTaken, held: reply.seatsHeld, free: reply.seatsFree)
        }
    }

    /// Queries customers by e-mail address. Unknown customers are omitted.
    package func customers(_ addresses: some Sequence<String>) async throws -> [String: Observations.Customer] {
        try await queryEach(addresses) { email in
            // The address is sent in upper case, to check that the case does not matter.
            let query = CustomerQuery(email: email.uppercased())
            guard case .answered(let reply) = try await ask("query.customer", query, CustomerAnswer.self) else {
                return nil
            }
            return .init(points: reply.loyaltyPoints, bookings: reply.bookings)
        }
    }

    package func destinations() async throws -> [String: Fare] {
        let query = JSON.encode(DestinationsQuery.includingTests())
        let body = try await client.ask("query.destinations", query, timeout: .seconds(30))
        let list = try JSON.decode(DestinationList.self, from: body).destinations
        return Dictionary(
            list.map { ($0.destination, Fare(base: $0.baseFare, tax: $0.tax, petTax: $0.petTax)) },
            uniquingKeysWith: { $1 })
    }

    func ask<Response: Decodable & Sendable>(
        _ key: String, _ query: some Encodable, _ type: Response.Type
    ) async throws -> Answer<Response> {
        try await client.ask(key, query, as: type, timeout: .seconds(30))
    }

    /// Sends a query for each key, with at most 32 queries in flight.
    private func queryEach<Key: Hashable & Sendable, Found: Sendable>(
        _ keys: some Sequence<Key>, _ ask: @escaping @Sendable (Key) async throws -> Found?
    ) async throws -> [Key: Found] {
        try await withThrowingTaskGroup(of: (Key, Found?).self) { group in
            var all: [Key: Found] = [:]
            for (index, key) in keys.enumerated() {
                if index >= 32, let (key, reply) = try await group.next() { all[key] = reply }
                group.addTask { (key, try await ask(key)) }
            }
            for try await (key, reply) in group { all[key] = reply }
            return all
        }
    }

    /// Cancels the bookings of the given requests, also on departed flights, and retries for about a minute.
    /// - Parameter client: publishes the cancellations.
    /// - Returns: the request ids that may still be booked.
    package func cancel(_ ids: Set<String>, by client: BookingClient) async -> Set<String> {
        var remaining = ids
        for _ in 0..<30 where !remaining.isEmpty {
            // Only stored requests are cancelled, because the cancellation of an unknown request becomes a dead letter.
            if let known = try? await bookings(remaining) {
                remaining = remaining.filter { id in known[id]?.outcome.map { $0.status == .confirmed } ?? true }
                let messages = remaining.filter { known[$0] != nil }.map {
                    ClientMessage(RoutingKey.bookingCancel, JSON.encode(BookingCancel(requestID: $0, force: true)))
                }
                try? await client.publish(messages, timeout: .seconds(60))
            }
            if !remaining.isEmpty { try? await Task.sleep(for: .seconds(2)) }
        }
        return remaining
    }
}
