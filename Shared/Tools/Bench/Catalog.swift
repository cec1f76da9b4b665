import CarameloClient
import CarameloContract
import CarameloHarness
import CarameloLocking

/// Creates, queries and cancels the destinations and flights of a run. No other client uses them, so their statistics
/// reflect only this run.
final class Catalog: Sendable {
    private let client: BookingClient
    private let destinations: [String]
    private let flights = Locked<[String]>([])

    private static let timeout = Duration.seconds(60)

    init(_ client: BookingClient, destinations: [String]) {
        self.client = client
        self.destinations = destinations
    }

    func createDestinations() async throws {
        for destination in destinations {
            _ = try await ask(
                DestinationSet(destination: destination, baseFare: 32_000_000, tax: 2_560_000, petTax: 5_000_000))
        }
    }

    func setTariff(_ tariff: TariffSet) async throws { _ = try await ask(tariff) }

    func schedule(_ new: [FlightSchedule]) async throws {
        // Record the ids before sending, so that an interrupted run also cancels these flights.
        flights.withLock { $0 += new.map(\.flightID) }
        _ = try await concurrentMap(new) { try await self.ask($0) }
    }

    /// Cancels all flights, with their bookings.
    /// - Returns: the number of flights that may still be on sale.
    func cancelFlights() async -> Int {
        let ids = flights.withLock { $0 }
        let stillOnSale = try? await concurrentMap(ids) { id in
            guard
                case .failed(let refusal) = try await self.client.ask(FlightCancel(flightID: id), timeout: Self.timeout)
            else { return false }
            return refusal.code != .unknownFlight
        }
        return stillOnSale?.count { $0 } ?? ids.count
    }

    /// Returns the bookings, cancellations and seats that the system has counted. The statistics lag behind the
    /// outcomes, so this method waits up to a minute for them to reach `expected`.
    func tally(expecting expected: Tally) async throws -> Tally {
        let seats = try await concurrentMap(flights.withLock { $0 }) { id in
            let flight = try await self.ask(FlightQuery(flightID: id))
            // A checkout that did not use its hold counts twice, which fails the run.
            return flight.seatsTaken + (flight.seatsHeld ?? 0)
        }
        let deadline = ContinuousClock.now + Self.timeout
        while true {
            let reports = try await concurrentMap(destinations) { try await self.ask(ReportQuery(destination: $0)) }
            let cancelled = reports.reduce(0) { $0 + $1.bookingsCancelled }
            let tally = Tally(
                bookings: reports.reduce(cancelled) { $0 + $1.bookingsConfirmed }, cancellations: cancelled,
                seats: seats.reduce(0, +))
            let hasCaughtUp = tally.bookings >= expected.bookings && tally.cancellations >= expected.cancellations
            if hasCaughtUp || ContinuousClock.now > deadline { return tally }
            try await Task.sleep(for: .milliseconds(500))
        }
    }

    private func ask<Request: Answerable>(_ request: Request) async throws -> Request.Reply {
        switch try await client.ask(request, timeout: Self.timeout) {
        case .answered(let reply): return reply
        case .failed(let refusal): throw TestFailure("\(Request.routingKey) was refused: \(refusal)")
        }
    }

    /// Processes up to 64 items concurrently, and returns the results in any order.
    private func concurrentMap<Item: Sendable, Value: Sendable>(
        _ items: [Item], _ work: @escaping @Sendable (Item) async throws -> Value
    ) async throws -> [Value] {
        try await withThrowingTaskGroup(of: Value.self) { group in
            var values: [Value] = []
            for (index, item) in items.enumerated() {
                if index >= 64, let value = try await group.next() { values.append(value) }
                group.addTask { try await work(item) }
            }
            for try await value in group { values.append(value) }
            return values
        }
    }
}
