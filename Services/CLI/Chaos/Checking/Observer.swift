import CarameloClient
import CarameloContract
import CarameloModel

/// Asks the system what it knows, with the queries that any upstream system can send.
package struct Observer: Sendable {
    private let client: BookingClient
    let translator: Translator

    package init(_ client: BookingClient, _ translator: Translator) {
        self.client = client
        self.translator = translator
    }

    package func reports(_ filters: [Observations.Filter]) async throws -> [Observations.Filter: ReportStatistics] {
        try await each(filters) { translator.statistics(try await report($0)) }
    }

    /// Asks for a report as the contract defines it.
    package func report(_ filter: Observations.Filter = .init()) async throws -> Report {
        let query = ReportQuery(
            destination: filter.destination, from: filter.days.flatMap { Day($0.lowerBound) },
            to: filter.days.flatMap { Day($0.upperBound) }, publisher: filter.publisher)
        let body = try await client.ask("query.report", JSON.encode(query), timeout: .seconds(30))
        return try JSON.decode(Report.self, from: body)
    }

    /// Asks for bookings by request id, and leaves out those that aren't stored.
    package func bookings(_ ids: some Sequence<String>) async throws -> [String: Observations.Booking] {
        try await each(ids) { id in
            switch try await ask("query.booking", BookingQuery(requestID: id), BookingStatus.self) {
            case .answered(.decided(let told)): booking(told)
            case .answered(.pending): .init(outcome: nil)
            case .failed: nil
            }
        }
    }

    private func booking(_ told: BookingOutcome) -> Observations.Booking {
        var booking = Observations.Booking(
            outcome: translator.outcome(told), eventID: told.eventID, flight: told.flightID)
        booking.departs = told.departsAt.map { Int($0.milliseconds) }
        return booking
    }

    /// Asks for the comments about a destination, by request id.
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

    /// Asks for flights by id, and leaves out unknown ones.
    package func flights(_ ids: some Sequence<String>) async throws -> [String: Observations.Flight] {
        try await each(ids) { id in
            guard case .answered(let told) = try await ask("query.flight", FlightQuery(flightID: id), Flight.self)
            else { return nil }
            let scheduled = ScheduledFlight(
                destination: told.destination, departs: Int(told.departsAt.milliseconds), seats: told.seats,
                baseFare: told.baseFare)
            return .init(scheduled, taken: told.seatsTaken, held: told.seatsHeld, free: told.seatsFree)
        }
    }

    /// Asks for customers by address, and leaves out unknown ones.
    package func customers(_ addresses: some Sequence<String>) async throws -> [String: Observations.Customer] {
        try await each(addresses) { email in
            // In upper case, because the case must not matter.
            let query = CustomerQuery(email: email.uppercased())
            guard case .answered(let told) = try await ask("query.customer", query, CustomerAnswer.self) else {
                return nil
            }
            return .init(points: told.loyaltyPoints, bookings: told.bookings)
        }
    }

    package func destinations() async throws -> [String: Fare] {
        let body = try await client.ask("query.destinations", Array("{}".utf8), timeout: .seconds(30))
        let list = try JSON.decode(DestinationList.self, from: body).destinations
        return Dictionary(
            list.map { ($0.destination, Fare(base: $0.baseFare, tax: $0.tax, petTax: $0.petTax)) },
            uniquingKeysWith: { $1 })
    }

    func ask<Answered: Decodable & Sendable>(
        _ key: String, _ query: some Encodable, _ type: Answered.Type
    ) async throws -> Answer<Answered> {
        try await client.ask(key, query, as: type, timeout: .seconds(30))
    }

    /// Asks about each key, 32 at a time.
    private func each<Key: Hashable & Sendable, Told: Sendable>(
        _ keys: some Sequence<Key>, _ ask: @escaping @Sendable (Key) async throws -> Told?
    ) async throws -> [Key: Told] {
        try await withThrowingTaskGroup(of: (Key, Told?).self) { group in
            var all: [Key: Told] = [:]
            for (index, key) in keys.enumerated() {
                if index >= 32, let (key, told) = try await group.next() { all[key] = told }
                group.addTask { (key, try await ask(key)) }
            }
            for try await (key, told) in group { all[key] = told }
            return all
        }
    }

    /// Cancels the bookings of some requests, and tries for a minute.
    /// - Parameter client: publishes the cancellations.
    /// - Returns: the request ids that may still be booked.
    package func cancel(_ ids: Set<String>, by client: BookingClient) async -> Set<String> {
        var left = ids
        for _ in 0..<30 where !left.isEmpty {
            // Requests that aren't stored yet must wait, because a cancellation of nothing becomes a dead letter.
            if let known = try? await bookings(left) {
                left = left.filter { id in known[id]?.outcome.map { $0.status == .confirmed } ?? true }
                let messages = left.filter { known[$0] != nil }.map {
                    ClientMessage(RoutingKey.bookingCancel, Command.cancel($0).body)
                }
                try? await client.publish(messages, timeout: .seconds(60))
            }
            if !left.isEmpty { try? await Task.sleep(for: .seconds(2)) }
        }
        return left
    }
}
