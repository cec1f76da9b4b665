import CarameloModel
import CarameloRandom

/// Makes random trips from a seed: one to three passengers with an outbound leg and sometimes a return leg.
package struct TripMaker: Sendable {
    /// The fare that the destination must have.
    package static let fare = Fare(base: 20_000_000, tax: 800_000, petTax: 4_000_000)

    /// The duration of the holds before exchanges; nil for no holds.
    package var holdSeconds: Int? = 900
    /// Whether commands may follow the request or group without waiting for its reply. This is unsafe in runs with
    /// faults, where such commands could arrive long before a request that has to be sent again.
    package var followsRequests = false
    /// Whether the commands must have the same effect in release 2.0, and under any terms. Otherwise the publishers
    /// need the promotion.
    package var allowsRelease20 = false
    private var random: SeededGenerator
    private let prefix: String
    private let destination: String
    private var serial = 0

    /// - Parameter prefix: the prefix of all ids and flights.
    package init(seed: UInt64, prefix: String, destination: String) {
        random = SeededGenerator(seed: seed &+ 1)
        self.prefix = prefix
        self.destination = destination
    }

    /// - Parameter email: the address of all requests, in lower case.
    package mutating func next(email: String) -> Trip {
        serial += 1
        let trip = Trip("\(prefix)-t\(serial)", at: Self.fare, isNamed: random.happens(50))
        var script = TripScript(trip, to: destination, email: email, holdSeconds: holdSeconds, seed: random.next())
        script.allowsRelease20 = allowsRelease20
        script.book(passengers: random.one(of: [1, 2, 2, 3, 3]) ?? 1, hasReturn: random.happens(50))
        if !followsRequests || random.happens(50) { script.endRound() }
        for _ in 0..<random.number(3...8) {
            script.addCommand()
            if random.happens(25) { script.endRound() }
        }
        if random.happens(25) {
            script.depart()
        } else if random.happens(35) {
            script.cancelFlight()
        }
        return script.trip
    }
}
