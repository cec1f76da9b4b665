import CarameloChecking
import CarameloModel
import CarameloRandom

/// Generates the commands of a run, determined by the seed alone.
///
/// The commands use their own destinations, flights and e-mail addresses, and ``setup()`` creates the destinations and
/// flights. The possible results of each command are therefore known, whatever the order of execution.
package struct Generator: Sendable {
    /// The number of commands.
    let count: Int
    /// The prefix of all ids, destinations, flights and addresses.
    package let prefix: String
    /// Whether some commands are meant to become dead letters. It is false for rollouts and for runs against an
    /// existing installation, which also have no records, groups or flight cancellations.
    let hasDeadLetters: Bool
    /// The rules of the system. Only a few requests lack a flight that these rules require.
    var rules = Rules()
    private var requiresFlight: Bool { rules.requiresFlight == true }
    private var random: SeededGenerator
    private var chains: ChainMaker
    private var serial = 0
    /// The latest requests, from which duplicates and cancellations are chosen.
    private var recent: [SentRequest] = []
    private var lastRecord: SentRecord?
    private var lastGroup: SentGroup?
    /// The request that currently receives corrections and comments, with its latest revision.
    private var corrected: (id: String, revision: Int)?
    /// The ids of the requests on the next flight to be cancelled.
    private var passengers: [String] = []
    private var cancelledFlightCount = 0
    /// The requests that already have a cancellation.
    private var cancelled: Set<String> = []
    /// The latest revision of ``growingFlight`` and the changing fares, which share one counter.
    private var revision = 1

    init(seed: UInt64, count: Int, prefix: String, hasDeadLetters: Bool = true, scope: ChainMaker.Scope = .everything) {
        random = SeededGenerator(seed: seed)
        chains = ChainMaker(seed: seed, prefix: prefix, destination: Self.destination(3, prefix), scope: scope)
        self.count = count
        self.prefix = prefix
        self.hasDeadLetters = hasDeadLetters
    }

    // MARK: Destinations and flights

    /// Destinations whose fares never change.
    package var destinations: [String] { (1...5).map { Self.destination($0, prefix) } }
    private static func destination(_ number: Int, _ prefix: String) -> String { "\(prefix) Isla \(number)" }
    /// The destination of the chains' bookings.
    var destinationOfChains: String { Self.destination(3, prefix) }
    /// The flights between which the chains' bookings move.
    package var flightsOfChains: [FlightChange] { chains.flights }
    /// The destination of the trips.
    var destinationOfTrips: String { "\(prefix) Isla de viajes" }
    /// A destination whose fare grows with every revision.
    var changingDestination: String { "\(prefix) Isla variable" }
    /// A destination that has no flights, and whose fare also changes.
    package var destinationWithoutFlights: String { "\(prefix) Isla sin vuelos" }
    /// A flight to ``changingDestination``, with seats for everyone.
    var flightToChanging: String { "\(prefix)-C" }
    /// Flights with seats for everyone.
    package var roomyFlights: [String] { (1...5).map { "\(prefix)-R\($0)" } }
    /// Flights with few seats. The requests compete for one of these flights at a time.
    var scarceFlights: [String] { (0...count / 400).map { "\(prefix)-S\($0)" } }
    /// A flight that gets more seats with every revision.
    var growingFlight: String { "\(prefix)-G" }
    var departedFlight: String { "\(prefix)-D" }
    /// Flights to be cancelled. Each has six passengers, and two alternatives with four seats in total.
    var flightsToCancel: [(flight: String, others: [String])] {
        (0...count / 500).map { ("\(prefix)-E\($0)", ["\(prefix)-T\($0)", "\(prefix)-U\($0)"]) }
    }
    /// The number of customers: few enough that each books several times.
    var addresses: Int { max(20, count / 30) }
    /// The e-mail address of a customer, numbered from 1.
    package func address(_ number: Int) -> String { "p\(number).\(prefix)@example.com" }
    /// A destination that is never registered.
    var unknownDestination: String { "Nowhere \(prefix)" }
    /// The destination of all records. It is never registered either.
    var recordDestination: String { "Historia \(prefix)" }

    /// The setup commands in two steps: first the destinations, then the flights.
    mutating func setup() -> [[PlannedCommand]] {
        let fares = (destinations + [changingDestination, destinationWithoutFlights]).map { name in
            let fare = Fare(
                base: random.number(5_000_000...60_000_000), tax: random.number(0...5_000_000),
                petTax: random.number(0...9_000_000))
            return plan(.set, .set(DestinationChange(name, fare, revision: 1)))
        }
        let roomy = zip(roomyFlights, destinations).map { schedule($0, to: $1, seats: 1_000_000) }
        let scarce = scarceFlights.enumerated().map { index, flight in
            schedule(flight, to: destination(ofScarce: index), seats: random.number(1...25))
        }
        let others = [
            schedule(growingFlight, to: destinations[0], seats: 5),
            schedule(flightToChanging, to: changingDestination, seats: 1_000_000),
            schedule(departedFlight, to: destinations[1], seats: 9, departs: "2020-01-01T00:00:00-05:00"),
        ]
        let toCancel = hasDeadLetters ? flightsToCancel : []
        let withAlternatives = toCancel.flatMap { flight, others in
            zip([flight] + others, [10, 1, 3]).map { schedule($0, to: destinations[0], seats: $1) }
        }
        let ofChains = flightsOfChains.map { plan(.schedule, .schedule($0)) }
        let ofTrips = plan(.set, .set(DestinationChange(destinationOfTrips, TripMaker.fare, revision: 1)))
        return [fares + [ofTrips], roomy + scarce + others + withAlternatives + ofChains]
    }

    private func destination(ofScarce index: Int) -> String { destinations[index % destinations.count] }

    private mutating func schedule(
        _ flight: String, to destination: String, seats: Int, departs: String = "2099-05-01T10:00:00Z",
        revision: Int = 1
    ) -> PlannedCommand {
        let change = FlightChange(flight, to: destination, departs: departs, seats: seats, revision: revision)
        return plan(.schedule, .schedule(change))
    }

    // MARK: The load

    /// One chain is sent for each batch of this many other commands.
    static let commandsPerChain = 30

    mutating func nextChain() -> Chain {
        chains.next(email: address(random.number(1...addresses)))
    }

    mutating func next() -> PlannedCommand {
        switch random.number(0...999) {
        case 0..<50: submit(invalidRequest(), .invalid)
        case 50..<90: submit(rejectedRequest())
        case 90..<140: duplicate()
        case 140..<165: reuse()
        case 165..<245: cancellation(after: .outcome)
        case 245..<260: cancellation(after: .confirm)
        case 260..<270: cancellation(after: .nothing)
        case 270..<280: hasDeadLetters ? plan(.cancel, .cancel("\(prefix)-none-\(serial)")) : submit(request())
        case 280..<284: plan(.cancel, .cancel("\(prefix)-none-\(serial)"), wantsReply: true)
        case 284..<300:
            hasDeadLetters
                ? plan(.unreadable, .unreadable(random.unreadableBody("\(prefix) \(serial)"))) : submit(request())
        case 300..<306: hasDeadLetters ? plan(.refused, refused()) : submit(request())
        case 306..<309: fareOrFlightChange()
        case 309..<339: hasDeadLetters ? record() : submit(request())
        case 339..<379: hasDeadLetters ? group() : submit(request())
        case 379..<399: hasDeadLetters ? correction() : submit(request())
        case 399..<414: hasDeadLetters ? passengerOrFlightCancellation() : submit(request())
        default: submit(request())
        }
    }

    /// Corrects the name of the current booking or comments on it. Occasionally it requests a new booking for this
    /// purpose instead.
    private mutating func correction() -> PlannedCommand {
        if let (id, revision) = corrected, !random.happens(20) {
            if random.happens(30) {
                var planned = plan(.comment, .comment(id, text: "Comment \(serial)"), wantsReply: true)
                planned.after = id
                return planned
            }
            corrected = (id, revision + 1)
            let name = "Corrected \(serial)"
            var planned = plan(.change, .correct(id, name: name, revision: revision + 1), wantsReply: true)
            planned.after = id
            return planned
        }
        var request = request()
        request.fields["flight_id"] = requiresFlight ? .text(roomyFlights[0]) : nil
        request.fields["destination"] = .text(requiresFlight ? destinations[0] : destinationWithoutFlights)
        corrected = (request.id, 0)
        return plan(.request, .request(request))
    }

    /// Books the next of six passengers on a flight. After the sixth, it cancels the flight as soon as that passenger
    /// has an outcome.
    private mutating func passengerOrFlightCancellation() -> PlannedCommand {
        guard cancelledFlightCount < flightsToCancel.count else { return submit(request()) }
        let (flight, others) = flightsToCancel[cancelledFlightCount]
        if passengers.count == 6 {
            var planned = plan(.end, .end(flight: flight, moveTo: others), wantsReply: true)
            planned.after = passengers.last
            passengers = []
            cancelledFlightCount = cancelledFlightCount + 1
            return planned
        }
        // There are only four addresses, so that some passengers form families.
        let email = address(random.number(1...4))
        var request = random.request(
            "\(prefix)-e\(serial)", name: "\(serial)", email: email, to: destinations[0], on: flight)
        request.fields["passenger_age"] = .integer(random.happens(30) ? 8 : 40)
        passengers.append(request.id)
        return plan(.request, .request(request))
    }

    private mutating func plan(_ kind: PlannedCommand.Kind, _ command: Command, wantsReply: Bool = false)
        -> PlannedCommand
    {
        serial += 1
        return PlannedCommand(id: "\(prefix)-m\(serial)", kind: kind, command: command, wantsReply: wantsReply)
    }

    private mutating func submit(_ request: SentRequest, _ kind: PlannedCommand.Kind = .request) -> PlannedCommand {
        recent.append(request)
        if recent.count > 2_000 {
            for old in recent.prefix(1_000) { cancelled.remove(old.id) }
            recent.removeFirst(1_000)
        }
        return plan(kind, .request(request), wantsReply: random.happens(4))
    }

    /// Makes a request that is valid, except that a few requests lack a flight although their destination has flights.
    private mutating func request() -> SentRequest {
        var destination = random.happens(8) ? changingDestination : random.one(of: destinations) ?? ""
        var flight: String?
        switch random.number(0...99) {
        case 0..<25:
            let index = random.number(0...roomyFlights.count - 1)
            flight = roomyFlights[index]
            destination = destinations[index]
        case 25..<40:
            // About forty requests for a dozen seats.
            let index = min(serial, count) / 400
            flight = "\(prefix)-S\(index)"
            destination = self.destination(ofScarce: index)
        case 40..<42:
            flight = growingFlight
            destination = destinations[0]
        case 42..<76 where !requiresFlight: destination = destinationWithoutFlights
        case 42..<96:
            flight = destinations.firstIndex(of: destination).map { roomyFlights[$0] } ?? flightToChanging
        default: break
        }
        let email = address(random.number(1...addresses))
        return random.request("\(prefix)-r\(serial)", name: "\(serial)", email: email, to: destination, on: flight)
    }

    /// Generates a record of a previous system, or repeats or cancels the last record, which may still be in flight.
    private mutating func record() -> PlannedCommand {
        if let last = lastRecord, random.happens(30) {
            if random.happens(50) { return plan(.record, .record(last), wantsReply: random.happens(50)) }
            lastRecord = nil
            var planned = plan(.cancel, .cancel(last.request.id), wantsReply: random.happens(50))
            planned.after = last.request.id
            planned.waitsOnlyForConfirm = true
            return planned
        }
        let email = address(random.number(1...addresses))
        let record = random.record("\(prefix)-h\(serial)", email: email, to: recordDestination)
        lastRecord = record
        return plan(.record, .record(record), wantsReply: random.happens(20))
    }

    /// Generates a group of one to four requests, often more than a scarce flight has seats for. Sometimes it repeats
    /// or cancels the last group instead.
    private mutating func group() -> PlannedCommand {
        if let last = lastGroup, random.happens(30) {
            if random.happens(50) { return plan(.group, .group(last), wantsReply: random.happens(20)) }
            lastGroup = nil
            var planned = plan(.cancelGroup, .cancelGroup(last), wantsReply: true)
            planned.after = last.requests[0].id
            planned.waitsOnlyForConfirm = random.happens(50)
            return planned
        }
        let id = "\(prefix)-g\(serial)"
        let first = random.happens(10) ? rejectedRequest() : request()
        let group = SentGroup(
            id: id,
            (1...random.number(1...4)).map { number in
                var member = request()
                member.id = "\(id).\(number)"
                if number > 1 || random.happens(10) {
                    for field in ["destination", "flight_id"] { member.fields[field] = first.fields[field] }
                }
                return member
            })
        lastGroup = group
        return plan(.group, .group(group), wantsReply: random.happens(20))
    }

    /// Generates an invalid request. In runs without dead letters the destination stays valid, because the rejection
    /// would otherwise be counted among the installation's real rejections.
    private mutating func invalidRequest() -> SentRequest {
        let valid = request()
        while true {
            let invalid = random.invalidated(valid)
            if hasDeadLetters || invalid.fields["destination"] == valid.fields["destination"] { return invalid }
        }
    }

    /// Makes a valid request that is rejected.
    private mutating func rejectedRequest() -> SentRequest {
        var request = request()
        switch random.number(0...4) {
        case 0: request.fields["expires_at"] = .text("2020-01-01T00:00:00Z")
        case 1 where hasDeadLetters:
            request.fields["destination"] = .text(unknownDestination)
            request.fields["flight_id"] = nil
        case 2: request.fields["flight_id"] = .text("\(prefix)-X")
        case 3:
            request.fields["destination"] = .text(destinations[4])
            request.fields["flight_id"] = .text(roomyFlights[0])
        default:
            request.fields["destination"] = .text(destinations[1])
            request.fields["flight_id"] = .text(departedFlight)
        }
        return request
    }

    /// Repeats an earlier request as a new message.
    private mutating func duplicate() -> PlannedCommand {
        guard let request = recentRequest() else { return submit(request()) }
        let copy = random.respelled(request)
        return plan(.duplicate, .request(copy.duplicates(request) ? copy : request), wantsReply: random.happens(20))
    }

    /// Generates a different request with an id that was already used. It is refused unless it arrives before the
    /// original.
    private mutating func reuse() -> PlannedCommand {
        guard var request = recentRequest() else { return submit(request()) }
        request.fields["passenger_name"] = .text("Somebody Else")
        if hasDeadLetters { return plan(.reuse, .request(request), wantsReply: random.happens(20)) }
        // The `reply_to` keeps the refused request from becoming a dead letter.
        var planned = plan(.reuse, .request(request), wantsReply: true)
        planned.after = request.id
        return planned
    }

    /// How far a request must have progressed before its cancellation is sent.
    private enum Awaited { case nothing, confirm, outcome }

    /// Cancels a request, at most once, so that each effect belongs to one cancellation.
    private mutating func cancellation(after awaited: Awaited) -> PlannedCommand {
        guard let request = awaited == .outcome ? recentRequest() : recent.last, cancelled.insert(request.id).inserted
        else {
            return submit(request())
        }
        // A refused cancellation becomes a dead letter unless it has a `reply_to`.
        var planned = plan(.cancel, .cancel(request.id), wantsReply: !hasDeadLetters || random.happens(12))
        planned.after = awaited == .nothing ? nil : request.id
        planned.waitsOnlyForConfirm = awaited == .confirm
        return planned
    }

    private mutating func recentRequest() -> SentRequest? {
        random.happens(50) ? random.one(of: recent.suffix(20)) : random.one(of: recent)
    }

    /// Makes an invalid change without a `reply_to`, which therefore becomes a dead letter.
    private mutating func refused() -> Command {
        random.happens(50)
            ? .set(DestinationChange("\(unknownDestination) \(serial)", Fare(base: -1, tax: 0, petTax: 0), revision: 1))
            : .schedule(FlightChange("\(prefix)-N\(serial)", to: destinations[0], departs: "tomorrow", seats: 1))
    }

    /// Changes a flight or a fare while it is being booked: adds seats and moves the departure, or raises the fare.
    /// Some flight changes also name another destination, which is refused once a seat is taken.
    private mutating func fareOrFlightChange() -> PlannedCommand {
        revision += 1
        if random.happens(50) {
            let isMoved = hasDeadLetters && random.happens(40)
            var planned = schedule(
                growingFlight, to: destinations[isMoved ? 1 : 0], seats: 5 * revision,
                departs: "2099-05-\(10 + revision % 20)T10:00:00Z", revision: revision)
            planned.wantsReply = isMoved
            return planned
        }
        let fare = Fare(base: 10_000_000 + 100_000 * revision, tax: 500_000, petTax: 90_000)
        let destination = random.happens(50) ? changingDestination : destinationWithoutFlights
        return plan(.set, .set(DestinationChange(destination, fare, revision: revision)))
    }
}
