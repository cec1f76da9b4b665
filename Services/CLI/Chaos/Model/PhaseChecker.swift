/// Checks one phase. Commands in flight together can arrive in any order, so it collects every state that was possible.
struct PhaseChecker {
    let phase: Phase
    let before: Oracle
    var after: Oracle
    private(set) var differences: [Difference] = []

    /// The fares that may have been in force; nil if the destination may have been unknown.
    var fares: [String: Set<Fare?>] = [:]
    /// The schedules that may have been in force; nil if the flight may have been unknown.
    var schedules: [String: Set<ScheduledFlight?>] = [:]
    /// How many others of its group want a seat on the same flight, by request id.
    var companionsOnFlight: [String: Int] = [:]
    /// Where the passengers of each cancelled flight go, as far as there are seats.
    var flightAlternatives: [String: [String]] = [:]

    init(_ phase: Phase, of oracle: Oracle) {
        self.phase = phase
        before = oracle
        after = oracle
    }

    /// Checks destinations and flights first, because bookings depend on them, and seats last, because they depend on
    /// bookings.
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
            case .set(let change): destinations.add(change, issued, to: change.destination)
            case .schedule(let change): flights.add(change, issued, to: change.flight)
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
        for (id, copies) in requests.all { checkRequests(copies, of: id) }
        for (id, copies) in records.all { checkRecords(copies, of: id) }
        for (id, copies) in groups.all { checkGroup(copies, of: id) }
        for (id, issued) in corrections { checkCorrection(issued, about: id) }
        for chain in phase.chains { checkChain(chain) }
        for trip in phase.trips { checkTrip(trip) }
        for (id, copies) in cancellations.all { checkCancellations(copies, of: id, requests.all[id] ?? []) }
        let members = groups.all.values.flatMap { $0.first?.0.requests.map(\.id) ?? [] }
        checkFirstBookings(Array(requests.all.keys) + records.all.keys + members + phase.trips.flatMap(\.requestIDs))
        checkSeats(flights, Array(requests.all.keys) + members)
        checkCancelledFlights()
        checkCheckouts()
    }

    mutating func report(_ subject: String, _ problem: String, _ kind: Difference.Kind = .unexpected) {
        differences.append(Difference(subject, problem, kind))
    }

    /// Expects a dead letter. An unconfirmed command may also have been lost before it could become one.
    mutating func expectDeadLetter(_ body: [UInt8], _ issued: IssuedCommand) {
        if issued.isAcknowledged { after.deadLetters.append(body) } else { after.possibleDeadLetters.insert(body) }
    }

    /// Checks an answer. None is required, because answers are best effort.
    mutating func checkReply(_ issued: IssuedCommand, _ subject: String, allowed: Set<Reply>) {
        if let reply = issued.reply, !allowed.contains(reply) {
            report(subject, "answered \(reply) to \(issued.command); allowed: \(allowed)")
        }
    }

    /// Expects that an invalid command is refused, or becomes a dead letter if it can't be answered.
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

extension SentChain {
    /// Its request, which is judged like any other.
    fileprivate var issuedRequest: IssuedCommand? {
        guard let request = chain.request else { return nil }
        var issued = IssuedCommand(.request(request))
        issued.isAcknowledged = confirmed > 0
        return issued
    }
}

/// The commands of a phase, grouped by destination, flight or request.
struct CommandsBySubject<Key: Hashable, Element> {
    private(set) var all: [Key: [(Element, IssuedCommand)]] = [:]

    mutating func add(_ element: Element, _ issued: IssuedCommand, to key: Key) {
        all[key, default: []].append((element, issued))
    }
}
