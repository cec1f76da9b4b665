import CarameloChecking
import CarameloContract
import CarameloModel
import CarameloRandom

extension Generator {
    /// Cancels a confirmed booking, up to three times at once.
    mutating func cancellations() -> [Scenario] {
        guard let id = random.one(of: some(where: \.isLive)) else { return [] }
        return (0..<(random.happens(30) ? random.number(2...3) : 1)).map { _ in .ask(.cancel(id)) }
    }

    /// Cancels a booking that isn't confirmed, or that doesn't exist.
    mutating func uselessCancellation() -> [Scenario] {
        if allowsSlowScenarios, random.happens(60) { return [.ask(.cancel("none-\(next())"))] }
        return random.one(of: some { !$0.isLive }).map { [.ask(.cancel($0))] } ?? []
    }

    /// Cancels a request just before it is sent, at the same time, or directly after it on the same channel.
    mutating func race(_ given: SentRequest? = nil) -> Scenario {
        let request = given ?? request()
        remember(request)
        var booking = Step(commands: [.request(request)])
        var cancellation = Step(commands: [.cancel(request.id)], wantsReply: true, mayPrecedeRequest: true)
        switch random.number(0...9) {
        case 0..<4: booking.delay = random.number(5...250)
        case 4 where allowsSlowScenarios: booking.delay = random.number(600...1000)
        case 5..<7: break
        case 7: cancellation.delay = random.number(1...60)
        default: return .send([.request(request), .cancel(request.id)])
        }
        if random.happens(20) { booking.commands.append(.request(random.respelled(request))) }
        return Scenario(steps: [booking] + Array(repeating: cancellation, count: random.happens(25) ? 2 : 1))
    }

    /// Changes a destination once without a revision, or several times with revisions.
    mutating func destinationChanges() -> [Scenario] {
        guard let name = random.one(of: Self.changing), changed.insert(name).inserted else { return [] }
        let stored = oracle.destinations[name]?.revision
        var revisions: [Int?] = [nil]
        if random.happens(80) {
            let first = (stored ?? 0) + random.number(-2...2)
            revisions = (0..<random.number(1...3)).map { max(0, first) + $0 }
        }
        return revisions.map { revision in
            let fare = Fare(
                base: random.number(1_000_000...60_000_000), tax: random.number(0...5_000_000),
                petTax: random.number(0...9_000_000))
            return .ask(.set(DestinationChange(name, fare, revision: revision)))
        }
    }

    /// Changes the seats or the destination of a flight that may be receiving bookings.
    mutating func flightChanges() -> [Scenario] {
        let flights = scarce.suffix(10).filter { oracle.flights[$0] != nil }
        guard let flight = random.one(of: flights), changed.insert(flight).inserted,
            let scheduled = oracle.flights[flight]
        else { return [] }
        let revision = random.happens(90) ? (scheduled.revision ?? 0) + random.number(-1...3) : nil
        var destination = scheduled.destination
        if random.happens(25) { destination = random.one(of: Self.fixed + ["Nowhere"]) ?? destination }
        let departs = random.happens(5) ? Self.time(in: 200) : Self.future
        let count = revision == nil || random.happens(60) ? 1 : 2
        return (0..<count).map { index in
            let seats = max(0, scheduled.seats + random.number(-4...6))
            return .ask(
                .schedule(
                    FlightChange(
                        flight, to: destination, departs: departs, seats: seats,
                        revision: revision.map { max(0, $0) + index }, force: true)))
        }
    }

    /// Generates a command that becomes a dead letter, or is refused if it has a `reply_to`.
    mutating func unreadable() -> Scenario {
        let number = next()
        let wrong: [Command] = [
            .set(DestinationChange("Cali", Fare(base: -number, tax: 0, petTax: 0))),
            .set(DestinationChange("", Fare(base: number, tax: 0, petTax: 0), revision: 1)),
            .schedule(FlightChange("N\(number)", to: "Cali", departs: "tomorrow", seats: 1)),
            .schedule(FlightChange("N\(number)", to: "Cali", departs: Self.future, seats: -1)),
        ]
        if random.happens(30), let command = random.one(of: wrong) {
            return random.happens(50) ? .ask(command) : .send([command])
        }
        let key = random.happens(70) ? RoutingKey.bookingRequest : RoutingKey.bookingCancel
        let large = "{\"request_id\": \"r\(number)\", \"x\": \"\(String(repeating: "x", count: 65_536))\"}"
        let body = random.one(of: [random.unreadableBody("a \(number)"), Array(large.utf8), []]) ?? []
        return Scenario(steps: [Step(commands: [.unreadable(body)], key: key)])
    }
}
