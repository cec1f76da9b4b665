import CarameloChecking
import CarameloClient
import CarameloContract
import CarameloLocking
import CarameloModel

/// Replaces the tariff repeatedly, and sells flights under it, concurrently with the main load. It repeats each command
/// until the command has a reply.
final class TariffLoad: Sendable {
    /// One flight is sold for each batch of this many commands of the main load, but at most one every two seconds.
    private static let commandsPerFlight = 120
    /// The pause between two steps on a flight.
    private static let stepPause = Duration.milliseconds(400)

    let maker: TariffMaker
    /// One client for each publisher.
    private let clients: [BookingClient]
    private let load: Load
    private let state = Locked(TariffSales(fare: TariffMaker.fare))
    private let schedules = Locked<[History.Entry]>([])

    init(_ maker: TariffMaker, _ clients: [BookingClient], beside load: Load) {
        self.maker = maker
        self.clients = clients
        self.load = load
    }

    /// The tariffs so far, and the flights whose sale has ended.
    var sales: TariffSales { state.withLock { $0 } }
    /// The `flight.schedule` commands so far.
    var entries: [History.Entry] { schedules.withLock { $0 } }

    /// Starts tariffs and flights until the main load is complete, and waits for their last replies.
    func run(_ setup: Verdict.Setup) async throws {
        var maker = maker
        try await withThrowingDiscardingTaskGroup { group in
            // Every tariff has all flights of the run priced again, so a long run changes the tariff less often.
            group.addTask { try await self.changeTariffs(everySeconds: max(3, setup.seconds / 60)) }
            while !load.isComplete {
                let (schedule, actions) = maker.nextFlight(at: .now)
                group.addTask { try await self.sell(schedule, actions) }
                try await load.pause(until: .now + max(.seconds(2), .seconds(Self.commandsPerFlight) / setup.rate))
            }
        }
    }

    private func changeTariffs(everySeconds seconds: Int) async throws {
        var maker = maker
        while !load.isComplete {
            let now = Session.now
            let tariff = maker.nextTariff(for: now..<now + seconds * 1_000)
            let revision = state.withLock { state in
                state.tariffs.append(tariff)
                return state.tariffs.count - 1
            }
            let body = try await ask(RoutingKey.tariffSet, maker.message(tariff), id: "tariff-\(revision)")
            let reply = try JSON.decode(CommandReply.self, from: body)
            state.withLock { $0.replies.append(reply.revision) }
            try await load.pause(until: .now + .seconds(seconds))
        }
    }

    private func sell(_ schedule: FlightChange, _ actions: [TariffSales.Action]) async throws {
        let entry = await load.send(
            PlannedCommand(id: schedule.flight, kind: .schedule, command: .schedule(schedule), wantsReply: true))
        schedules.withLock { $0.append(entry) }
        guard entry.isAcknowledged else { return }
        var flight = TariffSales.Flight(schedule)
        var refusedHolds: Set<String> = []
        for action in actions {
            if action.requests.first?.holdID.map(refusedHolds.contains) == true { continue }
            let step = try await perform(action, on: schedule.flight)
            if case .hold(let id, _) = action, step.refusal != nil { refusedHolds.insert(id) }
            flight.steps.append(step)
            // Once the main load is complete, the remaining steps follow at once.
            try await load.pause(until: .now + Self.stepPause)
        }
        state.withLock { [flight] in $0.flights.append(flight) }
    }

    private func perform(_ action: TariffSales.Action, on flight: String) async throws -> TariffSales.Step {
        let (begins, answered) = (Session.now, state.withLock { $0.replies.count })
        var hold: Answer<HoldAnswer>?
        switch action {
        case .hold(let id, let seats):
            let message = SeatHold(
                holdID: id, flights: [.init(flightID: flight, seats: seats)], seconds: TariffSales.holdSeconds)
            hold = try JSON.decode(Answer<HoldAnswer>.self, from: await ask(RoutingKey.seatsHold, message, id: id))
        case .book(let requests):
            let planned = PlannedCommand(booking: requests, id: String(requests[0].id.prefix { $0 != "." }))
            _ = try await load.untilReply(to: "\(planned.kind.rawValue) of \(planned.id)") {
                await load.send(planned).reply
            }
        case .release(let id): _ = try await ask(RoutingKey.seatsRelease, SeatRelease(holdID: id), id: id)
        }
        let sent = state.withLock { $0.tariffs.count - 1 }
        var step = TariffSales.Step(action, period: begins...max(begins, Session.now), revisions: answered...sent)
        switch hold {
        case .answered(let reply)?:
            step.held = reply.flights.first.map { leg in
                Amounts(base: leg.baseFare, discount: leg.promotionDiscount ?? 0, tax: leg.tax, petTax: leg.petTax)
            }
        case .failed(let refusal)?: step.refusal = refusal.code?.rawValue ?? "no code"
        case nil: break
        }
        return step
    }

    /// Sends all copies of a command with the same message id.
    /// - Parameter id: the command's subject, which also determines the publisher.
    private func ask(_ key: String, _ message: some Encodable, id: String) async throws -> [UInt8] {
        let (client, body) = (clients[Publishers.index(of: id)], JSON.encode(message))
        return try await load.untilReply(to: "\(key) of \(id)") {
            try? await client.ask(key, body, id: "\(key)-\(id)", timeout: .seconds(30))
        }
    }
}
