import CarameloChecking
import CarameloClient
import CarameloContract
import CarameloExperiments
import CarameloModel

/// Detects the settings of an existing installation from its replies, because no query returns them.
extension Session {
    /// Returns the value of `REQUIRE_FLIGHT`; nil if it is not set. The run's destinations and flights must exist.
    func detectRequiredFlight() async throws -> Bool? {
        if try await requiresFlight(to: generator.destinationWithoutFlights, id: "no-flights") { return true }
        return try await requiresFlight(to: generator.destinations[0], id: "no-flight") ? nil : false
    }

    /// Sends an expired request without a flight, as a part of the load. If a flight is required, the reason of its
    /// rejection is `invalid_request` instead of `expired`.
    private func requiresFlight(to destination: String, id name: String) async throws -> Bool {
        let id = "\(generator.prefix)-\(name)"
        let fields: [String: Value] = [
            "passenger_name": .text("Ana"), "passenger_age": .integer(30), "email": .text(generator.address(1)),
            "destination": .text(destination), "expires_at": .text("2020-01-01T00:00:00Z"),
        ]
        let request = SentRequest(id: id, fields: fields)
        await load.perform(PlannedCommand(id: id, kind: .request, command: .request(request), wantsReply: true))
        var outcome: Outcome?
        try await eventually("a request without a flight has an outcome") {
            outcome = try await observer.bookings([id])[id]?.outcome
            return outcome != nil
        }
        return outcome?.reason == "invalid_request"
    }

    /// Halves the default duration of a hold until `HOLD_MAX_SECONDS` allows it. These holds name an unknown flight,
    /// so they take no seats.
    func detectHoldSeconds() async throws -> Int {
        var seconds = RushMaker.defaultHoldSeconds
        while seconds > 1 {
            let id = "\(generator.prefix)-limit-\(seconds)"
            let hold = SeatHold(holdID: id, flights: [SeatHold.Leg(flightID: id, seats: 1)], seconds: seconds)
            let reply = try await client.ask(RoutingKey.seatsHold, JSON.encode(hold), timeout: Load.longTimeout)
            guard try HoldReply(reply) == .refused("invalid_request") else { break }
            seconds /= 2
        }
        return seconds
    }
}
