import ArgumentParser
import CarameloContract
import CarameloRuntime
import Metrics

/// The service that calculates the candies for children. It consumes `booking.confirmed`, publishes `candy.accounted`,
/// and stores nothing.
@main
struct CandyAccounting: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "candy-accounting",
        abstract: "Calculates the candies for children with a confirmed booking.",
        discussion: Settings.help(
            port: 8083,
            more: [
                "CANDY_MAX_AGE": "passengers younger than this get candies (12)",
                "CANDIES_PER_CHILD": "number of candies per child (3)",
                "CANDY_COST": "cost of one candy in hundredths of CURRENCY (50000 with COP, otherwise 10)",
            ]),
        version: Contract.version)

    func run() async {
        await runService("candy-accounting", defaultPort: 8083) { service in
            let defaultCost = service.settings.currency == .cop ? 50_000 : 10
            let candies = Candies(
                maximumAge: try service.settings.integer("CANDY_MAX_AGE", default: 12, in: 0...1_000),
                perChild: try service.settings.integer("CANDIES_PER_CHILD", default: 3, in: 0...1_000_000),
                cost: try service.settings.integer("CANDY_COST", default: defaultCost, in: 0...1_000_000_000),
                currency: CandyCurrency(CurrencyMismatch(service)))
            return ServicePlan(
                [
                    Subscription(
                        each: QueueName.candyConfirmed, reading: { try CandyEvent($0, maximumAge: candies.maximumAge) },
                        thread: .publisher, handle: candies.account),
                    Subscription(QueueName.candyCheckpoints, handlers: [Handler(\.figuresSettled, candies.complete)]),
                    Subscription(healthOf: .candyAccounting, service),
                ], recheck: candies.currency.checkSetting)
        }
    }
}

/// The message handlers of candy-accounting, with the settings that decide who gets candies and what they cost.
struct Candies: Sendable {
    let maximumAge: Int
    let perChild: Int
    let cost: Int
    let currency: CandyCurrency
    private let candyCounter = Counter(label: "caramelo.candies")
    private let costCounter = Counter(label: "caramelo.candies.cost.cents")

    init(maximumAge: Int, perChild: Int, cost: Int, currency: CandyCurrency) {
        self.maximumAge = maximumAge
        self.perChild = perChild
        self.cost = cost
        self.currency = currency
    }

    /// Publishes the candies for one booking, or for one part of a rebuild of the statistics.
    func account(_ event: ReceivedEvent<CandyEvent>) throws -> Disposition {
        let delivery = event.delivery
        switch event.message {
        case .tooOld:
            return .done()
        case .rebuild(let bookings):
            if let refusal = try currency.refusal(of: bookings.outcomes) { return refusal }
            // The part is published even if it has no candies, because stats waits for every part.
            var candies = RebuildCandies(
                generation: bookings.generation, part: bookings.part,
                candies: bookings.outcomes.compactMap(self.candies(of:)))
            candies.skipped = bookings.skipped
            return .done([.between(services: RoutingKey.candyReplayed, candies, causedBy: delivery)])
        case .outcome(let outcome):
            if let refusal = try currency.refusal(of: [outcome]) { return refusal }
            guard let accounted = candies(of: outcome) else { return .done() }
            if !delivery.isRepeat {
                candyCounter.increment(by: accounted.count)
                costCounter.increment(by: accounted.cost)
            }
            return .done([.event(accounted, causedBy: delivery)])
        }
    }

    /// Adds the age limit for candies to a checkpoint, so that stats can detect missing candies.
    func complete(_ received: Received<FiguresCheckpoint>) throws -> Disposition {
        var checkpoint = received.message
        // A checkpoint in another currency is not forwarded. Otherwise stats would repeatedly request candies whose
        // messages are still waiting in the queue.
        guard try currency.recordCurrency(of: checkpoint) else { return .done() }
        checkpoint.candyMaxAge = maximumAge
        return .done([.between(services: RoutingKey.figuresCheckpoint, checkpoint, causedBy: received.delivery)])
    }

    /// The candies for a confirmed booking of a child; `nil` for any other outcome. A cancellation needs no event,
    /// because stats subtracts the candies that it counted for the booking.
    private func candies(of outcome: BookingOutcome) -> CandyAccounted? {
        guard outcome.status == .confirmed, let age = outcome.passengerAge, age < maximumAge,
            let destination = outcome.destination
        else { return nil }
        var accounted = CandyAccounted(
            requestID: outcome.requestID, bookingNumber: outcome.bookingNumber, destination: destination,
            count: perChild, cost: perChild * cost, confirmedAt: outcome.occurredAt)
        accounted.currency = currency.own.code
        return accounted.inEpoch(outcome.epoch)
    }
}
