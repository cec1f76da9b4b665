import CarameloChecking
import CarameloContract
import CarameloModel
import CarameloRandom

/// Generates random commands, one phase at a time. A seed reproduces its commands as long as the replies are the same.
struct Generator {
    /// Destinations whose fares never change, so that their reports can be checked at any moment.
    static let fixed = ["San Andrés", "Cartagena", "Bogotá", "Cali"]
    /// Destinations without flights, whose fares change. The last one doesn't exist at first.
    static let changing = ["Medellín", "Santa Marta", "Leticia", "Nuquí"]
    /// A destination that only records use. It is never registered.
    static let past = "Antes"
    /// Flights with seats for everyone.
    static let roomy = ["R1", "R2", "R3"]

    /// The destination of the chains' bookings.
    static let ofChains = "Bogotá"
    /// The destination of the trips, whose flights have their own fares.
    static let ofTrips = "Providencia"

    var random: SeededGenerator
    private var chains: ChainMaker
    private var trips: TripMaker
    /// The number of customers: few enough that each books several times.
    let addresses: Int
    /// The requests sent so far, except the requests of chains and dialogues. ``ids`` lists their ids in order.
    private(set) var sent: [String: SentRequest] = [:]
    private(set) var ids: [String] = []
    /// Flights with few seats.
    private(set) var scarce: [String] = []
    private(set) var serial = 0
    /// The destinations and flights that this phase already changes.
    var changed: Set<String> = []
    /// The state before this phase.
    var oracle = Oracle()
    /// Whether few customers book few flights in this phase, so that transactions compete for locks.
    private(set) var isCrowded = false
    /// Whether this phase may have cancellations without a request. They wait for a request, so the phase takes longer.
    private(set) var allowsSlowScenarios = false

    init(seed: UInt64, commands: Int) {
        random = SeededGenerator(seed: seed)
        chains = ChainMaker(seed: seed, prefix: "k", destination: Self.ofChains)
        trips = TripMaker(seed: seed, prefix: "t", destination: Self.ofTrips)
        trips.followsRequests = true
        addresses = max(20, commands / 12)
    }

    /// Schedules the first flights.
    mutating func firstPhase() -> [Scenario] {
        let roomy = zip(Self.roomy, Self.fixed).map { FlightChange($0, to: $1, departs: Self.future, seats: 100_000) }
        let gone = FlightChange("D1", to: "Cartagena", departs: "2020-01-01T00:00:00-05:00", seats: 9, revision: 1)
        return (roomy + [gone] + chains.flights).map { .ask(.schedule($0)) } + newFlights()
            + [.ask(.set(DestinationChange(Self.ofTrips, TripMaker.fare)))]
    }

    /// Makes about `size` commands.
    mutating func phase(size: Int, after oracle: Oracle) -> [Scenario] {
        self.oracle = oracle
        changed = []
        isCrowded = random.happens(25)
        allowsSlowScenarios = random.happens(30)
        var scenarios = newFlights() + [dialogue()]
        var count = scenarios.reduce(0) { $0 + $1.commandCount }
        while count < size {
            let more = scenario()
            scenarios += more
            count += more.reduce(0) { $0 + $1.commandCount }
        }
        scenarios.shuffle(using: &random)
        return scenarios
    }

    private mutating func scenario() -> [Scenario] {
        if isCrowded, random.happens(60) { return random.happens(70) ? [race()] : cancellations() }
        switch random.number(0...99) {
        case 0..<28: return [submit(request())]
        case 28..<31: return [Scenario(steps: [], trip: trips.next(email: "t\(next())@example.com"))]
        case 31..<40: return [Scenario(steps: [], chain: chains.next(email: "k\(next())@example.com"))]
        case 40..<46: return [submit(random.invalidated(request()))]
        case 46..<54: return [submit(rejectedRequest())]
        case 54..<58: return duplicates()
        case 58..<64: return olderDuplicate()
        case 64..<66: return conflictingRequests()
        case 66..<73: return cancellations()
        case 73..<80: return [race()]
        case 80..<83: return uselessCancellation()
        case 83..<87: return rush()
        case 87..<90: return destinationChanges()
        case 90..<94: return flightChanges()
        case 94..<97: return [unreadable()]
        case 97: return [dialogue()]
        case 98: return records()
        default: return groups()
        }
    }

    /// Finds earlier requests that meet a condition. It checks only 200, to save time.
    mutating func some(where condition: (Oracle.Booking) -> Bool) -> [String] {
        let start = random.number(0...max(0, ids.count - 200))
        return ids[start...].prefix(200).filter { id in oracle.bookings[id].map(condition) ?? false }
    }

    /// Returns a new number, for unique names.
    mutating func next() -> Int {
        serial += 1
        return serial
    }

    /// Remembers a record for later cancellations. Records are not used for duplicate requests.
    mutating func remember(recordID: String) { ids.append(recordID) }

    /// Remembers a request for later duplicates and cancellations.
    mutating func remember(_ request: SentRequest) {
        if sent[request.id] == nil { ids.append(request.id) }
        sent[request.id] = request
    }

    private mutating func newFlights() -> [Scenario] {
        (0..<random.number(1...2)).map { _ in
            let flight = "S\(next())"
            scarce.append(flight)
            let destination = random.one(of: Self.fixed) ?? ""
            return .ask(
                .schedule(
                    FlightChange(
                        flight, to: destination, departs: Self.future, seats: random.number(0...6), revision: 1)))
        }
    }

    /// A departure far in the future.
    static let future = "2099-05-01T10:00:00Z"

    /// Formats the time that is this many milliseconds from now.
    static func time(in milliseconds: Int) -> String {
        Timestamp(milliseconds: Timestamp.now.milliseconds + Int64(milliseconds)).description
    }
}
