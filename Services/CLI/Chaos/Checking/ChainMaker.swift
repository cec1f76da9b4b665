import CarameloModel
import CarameloRandom

/// Generates random chains: commands about one booking, flight or fare that are sent without waiting for replies.
package struct ChainMaker: Sendable {
    /// The kinds of chains that may be sent to the system under test.
    package enum Scope: Sendable {
        case everything
        /// Every command has a message id and a `reply_to`, so no command becomes a dead letter. No destinations are
        /// created.
        case repliesOnly
    }

    private var random: SeededGenerator
    private let prefix: String
    private let destination: String
    private let scope: Scope
    private var serial = 0
    private var fares = 0

    /// The maximum number of destinations to create, because all destinations must fit into one reply.
    private static let maxFares = 60

    /// - Parameters:
    ///   - prefix: the prefix of all ids, flights and destinations.
    ///   - destination: the destination of all bookings and flights. Its fare must not change.
    package init(seed: UInt64, prefix: String, destination: String, scope: Scope = .everything) {
        random = SeededGenerator(seed: ~seed)
        self.prefix = prefix
        self.destination = destination
        self.scope = scope
    }

    private var roomyFlights: [String] { (1...3).map { "\(prefix)-K\($0)" } }
    private var departedFlight: String { "\(prefix)-KD" }

    /// The flights that must exist before the first chain.
    package var flights: [FlightChange] {
        (roomyFlights + [departedFlight]).map { flight in
            let departs = flight == departedFlight ? "2020-01-01T00:00:00Z" : "2099-05-01T10:00:00Z"
            return FlightChange(flight, to: destination, departs: departs, seats: 1_000_000, revision: 1)
        }
    }

    /// - Parameter email: the lower-case e-mail address for the chain's request, if the chain has a request.
    package mutating func next(email: String) -> Chain {
        serial += 1
        switch random.number(0...99) {
        case 0..<15: return schedules()
        case 15..<25 where scope == .everything && fares < Self.maxFares: return fareChanges()
        default: return booking(email: email)
        }
    }

    // MARK: Bookings

    /// Generates a request followed by changes and comments, often with a cancellation among them or at the end.
    private mutating func booking(email: String) -> Chain {
        let id = "\(prefix)-k\(serial)"
        let flight = random.happens(95) ? roomyFlights[0] : nil
        var request = random.request(id, name: "", email: email, to: destination, on: flight)
        request.fields["passenger_name"] = .text("Ana")
        request.fields["email"] = .text(email)
        if random.happens(5) { request.fields["expires_at"] = .text("2020-01-01T00:00:00Z") }
        let hasRevisions = random.happens(40)
        let count = random.happens(15) ? 0 : random.number(2...5)
        var commands = (0..<count).map { index -> Command in
            if random.happens(20) { return .comment(id, text: random.one(of: ["Bien.", "Mal.", "Regular."]) ?? "") }
            return .change(SentChange(id, details(email: email), revision: hasRevisions ? revision(at: index) : nil))
        }
        if count == 0 || random.happens(40) {
            commands.insert(.cancel(id), at: random.happens(70) ? count : random.number(0...count))
        }
        var links = links([.request(request)] + commands)
        // The request's reply would only repeat its outcome, which is checked anyway.
        links[0].wantsReply = false
        // Repeats the first change at the end. The duplicate must not undo the later changes.
        if count > 0, case .change = links[1].command, links[1].wantsReply, random.happens(30) {
            links.append(links[1])
        }
        return Chain(id, links, isNamed: random.happens(60))
    }

    /// Picks one or two fields to change. There are few possible values, so a booking often returns to an earlier
    /// value.
    private mutating func details(email: String) -> Details {
        var details = Details()
        for _ in 0..<(random.happens(25) ? 2 : 1) {
            switch random.number(0...19) {
            case 0..<9: details.name = random.one(of: ["Ana", "Bea", "Zoë"])
            case 9..<14: details.email = random.one(of: [email, "b.\(email)", "c.\(email)"])
            case 14..<19: details.flight = random.one(of: roomyFlights)
            default: details.flight = random.one(of: [departedFlight, "\(prefix)-KX"])
            }
        }
        return details
    }

    /// Most revisions increase along the chain, but some are outdated, used twice or missing.
    private mutating func revision(at index: Int) -> Int? {
        if random.happens(10) { return nil }
        return random.happens(70) ? index + 1 : random.number(0...index)
    }

    // MARK: Flights and fares

    private mutating func schedules() -> Chain {
        let flight = "\(prefix)-KF\(serial)"
        let commands = versions().map { version, revision -> Command in
            let departs = "2099-05-1\(version)T10:00:00Z"
            return .schedule(
                FlightChange(flight, to: destination, departs: departs, seats: version, revision: revision))
        }
        return Chain(flight, repeatingFirst(links(commands)))
    }

    private mutating func fareChanges() -> Chain {
        fares += 1
        let name = "\(prefix) Cayo \(serial)"
        let commands = versions().map { version, revision -> Command in
            .set(DestinationChange(name, Fare(base: version * 1_000_000, tax: version, petTax: 0), revision: revision))
        }
        return Chain(name, repeatingFirst(links(commands)))
    }

    /// Sometimes repeats the first link at the end. The duplicate must not undo the later changes.
    private mutating func repeatingFirst(_ links: [Chain.Link]) -> [Chain.Link] {
        links[0].messageID != nil && random.happens(40) ? links + [links[0]] : links
    }

    /// Picks a sequence of two to five values from 1 to 3, never the same value twice in a row.
    private mutating func versions() -> [(version: Int, revision: Int?)] {
        let hasRevisions = random.happens(30)
        var version = 0
        return (0..<random.number(2...5)).map { index in
            version = (version + random.number(1...2)) % 3
            return (version + 1, hasRevisions ? revision(at: index) : nil)
        }
    }

    /// Commands without a message id always have a `reply_to`, because their dead letters could not be counted after a
    /// redelivery.
    private mutating func links(_ commands: [Command]) -> [Chain.Link] {
        let hasIDs = scope != .everything || random.happens(75)
        let wantsReplies = scope != .everything || !hasIDs || random.happens(50)
        return commands.enumerated().map { index, command in
            Chain.Link(command, messageID: hasIDs ? "\(prefix)-k\(serial)-\(index)" : nil, wantsReply: wantsReplies)
        }
    }
}
