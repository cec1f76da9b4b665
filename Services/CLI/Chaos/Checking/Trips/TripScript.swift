import CarameloModel
import CarameloRandom

/// Generates the commands of one trip. It tracks their effects, so that each command refers to the current bookings.
///
/// No refused command may become executable later, because a late duplicate would then take effect. For that reason, a
/// change always moves a whole leg to a flight that none of the leg's bookings is on, and a flight departs or is
/// cancelled only at the end of the script.
struct TripScript {
    private(set) var trip: Trip
    private var state: TripState
    private var random: SeededGenerator
    private let destination: String
    private let email: String
    private let holdSeconds: Int?
    /// Whether to omit the publisher's commands whose effect can differ in release 2.0: a move to a flight with a higher
    /// pet tax, and any promotion except one that a kept fare had. No command then depends on the publisher's terms.
    var allowsRelease20 = false
    private var serial = 0
    private var requests = 0
    private var isRoundOpen = false
    /// The commands that have taken effect, from which duplicates are chosen.
    private var executed: [Chain.Link] = []

    /// The outbound flights. The first two have a seat for each passenger, and the third has one seat too few.
    private var outbound: [String] { ["first", "dearer", "small"].map { "\(trip.id)-\($0)" } }
    private var returnFlight: String { "\(trip.id)-return" }

    init(_ trip: Trip, to destination: String, email: String, holdSeconds: Int?, seed: UInt64) {
        self.trip = trip
        state = TripState(of: trip)
        random = SeededGenerator(seed: seed)
        self.destination = destination
        self.email = email
        self.holdSeconds = holdSeconds
    }

    /// Schedules the flights, and books them as a group or as a single request.
    mutating func book(passengers: Int, hasReturn: Bool) {
        let legs = [outbound[0]] + (hasReturn ? [returnFlight] : [])
        for flight in legs + outbound.dropFirst() {
            var change = FlightChange(
                flight, to: destination, departs: "2099-05-\(flight == returnFlight ? 20 : 10)T10:00:00Z",
                seats: flight == outbound[2] ? passengers - 1 : passengers, revision: 1)
            if flight == outbound[1], !allowsRelease20, random.happens(30) {
                change.petTax = trip.fare.petTax + 1_000_000
            } else if flight == outbound[1] {
                change.baseFare = trip.fare.base + 3_000_000
            }
            add(.schedule(change))
        }
        endRound()
        let bookings = legs.flatMap { flight in (1...passengers).map { request(name: "Viajero \($0)", on: flight) } }
        add(
            bookings.count == 1 && random.happens(50) ? .request(bookings[0]) : .group(SentGroup(id: trip.id, bookings))
        )
    }

    mutating func endRound() { isRoundOpen = false }

    /// Adds a random command, unless the trip has no suitable bookings.
    mutating func addCommand() {
        guard let booking = random.one(of: confirmed()) else { return }
        switch random.number(0...99) {
        case 0..<22: move()
        case 22..<36: add(.trip(.change(confirmed() + cancelledMember(), Details(email: "t\(serial).\(email)"))))
        case 36..<46:
            let name = state.view.members[booking]?.details.name
            let ids = random.happens(75) ? confirmed { $0.name == name } : confirmed()
            add(.trip(.change(ids, Details(name: "Corregido \(serial)"))))
        case 46..<54: exchangeOnSameFlights(leg(of: booking))
        case 54..<74: exchange(random.happens(75) ? leg(of: booking) : [booking])
        case 74..<88:
            let rejectedID = state.rejected.suffix(random.happens(40) ? 1 : 0)
            add(.trip(.cancel((random.happens(60) ? leg(of: booking) : [booking]) + rejectedID + cancelledMember())))
        default: if let link = random.one(of: executed) { add(link) }
        }
    }

    /// Moves the departure of a booked flight into the past, and then tries to move, cancel or exchange the bookings.
    mutating func depart() {
        guard let flight = random.one(of: confirmed()).flatMap({ state.view.members[$0]?.details.flight }),
            let seats = state.flights[flight]?.seats
        else { return }
        var change = FlightChange(
            flight, to: destination, departs: "2020-01-01T00:00:00Z", seats: seats, revision: 2, force: true)
        change.baseFare = state.flights[flight]?.baseFare
        change.petTax = state.flights[flight]?.petTax
        endRound()
        add(.schedule(change))
        endRound()
        switch random.number(0...3) {
        case 0: add(.trip(.cancel(confirmed())))
        case 1:
            add(.trip(.exchange(replacements(for: confirmed(), on: outbound.first { $0 != flight } ?? returnFlight))))
        default: if flight != returnFlight { move() }
        }
    }

    /// Cancels a booked outbound flight, and then tries twice to rebook its passengers, often at their former amounts.
    mutating func cancelFlight() {
        let booked = confirmed { $0.flight != returnFlight }
        guard let flight = random.one(of: booked).flatMap({ state.view.members[$0]?.details.flight }) else { return }
        let ids = confirmed { $0.flight == flight }
        endRound()
        add(.end(flight: flight, moveTo: []))
        for _ in 1...2 {
            guard let target = random.one(of: outbound.filter { $0 != flight }) else { return }
            var requests = replacements(for: ids, on: target)
            // A lost seat also keeps its pet tax, which the model can ignore only if all flights have the same.
            if state.flights[outbound[1]]?.petTax == nil, random.happens(60) {
                for (index, id) in ids.enumerated() { requests[index].keptFare = state.paid[id] }
            }
            add(.trip(.exchange(requests)))
        }
        if random.happens(50) { add(.trip(.cancel(ids))) }
    }

