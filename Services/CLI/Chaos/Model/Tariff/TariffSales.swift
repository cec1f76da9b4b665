/// The tariffs that a run has set, and the seats that it has sold under them.
///
/// Each tariff was sent after the reply to its predecessor, and so was each step on a flight. The flights have no other
/// holds or bookings, so the load at every step is known. No step wants more seats than are free.
package struct TariffSales: Sendable {
    package enum Action: Sendable, Hashable {
        case hold(String, seats: Int)
        /// A single request or a group. Either all requests name one hold, or none does.
        case book([SentRequest])
        case release(String)

        package var requests: [SentRequest] { if case .book(let requests) = self { requests } else { [] } }
    }

    /// An action that was repeated until it had a reply.
    package struct Step: Sendable {
        package var action: Action
        /// From the first attempt to the reply, in milliseconds since 1970.
        package var period: ClosedRange<Int>
        /// From the last tariff that was answered before that period, to the last tariff that was sent before its end.
        package var revisions: ClosedRange<Int>
        /// The reply to a hold: the price of a seat with pet and promotion.
        package var held: Amounts?
        /// The code with which a hold was refused.
        package var refusal: String?

        package init(_ action: Action, period: ClosedRange<Int>, revisions: ClosedRange<Int>) {
            self.action = action
            self.period = period
            self.revisions = revisions
        }
    }

    /// A flight whose `flight.schedule` was answered before the first step. That command is in ``Phase/issued``.
    package struct Flight: Sendable {
        package var schedule: FlightChange
        package var steps: [Step] = []

        package init(_ schedule: FlightChange) { self.schedule = schedule }
    }

    /// The duration of every hold.
    package static let holdSeconds = 900
    /// The milliseconds by which the database's time of a sale may lie outside the step's period.
    private static let clockTolerance = 1_000

    /// The fare of the flights' destination, which does not change.
    package var fare: Fare
    /// The tariffs by revision, beginning with the empty tariff of a new database.
    package var tariffs = [SentTariff()]
    /// The revision in the reply to each further tariff; nil for a refusal.
    package var replies: [Int?] = []
    package var flights: [Flight] = []

    package init(fare: Fare) { self.fare = fare }

    package var steps: [Step] { flights.flatMap(\.steps) }
    package var requests: [SentRequest] { steps.flatMap(\.action.requests) }

    /// The granted holds and the purchases, each with the prices that one of its seats may have with pet and promotion.
    /// The prices are nil if a hold on the flight may have expired, because the load is then unknown.
    package var expectations: [(step: Step, prices: Set<Amounts>?)] { flights.flatMap(expectations(on:)) }

    private func expectations(on flight: Flight) -> [(step: Step, prices: Set<Amounts>?)] {
        let firstExpiry = (flight.steps.first?.period.lowerBound ?? 0) + Self.holdSeconds * 1_000 - Self.clockTolerance
        var sold = 0
        var holds: [String: (seats: Int, price: Amounts)] = [:]
        return flight.steps.compactMap { step in
            var heldPrice: Amounts?
            switch step.action {
            case .hold(let id, let seats):
                guard let price = step.held else { return nil }
                holds[id] = (seats, price)
            case .book(let requests):
                sold += requests.count
                if let id = requests[0].holdID {
                    holds[id]?.seats -= requests.count
                    heldPrice = holds[id]?.price
                }
            case .release(let id):
                holds[id] = nil
                return nil
            }
            guard step.period.upperBound < firstExpiry else { return (step, nil) }
            let load = holds.values.reduce(sold) { $0 + $1.seats }
            return (step, heldPrice.map { [$0] } ?? prices(on: flight.schedule, load: load, at: step))
        }
    }

    private func prices(on flight: FlightChange, load: Int, at step: Step) -> Set<Amounts> {
        let period = step.period.lowerBound - Self.clockTolerance...step.period.upperBound + Self.clockTolerance
        return Set(tariffs[step.revisions].flatMap { $0.prices(on: flight, usual: fare, load: load, during: period) })
    }
}

extension SentRequest {
    package var holdID: String? { fields["hold_id"]?.text }
}
