extension PhaseChecker {
    /// Reads a request, and adds what its decision depends on besides fares and schedules: whether it needs a flight,
    /// and the state of its hold.
    func contents(of request: SentRequest) -> Contents {
        var contents = Contents(request)
        // Where the rules allow a field to be refused or accepted, the outcome shows which has happened.
        let reported = phase.outcomes[request.id]?.decided?.problems ?? []
        if contents.lacksFlight, needsFlight(to: contents.destination) ?? reported.contains("flight_id") {
            contents.refused.insert("flight_id")
        }
        if let id = request.fields["hold_id"]?.text, let checkout = checkouts[id] {
            contents.heldTotal = request.flight.flatMap { checkout.hold?.reply.fares?[$0] }.map(request.amounts)?.total
            contents.hasUsedHold = checkout.repetition == request.id
        }
        return contents
    }

    /// Whether a request to a destination must name a flight; nil if that depends on when or where it was decided.
    private func needsFlight(to destination: String?) -> Bool? {
        if let setting = before.rules.requiresFlight { return setting }
        guard let destination, let hasFlight = flownTo[destination] else { return false }
        return hasFlight ? true : nil
    }

    /// Finds the destinations that may have had a flight during this phase, and whether they had one all the time.
    func destinationsWithFlights() -> [String: Bool] {
        var found: [String: Bool] = [:]
        for flight in Set(before.flights.keys).union(schedules.keys) {
            let destinations = Set(schedulesInForce(flight).map { $0?.destination })
            for case let name? in destinations { found[name] = found[name] == true || destinations.count == 1 }
        }
        return found
    }
}
