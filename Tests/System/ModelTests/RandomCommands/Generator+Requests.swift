import CarameloChecking
import CarameloModel
import CarameloRandom

extension Generator {
    /// Makes a request to a known destination. It is valid, except that a few lack the flight that the destination
    /// requires.
    mutating func request(email: String? = nil) -> SentRequest {
        let number = next()
        let flight = random.happens(isCrowded ? 90 : 55) ? random.one(of: Self.roomy) : nil
        let destination = flight.flatMap { oracle.flights[$0]?.destination }
        let known = (random.happens(15) ? Self.fixed : []) + Self.changing.filter { oracle.destinations[$0] != nil }
        return random.request(
            "r\(number)-\(random.number(0...999))", name: "\(number)",
            email: email ?? "p\(random.number(1...(isCrowded ? 6 : addresses)))@example.com",
            to: destination ?? random.one(of: known) ?? "", on: flight)
    }

    /// Makes a valid request that is rejected, or one that may expire just in time.
    mutating func rejectedRequest() -> SentRequest {
        var request = request()
        func change(_ fields: [String: String]) { for (name, text) in fields { request.fields[name] = .text(text) } }
        switch random.number(0...6) {
        case 0: change(["expires_at": "2020-01-01T00:00:00Z"])
        case 1: change(["expires_at": Self.time(in: random.number(-50...300))])
        case 2:
            let unknown = random.one(of: ["Nowhere", "cartagena", "Nuqui\u{301} "]) ?? ""
            change(["destination": unknown, "flight_id": "R1"])
        case 3: change(["flight_id": "X\(next())"])
        case 4: change(["destination": "Cali", "flight_id": "R1"])
        case 5: change(["destination": "Cartagena", "flight_id": "D1"])
        // The request has several errors. The first error in the contract's order must be the reason.
        default: change(["expires_at": "2020-01-01T00:00:00Z", "destination": "Nowhere", "flight_id": "D1"])
        }
        return request
    }

    /// Publishes a request, with or without a `reply_to`.
    mutating func submit(_ request: SentRequest) -> Scenario {
        remember(request)
        return random.happens(10) ? .ask(.request(request)) : .send([.request(request)])
    }

    /// Makes more requests for a scarce flight than it has seats.
    mutating func rush() -> [Scenario] {
        let flights = scarce.suffix(8).filter { oracle.flights[$0] != nil }
        guard let flight = random.one(of: flights), let scheduled = oracle.flights[flight] else { return [] }
        return (0..<random.number(3...12)).map { _ in
            var request = request()
            request.fields["flight_id"] = .text(flight)
            request.fields["destination"] = .text(scheduled.destination)
            return random.happens(15) ? race(request) : submit(request)
        }
    }

    /// Imports a few bookings of a previous system, some of them twice.
    mutating func records() -> [Scenario] {
        (0..<random.number(1...4)).map { _ in
            let destination = random.one(of: Self.changing + [Self.past]) ?? ""
            let record = random.record(
                "h\(next())", email: "p\(random.number(1...addresses))@example.com", to: destination, days: 0...3)
            remember(recordID: record.request.id)
            let isTwice = random.happens(30)
            return random.happens(50)
                ? .ask(.record(record)) : .send(Array(repeating: .record(record), count: isTwice ? 2 : 1))
        }
    }

    /// Books a few groups, most of them on flights with few seats, some of them twice; and cancels some in the same
    /// phase.
    mutating func groups() -> [Scenario] {
        let flights = scarce.suffix(8).filter { oracle.flights[$0] != nil }
        return (0..<random.number(2...6)).map { _ in
            let id = "g\(next())"
            let flight = random.happens(70) ? random.one(of: flights) : nil
            let requests = (1...random.number(1...4)).map { number in
                var member = random.happens(5) ? rejectedRequest() : request()
                member.id = "\(id).\(number)"
                if let flight, let scheduled = oracle.flights[flight] {
                    member.fields["flight_id"] = .text(flight)
                    member.fields["destination"] = .text(scheduled.destination)
                }
                return member
            }
            let group = Command.group(SentGroup(id: id, requests))
            return random.happens(50) ? .ask(group) : .send(Array(repeating: group, count: random.happens(30) ? 2 : 1))
        }
    }

    // MARK: Duplicates

    /// Sends a new request two or three times at once.
    mutating func duplicates() -> [Scenario] {
        let request = request()
        remember(request)
        if random.happens(40) { return [.send([.request(request), .request(random.respelled(request))])] }
        return (0..<random.number(2...3)).map { _ in
            let duplicate = Command.request(random.respelled(request))
            return random.happens(40) ? .ask(duplicate) : .send([duplicate])
        }
    }

    /// Sends an earlier request again, with the same or different contents.
    mutating func olderDuplicate() -> [Scenario] {
        guard let id = random.one(of: some { _ in true }), let request = sent[id] else { return [] }
        let duplicate = random.happens(50) ? random.respelled(request) : altered(request)
        return random.happens(80) ? [.ask(.request(duplicate))] : [.send([.request(duplicate)])]
    }

    /// Sends two new requests with one id and different contents at once. Only one of them is accepted.
    mutating func conflictingRequests() -> [Scenario] {
        let request = request()
        // The request is not remembered, because only the outcome shows which version later duplicates must match.
        let copies = [Command.request(request), .request(altered(request))]
        return random.happens(50) ? [.send(copies)] : copies.map { .ask($0) }
    }

    private mutating func altered(_ request: SentRequest) -> SentRequest {
        var other = request
        switch random.number(0...3) {
        case 0: other.fields["passenger_name"] = .text("Somebody Else")
        case 1: other.fields["email"] = .text("else@example.com")
        case 2: other.fields["flight_id"] = .text("ELSE")
        default: other.fields["expires_at"] = .text("2098-01-01T00:00:00Z")
        }
        return other
    }
}
