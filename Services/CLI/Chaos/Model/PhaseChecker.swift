/// Checks the results of one phase, and computes the oracle's next state.
///
/// Commands that are in flight together can arrive in any order, so the checker collects every state that was possible
/// during the phase.
struct PhaseChecker {
    let phase: Phase
    /// The oracle's state before the phase.
    let before: Oracle
    /// The oracle's state with the commands that have been checked so far.
    var after: Oracle
    private(set) var differences: [Difference] = []
    /// The phase's checkouts by id.
    let checkouts: [String: Checkout]

    /// The fares that each destination may have had. A nil element means that the destination may have been unknown.
    var fares: [String: Set<Fare?>] = [:]
    /// The schedules that each flight may have had. A nil element means that the flight may have been unknown.
    var schedules: [String: Set<ScheduledFlight?>] = [:]
    /// The result of ``destinationsWithFlights()``.
    private(set) var flownTo: [String: Bool] = [:]
    /// For each request id, the number of other requests in its group that want a seat on the same flight.
    var companionsOnFlight: [String: Int] = [:]
    /// For each flight that is cancelled in this phase, the flights to which its passengers move while seats are free.
    var flightAlternatives: [String: [String]] = [:]

    init(_ phase: Phase, of oracle: Oracle) {
        self.phase = phase
        before = oracle
        after = oracle
        checkouts = Dictionary(phase.checkouts.map { ($0.id, $0) }) { $1 }
    }

    /// Checks destinations and flights first, because bookings depend on them. Seats are checked after the bookings
    /// that take them.
    mutating func checkAll() {
        var destinations = CommandsBySubject<String, DestinationChange>()
        var flights = CommandsBySubject<String, FlightChange>()
        var requests = CommandsBySubject<String, SentRequest>()
        var records = CommandsBySubject<String, SentRecord>()
        var groups = CommandsBySubject<String, SentGroup>()
        var cancellations = CommandsBySubject<String, String>()
        var corrections: [(String, IssuedCommand)] = []
        for issued in phase.issued + phase.chains.compactMap(\.issuedRequest) {
            switch issued.command {
            case .set(let change): destinations.add(change, issued.asFirstCopy, to: change.destination)
            case .schedule(let change): flights.add(change, issued.asFirstCopy, to: change.flight)
            case .request(let request): requests.add(request, issued, to: request.id)
            case .record(let record): records.add(record, issued, to: record.request.id)
            case .group(let group): groups.add(group, issued, to: group.id)
            case .cancelGroup(let group):
                for request in group.requests { cancellations.add(request.id, issued, to: request.id) }
            case .cancel(let id): cancellations.add(id, issued, to: id)
            case .change(let change): corrections.append((change.id, issued))
            case .comment(let id, _): corrections.append((id, issued))
            case .end(let flight, let others, let force):
                checkFlightCancellation(issued, of: flight, moveTo: others, isForced: force)
            case .unreadable(let body): expectDeadLetter(body, issued)
            case .trip(let command): report("\(command)", "can't be checked outside a trip")
            }
        }
        for (destination, changes) in destinations.all { checkDestinationChanges(changes, of: destination) }
        for (flight, changes) in flights.all { checkFlightChanges(changes, of: flight) }
        flownTo = destinationsWithFlights()
        for (id, copies) in requests.all { checkRequests(copies, of: id) }
        for (id, copies) in records.all { checkRecords(copies, of: id) }
        for (id, copies) in groups.all { checkGroup(copies, of: id) }
        for (id, issued) in corrections { checkCorrection(issued, about: id) }
        for chain in phase.chains { checkChain(chain) }
        for trip in phase.trips { checkTrip(trip) }
        if let sales = phase.tariffSales { checkTariffSales(sales) }
        for (id, copies) in cancellations.all { checkCancellations(copies, of: id, requests.all[id] ?? []) }
        let members = groups.all.values.flatMap { $0.first?.0.requests.map(\.id) ?? [] }
        let others = phase.trips.flatMap(\.requestIDs) + (phase.tariffSales?.requests.map(\.id) ?? [])
        checkFirstBookings(Array(requests.all.keys) + records.all.keys + members + others)
        checkSeats(flights, Array(requests.all.keys) + members)
        checkCancelledFlights()
        checkCheckouts()
    }

    mutating func report(_ subject: String, _ problem: String, _ kind: Difference.Kind = .unexpected) {
        differences.append(Difference(subject, problem, kind))
    }

    /// Expects a command to become a dead letter. For an unconfirmed command, which may never have arrived, the dead
    /// letter is optional.
    mutating func expectDeadLetter(_ body: [UInt8], _ issued: IssuedCommand) {
        if issued.isAcknowledged { after.deadLetters.append(body) } else { after.possibleDeadLetters.insert(body) }
    }

    /// Checks that a reply is among the allowed replies. A missing reply is accepted, because replies are best effort.
    mutating func checkReply(_ issued: IssuedCommand, _ subject: String, allowed: Set<Reply>) {
        if let reply = issued.reply, !allowed.contains(reply) {
            report(subject, "answered \(reply) to \(issued.command); allowed: \(allowed)")
        }
    }

    /// Expects an invalid command to be refused, or to become a dead letter if it has no `reply_to`.
    mutating func refuse(_ issued: IssuedCommand, _ subject: String, _ body: [UInt8]) {
        checkReply(issued, subject, allowed: [.refused("invalid_request")])
        if !issued.wantsReply { expectDeadLetter(body, issued) }
    }

    /// The fares that a destination may have had during this phase.
    func faresInForce(_ destination: String) -> Set<Fare?> {
        fares[destination] ?? [before.destinations[destination]?.fare]
    }

    /// The schedules that a flight may have had during this phase.
    func schedulesInForce(_ flight: String) -> Set<ScheduledFlight?> {
        schedules[flight] ?? [before.flights[flight]]
    }
}

extension IssuedCommand {
    /// The command with the reply to its first copy, if its reply says that an earlier copy has taken effect.
    fileprivate var asFirstCopy: IssuedCommand {
        var issued = self
        if reply == .repeated { issued.reply = .done }
        return issued
    }
}

extension SentChain {
    /// The chain's request, which is checked like any other request.
    fileprivate var issuedRequest: IssuedCommand? {
        guard let request = chain.request else { return nil }
        var issued = IssuedCommand(.request(request))
        issued.isAcknowledged = confirmed > 0
        return issued
    }
}

/// The commands of one type in a phase, grouped by destination, flight, group id or request id.
struct CommandsBySubject<Key: Hashable, Element> {
    private(set) var all: [Key: [(Element, IssuedCommand)]] = [:]

    mutating func add(_ element: Element, _ issued: IssuedCommand, to key: Key) {
        all[key, default: []].append((element, issued))
    }
}
