/// Models a trip with its flights, and applies the contract's rules for trip commands to it.
package struct TripState: Sendable {
    /// What `query.trip` must return.
    package private(set) var view = TripView()
    package private(set) var flights: [String: ScheduledFlight] = [:]
    /// The requests of each stored single request, group and exchange, whether accepted or rejected.
    package private(set) var sales: [[SentRequest]] = []
    /// The requests of the rejected exchanges. They are not part of the trip.
    package private(set) var rejected: [String] = []
    package private(set) var cancelledFlights: Set<String> = []
    /// The bookings that were cancelled with their flight, whether or not they have been replaced since.
    package private(set) var lostSeats: Set<String> = []
    /// The details of each booking as requested, and after each of its changes.
    private(set) var versions: [String: [Details]] = [:]
    /// The amounts of each accepted booking, by request id.
    package private(set) var paid: [String: Amounts] = [:]
    /// The accepted requests by id, with the values that they have inherited.
    private var accepted: [String: SentRequest] = [:]
    /// The message ids of the changes that have taken effect.
    private var applied: Set<String?> = []
    private let fare: Fare
    private let isNamed: Bool

    /// The flights of trips depart either long before or long after this time, which is in November 2023.
    private static let now = 1_700_000_000_000

    /// The state before the trip's first command.
    package init(of trip: Trip) {
        fare = trip.fare
        isNamed = trip.isNamed
    }

    /// The price of a request on its flight.
    package func amounts(of request: SentRequest) -> Amounts {
        let request = continuing(request)
        return request.amounts(at: request.flight.flatMap { flights[$0] }?.fare(fare) ?? fare)
    }

    /// Gives a replacement the values that it omits from the booking that it replaces.
    private func continuing(_ request: SentRequest) -> SentRequest {
        var request = request
        if request.flight == nil { request.fields["flight_id"] = formerFlight(of: request).map(Value.text) }
        guard let former = request.replaces.flatMap({ accepted[$0] }) else { return request }
        for name in ["has_pet", "has_promotion"] where request.fields[name, default: .null] == .null {
            request.fields[name] = former.fields[name]
        }
        return request
    }

    private func formerFlight(of request: SentRequest) -> String? {
        request.replaces.flatMap { view.members[$0]?.details.flight }
    }

    /// Executes a command for all of its bookings or for none.
    /// - Returns: the correct replies. If several refusals apply, the contract allows any of them.
    @discardableResult
    package mutating func apply(_ link: Chain.Link) -> Set<Reply> {
        switch link.command {
        case .schedule(let change):
            flights[change.flight] = ScheduledFlight(
                destination: change.destination, departs: TimeParser.milliseconds(change.departs) ?? 0,
                seats: change.seats, revision: change.revision, baseFare: change.baseFare)
            flights[change.flight]?.petTax = change.petTax
        case .end(let flight, _, _): cancel(flight)
        case .request(let request): sell([request])
        case .group(let group):
            view.groupID = group.id
            sell(group.requests)
        case .trip(.change(let ids, let details)): return change(ids, to: details, messageID: link.messageID)
        case .trip(.cancel(let ids)):
            let codes = refusals(of: ids, needsConfirmed: false, needsFutureFlight: true)
            guard codes.isEmpty else { return Set(codes.map(Reply.refused)) }
            for id in ids { view.members[id]?.status = .cancelled }
        case .trip(.exchange(let sent)) where !sales.contains(where: { $0.map(\.id) == sent.map(\.id) }):
            let requests = sent.map(continuing)
            let codes = requests.flatMap(refusals(ofReplacement:))
            guard codes.isEmpty else { return Set(codes.map(Reply.refused)) }
            sell(requests)
        // The limit on holds is a setting, so a refusal is allowed. The exchange has the same result without its hold,
        // because it has an expected total, and no other booking competes for the seats.
        case .trip(.hold): return [.done, .refused("too_many_holds")]
        default: break
        }
        return [.done]
    }

    /// Cancels a flight without alternatives.
    private mutating func cancel(_ flight: String) {
        cancelledFlights.insert(flight)
        flights[flight]?.seats = 0
        for (id, member) in view.members where member.status == .confirmed && member.details.flight == flight {
            view.members[id]?.status = .cancelled
            lostSeats.insert(id)
        }
    }

    private func refusals(ofReplacement request: SentRequest) -> [String] {
        guard let old = request.replaces else { return [] }
        let awaitsRebooking = lostSeats.contains(old) && view.members[old]?.replacedBy == nil
        let codes = awaitsRebooking ? [] : refusals(of: [old], needsConfirmed: true, needsFutureFlight: true)
        guard request.keptFare != nil else { return codes }
        let mayKeepFare = awaitsRebooking ? !isNamed : request.flight == formerFlight(of: request)
        let isValid = mayKeepFare && request.holdID == nil && !(isNamed && addsPromotion(request))
        return codes + (isValid ? [] : ["invalid_request"])
    }

    /// Whether a replacement claims a promotion that the replaced booking did not have.
    package func addsPromotion(_ request: SentRequest) -> Bool {
        let former = request.replaces.flatMap { accepted[$0] }
        return request.fields["has_promotion"] == .flag(true) && former?.fields["has_promotion"] != .flag(true)
    }

    /// Accepts all requests and cancels the bookings that they replace, or rejects all requests.
    private mutating func sell(_ requests: [SentRequest]) {
        sales.append(requests)
        let replaced = requests.compactMap(\.replaces)
        let isBookable = requests.allSatisfy { request in
            let wanted = requests.count { $0.flight == request.flight }
            guard wanted <= freeSeats(on: request.flight, without: replaced) else { return false }
            return request.expectedTotal == nil || request.expectedTotal == amounts(of: request).total
        }
        guard isBookable else {
            rejected += requests.map(\.id)
            return
        }
        for request in requests {
            let details = Details(
                name: request.fields["passenger_name"]?.text, email: request.fields["email"]?.text,
                flight: request.flight)
            view.members[request.id] = .init(.confirmed, details, replaces: request.replaces)
            versions[request.id] = [details]
            accepted[request.id] = request
            paid[request.id] = amounts(of: request)
            guard let old = request.replaces else { continue }
            view.members[old]?.status = .cancelled
            view.members[old]?.replacedBy = request.id
        }
    }

    private mutating func change(_ ids: [String], to new: Details, messageID: String?) -> Set<Reply> {
        if messageID != nil, applied.contains(messageID) { return [.repeated] }
        let changesFlightOrName = new.flight != nil || new.name != nil
        let needsFutureFlight = isNamed && changesFlightOrName
        var codes = refusals(of: ids, needsConfirmed: true, needsFutureFlight: needsFutureFlight)
        if new.name != nil, Set(ids.map { view.members[$0]?.details.name }).count > 1 {
            codes.append("invalid_request")
        }
        if let flight = new.flight { codes += refusals(ofMoving: ids, to: flight) }
        guard codes.isEmpty else { return Set(codes.map(Reply.refused)) }
        applied.insert(messageID)
        for id in ids {
            guard var details = view.members[id]?.details else { continue }
            for (_, path) in Details.fields { details[keyPath: path] = new[keyPath: path] ?? details[keyPath: path] }
            if details != versions[id]?.last { versions[id]?.append(details) }
            view.members[id]?.details = details
        }
        return [.done]
    }

    private func refusals(of ids: [String], needsConfirmed: Bool, needsFutureFlight: Bool) -> [String] {
        ids.flatMap { id -> [String] in
            guard let member = view.members[id] else { return ["invalid_request", "not_confirmed"] }
            if member.status == .cancelled {
                return needsConfirmed || member.replacedBy != nil ? ["not_confirmed"] : []
            }
            let departs = member.details.flight.flatMap { flights[$0]?.departs } ?? .max
            return needsFutureFlight && departs <= Self.now ? ["flight_departed"] : []
        }
    }

    private func refusals(ofMoving ids: [String], to flight: String) -> [String] {
        guard let new = flights[flight]?.fare(fare) else { return ["unknown_flight"] }
        let costsMore = ids.contains { id in
            guard let old = paid[id] else { return false }
            let petTax = accepted[id]?.fields["has_pet"] == .flag(true) ? new.petTax : 0
            return new.base + new.tax + petTax > old.base + old.tax + old.petTax
        }
        let isFull = ids.count > freeSeats(on: flight, without: ids)
        return (isFull ? ["flight_full"] : []) + (isNamed && costsMore ? ["price_changed"] : [])
    }

    private func freeSeats(on flight: String?, without ids: [String]) -> Int {
        let taken = view.members.count { id, member in
            member.status == .confirmed && member.details.flight == flight && !ids.contains(id)
        }
        return (flight.flatMap { flights[$0]?.seats } ?? 0) - taken
    }
}
