import CarameloChecking
import CarameloModel
import CarameloRandom

/// A scenario in which several customers compete for the few seats of one flight while its fare changes.
struct Rush: Sendable, Hashable {
    struct Customer: Sendable, Hashable {
        enum Step: Sendable, Hashable {
            case wait(milliseconds: Int)
            /// Sends one copy of the hold, or several at the same time. A second such step sends duplicates.
            case hold(copies: Int)
            /// Books some passengers, unless the hold was refused.
            case book([SentRequest], Expectation)
            /// Sends the only request of an accepted purchase again, with a new id.
            case bookAgain
            case release
        }

        /// The `expected_total` of the requests.
        enum Expectation: Sendable, Hashable {
            case anyPrice
            case heldPrice
            /// The held price, except that the last passenger expects one minor unit less.
            case wrongPrice
            /// The price of a search, which may be outdated.
            case price(at: Fare)
        }

        /// The customer's id, which is also the `hold_id` and the `group_id`.
        var id: String
        /// The flights of the trip, in their order.
        var flights: [String]
        /// The seats to hold on each flight.
        var seats: Int
        /// The duration of the hold.
        var seconds: Int
        var steps: [Step] = []
    }

    var customers: [Customer]
    var fareChanges: [PlannedCommand]
}

/// Generates the rushes of a run, determined by the seed alone. Each rush has its own flight, and some customers also
/// book the flight of the next rush.
struct RushMaker: Sendable {
    /// One rush begins for each batch of this many commands of the main load.
    static let commandsPerRush = 300
    static let defaultHoldSeconds = 900
    private static let fare = Fare(base: 20_000_000, tax: 800_000, petTax: 4_000_000)

    let destination: String
    let flights: [FlightChange]
    /// The duration of the holds that are not meant to expire.
    var holdSeconds = defaultHoldSeconds
    private let prefix: String
    private let addresses: Int
    private var random: SeededGenerator
    private var made = 0

    init(seed: UInt64, beside generator: Generator) {
        var random = SeededGenerator(seed: ~seed)
        let destination = "\(generator.prefix) Isla en venta"
        flights = (0...generator.count / Self.commandsPerRush + 1).map { number in
            FlightChange(
                "\(generator.prefix)-V\(number)", to: destination, departs: "2099-05-01T10:00:00Z",
                seats: random.number(6...12), revision: 1)
        }
        self.destination = destination
        self.random = random
        prefix = generator.prefix
        addresses = generator.addresses
    }

    /// The setup commands in two steps: first the destination, then the flights.
    var setup: [[PlannedCommand]] {
        let change = DestinationChange(destination, Self.fare, revision: 1)
        return [[PlannedCommand(id: "\(prefix)-V", kind: .set, command: .set(change))], flights.map(Self.plan)]
    }

    /// Returns the next rush, or nil after the last rush.
    mutating func next() -> Rush? {
        guard made + 1 < flights.count else { return nil }
        defer { made += 1 }
        let changes = (2...4).map { revision in
            var change = flights[made]
            change.revision = revision
            change.baseFare = random.number(10_000_000...40_000_000)
            return Self.plan(change)
        }
        return Rush(customers: (1...12).map { customer("\(prefix)-v\(made)-\($0)") }, fareChanges: changes)
    }

    private static func plan(_ change: FlightChange) -> PlannedCommand {
        PlannedCommand(id: "\(change.flight)-\(change.revision ?? 0)", kind: .schedule, command: .schedule(change))
    }

    private mutating func customer(_ id: String) -> Rush.Customer {
        let trip = flights[made...].prefix(random.happens(20) ? 2 : 1).map(\.flight).shuffled(using: &random)
        let seats = random.happens(60) ? 1 : random.number(2...3)
        var customer = Rush.Customer(id: id, flights: trip, seats: seats, seconds: holdSeconds)
        let party = passengers(of: customer)
        // There are only a few different delays, so that several customers arrive together.
        customer.steps = [.wait(milliseconds: random.one(of: [0, 0, 0, 400, 400, 1_500]) ?? 0)]
        if random.happens(25) {
            customer.steps.append(.book(party, random.happens(60) ? .anyPrice : .price(at: Self.fare)))
            return customer
        }
        customer.steps += [.hold(copies: random.happens(15) ? 2 : 1), .wait(milliseconds: random.number(0...1_000))]
        switch random.number(0...99) {
        case 0..<40: customer.steps += [.book(party, .heldPrice)]
        case 40..<47: customer.steps += [.book(party, .anyPrice)]
        case 47..<55: customer.steps += [.book([party[0]], .heldPrice), .bookAgain, .release]
        case 55..<63: customer.steps += [.book(party, .wrongPrice), .release]
        case 63..<73: customer.steps += [.release]
        case 73..<78: customer.steps += [.release, .book(party, random.happens(50) ? .heldPrice : .anyPrice)]
        case 78..<90:
            // The payment ends shortly before or after the hold expires.
            customer.seconds = 1
            customer.steps += [.wait(milliseconds: 500), .book(party, random.happens(50) ? .heldPrice : .anyPrice)]
        default:
            // The customer abandons the hold.
            customer.seconds = 1
        }
        // Repeats the hold, as a shop does after a crash. The duplicate must not hold any seats again.
        if random.happens(25) { customer.steps.append(.hold(copies: 1)) }
        return customer
    }

    private mutating func passengers(of customer: Rush.Customer) -> [SentRequest] {
        let email = "p\(random.number(1...addresses)).\(prefix)@example.com"
        let seats = customer.flights.flatMap { repeatElement($0, count: customer.seats) }
        return seats.enumerated().map { index, flight in
            random.request("\(customer.id).\(index)", name: "\(index)", email: email, to: destination, on: flight)
        }
    }
}