    private mutating func move() {
        let ids = confirmed { $0.flight != returnFlight }
        let current = ids.map { state.view.members[$0]?.details.flight }
        guard !ids.isEmpty, let flight = random.one(of: outbound.filter { !current.contains($0) }) else { return }
        add(.trip(.change(ids, Details(flight: flight))))
    }

    private mutating func exchange(_ ids: [String]) {
        let current = ids.map { state.view.members[$0]?.details.flight }
        let flight = current.contains(returnFlight) ? returnFlight : random.one(of: outbound) ?? returnFlight
        var requests = replacements(for: ids + cancelledMember(), on: flight)
        if random.happens(60) {
            let error = random.happens(25) ? 1 : 0
            for index in requests.indices {
                let total = state.amounts(of: requests[index]).total - (index == requests.count - 1 ? error : 0)
                requests[index].fields["expected_total"] = .integer(total)
            }
        }
        // The hold takes all seats, so an exchange that ignores its hold is rejected.
        guard let holdSeconds, let seats = state.flights[flight]?.seats, seats > 0,
            confirmed(where: { $0.flight == flight }).isEmpty, random.happens(50)
        else { return add(.trip(.exchange(requests))) }
        let hold = "\(trip.id).h\(serial)"
        for (index, request) in requests.enumerated() {
            requests[index].fields["hold_id"] = .text(hold)
            // Without an expected total, the request would be invalid if the hold is refused.
            requests[index].fields["expected_total"] =
                request.fields["expected_total"] ?? .integer(state.amounts(of: request).total)
        }
        add(.trip(.hold(hold, flight: flight, seats: seats, seconds: holdSeconds)))
        add(.trip(.exchange(requests)))
        add(.trip(.release(hold)))
    }

    /// Adds an exchange whose requests name no flight, usually with `keep_fare`.
    private mutating func exchangeOnSameFlights(_ ids: [String]) {
        let keepsFare = random.happens(70)
        var requests = replacements(for: ids, on: returnFlight, keepsFare: keepsFare)
        for index in requests.indices { requests[index].fields["flight_id"] = nil }
        add(.trip(.exchange(requests)))
    }

    private mutating func replacements(for ids: [String], on flight: String, keepsFare: Bool = false) -> [SentRequest] {
        ids.map { id in
            var request = request(name: state.view.members[id]?.details.name ?? "", on: flight)
            request.fields["replaces"] = .text(id)
            for name in ["has_pet", "has_promotion"] where random.happens(40) { request.fields[name] = nil }
            if keepsFare { request.keptFare = state.paid[id] }
            if allowsRelease20, trip.isNamed, !keepsFare || state.addsPromotion(request) {
                request.fields["has_promotion"] = .flag(false)
            }
            return request
        }
    }

    private mutating func request(name: String, on flight: String) -> SentRequest {
        var request = random.request("\(trip.id).\(requests)", name: "", email: email, to: destination, on: flight)
        request.fields["passenger_name"] = .text(name)
        request.fields["email"] = .text(email)
        requests += 1
        return request
    }

    private func confirmed(where condition: (Details) -> Bool = { _ in true }) -> [String] {
        state.view.members.filter { $1.status == .confirmed && condition($1.details) }.keys.sorted()
    }

    /// The confirmed bookings in the same direction as a booking.
    private func leg(of id: String) -> [String] {
        confirmed { ($0.flight == returnFlight) == (state.view.members[id]?.details.flight == returnFlight) }
    }

    /// Sometimes returns a cancelled booking, which makes a change or an exchange fail. A replaced booking also
    /// makes a cancellation fail.
    private mutating func cancelledMember() -> [String] {
        let cancelled = state.view.members.filter { $1.status == .cancelled }.keys.sorted()
        return Array(cancelled.suffix(random.happens(25) ? 1 : 0))
    }

    private mutating func add(_ command: Command) {
        serial += 1
        let link = Chain.Link(command, messageID: "\(trip.id)-m\(serial)", wantsReply: true)
        if add(link) == [.done], case .trip = command, !command.requestIDs.isEmpty { executed.append(link) }
    }

    /// Adds a link, and begins a new round if the contract does not guarantee that the link takes effect after its
    /// predecessor.
    @discardableResult
    private mutating func add(_ link: Chain.Link) -> Set<Reply> {
        let previous = trip.rounds.last?.links.last?.command
        let isOrdered =
            if case (.schedule, .schedule?) = (link.command, previous) {
                true
            } else {
                link.command.requestIDs.contains { previous?.requestIDs.contains($0) == true }
            }
        if !isRoundOpen || !isOrdered { trip.rounds.append(.init([])) }
        isRoundOpen = true
        trip.rounds[trip.rounds.count - 1].links.append(link)
        return state.apply(link)
    }
}
