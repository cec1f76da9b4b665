import CarameloModel
import CarameloRandom

/// Makes random chains: commands about one booking, flight or fare that are sent without waiting for answers.
package struct ChainMaker: Sendable {
    /// What the system under test can take.
    package enum Scope: Sendable {
        case everything
        /// Every command has an id and a `reply_to`, so none becomes a dead letter. No destination is made.
        case repliesOnly
    }

    private var random: SeededGenerator
    private let prefix: String
    private let destination: String
    private let scope: Scope
    private var serial = 0
    private var fares = 0

    /// All destinations must fit into one answer.
    private static let maxFares = 60

    /// - Parameters:
    ///   - prefix: the prefix of all ids, flights and destinations.
    ///   - destination: where all bookings and flights go. Its fare must not change.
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

    /// - Parameter email: the address of the request, if the chain has one. It is in lower case.
    package mutating func next(email: String) -> Chain {
        serial += 1
        switch random.number(0...99) {
        case 0..<15: return schedules()
        case 15..<25 where scope == .everything && fares < Self.maxFares: return fareChanges()
        default: return booking(email: email)
        }
    }

    // MARK: Bookings

    /// Makes a request, changes and comments, and often a cancellation among them or after them.
    private mutating func booking(email: String) -> Chain {
        let id = "\(prefix)-k\(serial)"
        let flight = random.happens(80) ? roomyFlights[0] : nil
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
        // Its answer would be its outcome, which is compared anyway.
        links[0].wantsReply = false
        // The same message once more, which must not undo the later ones.
        if count > 0, case .change = links[1].command, links[1].wantsReply, random.happens(30) {
            links.append(links[1])
        }
        return Chain(id, links, isNamed: random.happens(60))
    }

    /// Picks one or two fields from so few values that a booking often returns to an earlier one.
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

    /// Most revisions grow. Some are late, and some are missing.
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
        return Chain(flight, links(commands))
    }

    private mutating func fareChanges() -> Chain {
        fares += 1
        let name = "\(prefix) Cayo \(serial)"
        let commands = versions().map { version, revision -> Command in
            .set(DestinationChange(name, Fare(base: version * 1_000_000, tax: version, petTax: 0), revision: revision))
        }
        return Chain(name, links(commands))
    }

    /// Picks some of three versions, never the same twice in a row.
    private mutating func versions() -> [(version: Int, revision: Int?)] {
        let hasRevisions = random.happens(30)
        var version = 0
        return (0..<random.number(2...5)).map { index in
            version = (version + random.number(1...2)) % 3
            return (version + 1, hasRevisions ? revision(at: index) : nil)
        }
    }

    /// Commands without an id always have a `reply_to`: their dead letters couldn't be counted after a redelivery.
    private mutating func links(_ commands: [Command]) -> [Chain.Link] {
        let hasIDs = scope != .everything || random.happens(75)
        let wantsReplies = scope != .everything || !hasIDs || random.happens(50)
        return commands.enumerated().map { index, command in
            Chain.Link(command, messageID: hasIDs ? "\(prefix)-k\(serial)-\(index)" : nil, wantsReply: wantsReplies)
        }
    }
}
