import CarameloChecking
import CarameloContract
import CarameloModel
import CarameloRandom

/// Generates tariffs, and flights to sell under them. Apart from their times, they are determined by the seed alone.
struct TariffMaker: Sendable {
    static let fare = Fare(base: 20_000_000, tax: 800_000, petTax: 4_000_000)
    /// The steps by load. Every flight has a multiple of four seats, so some sales reach a step without exceeding it.
    private static let loads = [25, 50, 75]
    /// Flights are scheduled a few seconds more than so many days before their departure.
    private static let lastDays = 7

    /// The destination of the flights, which every rule names. No other part of the run books it.
    let destination: String
    private let generator: Generator
    /// A rule can name a destination before any flight departs from there.
    private var origins: [String] { Array(generator.destinations.prefix(2)) }
    private var random: SeededGenerator
    private var serial = 0

    init(seed: UInt64, beside generator: Generator) {
        random = SeededGenerator(seed: seed &+ 2)
        destination = "\(generator.prefix) Isla con tarifa"
        self.generator = generator
    }

    /// The command that registers the destination.
    var setup: PlannedCommand {
        let change = DestinationChange(destination, Self.fare, revision: 1)
        return PlannedCommand(.set, .set(change), id: "\(generator.prefix)-P")
    }

    /// Generates a tariff. Some tariffs after the first are empty.
    /// - Parameter period: when the tariff is expected to be on sale, in milliseconds since 1970.
    mutating func nextTariff(for period: Range<Int>) -> SentTariff {
        serial += 1
        if serial > 1, random.happens(15) { return SentTariff() }
        var rules = [
            SentTariff.Rule { $0.baseFare = random.number(10_000_000...40_000_000) },
            .init { ($0.origin, $0.baseFare) = (origins[0], random.number(10_000_000...40_000_000)) },
            .init { ($0.origin, $0.tax) = (origins[1], random.number(0...2_000_000)) },
            .init { $0.petTax = random.number(0...9_000_000) },
            .init { $0.taxPercent = random.number(0...2_500) },
            .init { $0.promotion = random.number(1...5_000) },
            .init { ($0.withinDays, $0.percent) = (Self.lastDays, random.number(1...6_000)) },
        ]
        let third = period.count / 3
        rules.append(
            .init {
                $0.sold = period.lowerBound + third..<period.upperBound - third
                $0.percent = -random.number(1...9_000)
            })
        for load in Self.loads { rules.append(.init { ($0.loadAbove, $0.percent) = (load, random.number(1...3_000)) }) }
        rules = rules.shuffled(using: &random).filter { _ in random.happens(85) }
        return SentTariff(rules, roundTo: random.one(of: [1, 100, 50_000]) ?? 1)
    }

    /// Converts a tariff into its message.
    func message(_ tariff: SentTariff) -> TariffSet {
        let rules = tariff.rules.enumerated().map { index, sent in
            var rule = TariffRule(name: "Rule \(index + 1)")
            rule.destination = destination
            rule.origin = sent.origin
            rule.soldFrom = sent.sold.map { Timestamp(milliseconds: Int64($0.lowerBound)) }
            rule.soldUntil = sent.sold.map { Timestamp(milliseconds: Int64($0.upperBound)) }
            rule.withinDays = sent.withinDays
            rule.loadAbove = sent.loadAbove
            (rule.baseFare, rule.tax, rule.petTax) = (sent.baseFare, sent.tax, sent.petTax)
            rule.percent = sent.percent.map(Percentage.init(hundredths:))
            rule.taxPercent = sent.taxPercent.map(Percentage.init(hundredths:))
            rule.promotion = sent.promotion.map(Percentage.init(hundredths:))
            return rule
        }
        return TariffSet(rules: rules, roundTo: tariff.roundTo)
    }

    /// Generates a flight, and the actions that sell it out and leave no seat held.
    mutating func nextFlight(at now: Timestamp) -> (schedule: FlightChange, actions: [TariffSales.Action]) {
        serial += 1
        let departs = now.advanced(bySeconds: Self.lastDays * 86_400 + random.number(1...6))
        var flight = FlightChange(
            "\(generator.prefix)-P\(serial)", to: destination, departs: "\(departs)", seats: 4 * random.number(3...5),
            revision: 1)
        flight.origin = random.one(of: origins)
        if random.happens(25) { flight.baseFare = random.number(10_000_000...40_000_000) }
        return (flight, sellOut(flight))
    }

    /// Holds stay open while other customers buy, so that they count in the load and outlast a tariff.
    private mutating func sellOut(_ flight: FlightChange) -> [TariffSales.Action] {
        var actions: [TariffSales.Action] = []
        var holds: [(id: String, seats: Int)] = []
        var free = flight.seats
        while free > 0 || !holds.isEmpty {
            if !holds.isEmpty, free == 0 || random.happens(40) {
                let (id, seats) = holds.removeFirst()
                let bought = random.happens(60) ? seats : random.number(0...seats)
                if bought > 0 { actions.append(.book(party(id, of: bought, on: flight, hasHold: true))) }
                if bought < seats { actions.append(.release(id)) }
                free += seats - bought
                continue
            }
            let id = "\(generator.prefix)-p\(serial)-\(actions.count)"
            let seats = random.number(1...min(3, free))
            free -= seats
            if random.happens(50) {
                holds.append((id, seats))
                actions.append(.hold(id, seats: seats))
            } else {
                actions.append(.book(party(id, of: seats, on: flight, hasHold: false)))
            }
        }
        return actions
    }

    private mutating func party(_ id: String, of size: Int, on flight: FlightChange, hasHold: Bool) -> [SentRequest] {
        let email = generator.address(random.number(1...generator.addresses))
        return (0..<size).map { index in
            var request = random.request(
                "\(id).\(index)", name: "\(index)", email: email, to: destination, on: flight.flight)
            if hasHold { request.fields["hold_id"] = .text(id) }
            return request
        }
    }
}
