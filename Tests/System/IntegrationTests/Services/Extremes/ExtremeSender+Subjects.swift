import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// Creates the entities that messages refer to, so that the handlers do more than reply `not_found`.
extension ExtremeSender {
    /// The flight of the bookings for which no message names one. Their destination has flights, so they need it.
    private static let usualFlight = "usual"

    /// A request that can be confirmed once ``scheduleUsualFlight()`` has returned.
    static var seatedRequest: SampleRequest {
        var request = SampleRequest()
        request.more = #", "flight_id": "\#(usualFlight)""#
        return request
    }

    func scheduleUsualFlight() async throws {
        let flight = FlightSchedule(
            flightID: Self.usualFlight, destination: "San Andrés", departsAt: Timestamp("2100-01-01T00:00:00Z"),
            seats: 100_000)
        _ = try await system.client.ask(flight, timeout: .hang).get()
    }

    /// Creates the flights, holds, bookings and groups that valid messages refer to, even if their ids are extreme.
    /// - Returns: the message bodies, with the numbers of the created bookings filled in.
    func createBookings(for messages: [ExtremeMessage], of key: String) async throws -> [String] {
        if key == "flight.schedule" { return messages.map(\.body) }
        if key == "seats.release" { return try await createHolds(for: messages) }
        let flights = Set(messages.flatMap { $0.texts(of: "flight_id") + $0.texts(of: "move_to") })
        let schedule = #""destination": "San Andrés", "departs_at": "2100-01-01T00:00:00Z", "seats": 100"#
        try await send("flight.schedule", flights.map { #"{"flight_id": "\#($0)", \#(schedule)}"# })
        if ["booking.request", "booking.group", "booking.record", "seats.hold", "flight.reschedule"].contains(key) {
            return messages.map(\.body)
        }

        var requests: [String] = []
        var groups: [String] = []
        for message in messages where key.hasPrefix("trip.") {
            let members = message.tripMembers.map { id in
                var request = Self.seatedRequest
                request.id = id
                return String(decoding: request.body, as: UTF8.self)
            }
            groups.append(#"{"group_id": "\#(UUID())", "requests": [\#(members.joined(separator: ","))]}"#)
        }
        for message in messages where !key.hasPrefix("trip.") {
            var request = Self.seatedRequest
            request.id = message["request_id"] ?? message.tripMembers.first ?? request.id
            request.email = message["email"].flatMap { key == "booking.change" ? nil : $0 } ?? request.email
            if let flight = message["flight_id"], key != "booking.change" {
                request.more = #", "flight_id": "\#(flight)""#
            }
            let body = String(decoding: request.body, as: UTF8.self)
            if let group = message["group_id"] {
                let other = String(decoding: Self.seatedRequest.body, as: UTF8.self)
                groups.append(#"{"group_id": "\#(group)", "requests": [\#(body), \#(other)]}"#)
            } else if ["request_id", "email", "flight_id"].contains(where: { message[$0] != nil }) {
                requests.append(body)
            }
        }
        try await send("booking.request", requests)
        try await send("booking.group", groups)
        if key != RoutingKey.bookingPriced {
            try await wait("the bookings are settled") { try await system.bookings("status = 'pending'") == 0 }
        }
        var bodies: [String] = []
        for var message in messages {
            if message.body.contains("booking_number"), let id = message["request_id"] {
                let number = "SELECT coalesce(max(number), 0) FROM bookings WHERE request_id = '\(id)'"
                message.set("booking_number", to: try await system.stored(number))
            }
            bodies.append(message.body)
        }
        return bodies
    }

    private func createHolds(for releases: [ExtremeMessage]) async throws -> [String] {
        let holds = releases.map { release in
            var hold = release
            let flight = #"{"flight_id":"\#(release.serial)-held","seats":1}"#
            hold.body = #"{"hold_id":"\#(release["hold_id"] ?? "")","flights":[\#(flight)]}"#
            return hold
        }
        try await send("seats.hold", createBookings(for: holds, of: "seats.hold"))
        return releases.map(\.body)
    }

    /// Creates a dead letter for each message, in a separate group and in the state that the command requires. Messages
    /// that modify no dead letter share a single dead letter.
    /// - Returns: the message bodies, with the ids of the dead letters, groups, replays and actions filled in.
    func createDeadLetters(for messages: [ExtremeMessage], of route: Route) async throws -> [String] {
        let isShared = route.kind == .query || route.key == RoutingKey.customerForgotten
        let reasons = messages.prefix(isShared ? 1 : .max).map { "reason_\($0.serial)" }
        var raw = try RawChannel(system.amqpURL)
        for reason in reasons {
            let headers: AMQPTable = [
                "caramelo-queue": .text(QueueName.intakeRequests), "caramelo-reason": .text(reason),
                "caramelo-exchange": .text(Exchange.bookings), "caramelo-routing-key": .text("booking.request"),
            ]
            try raw.publish(
                SampleRequest().body, to: Exchange.deadLetters, key: QueueName.intakeRequests, headers: headers)
        }
        var letters: [[String: Any]] = []
        try await wait("the letters are stored") {
            try raw.hold()
            letters = try await ask("dead-letter.list", reasons.map { #"{"reason": "\#($0)"}"# })
                .compactMap { ($0["letters"] as? [[String: Any]])?.first }
            return letters.count == reasons.count
        }
        raw.close()

        func command(_ verb: String, naming field: String) async throws {
            let bodies = letters.map { #"{"by": "tests", "why": "a test", "\#(field)": "\#($0[field] ?? "")"}"# }
            letters = zip(letters, try await ask("dead-letter.\(verb)", bodies)).map { $0.merging($1) { $1 } }
        }
        if route.key == "dead-letter.undo" { try await command("discard", naming: "group") }
        // The replays don't finish, because booking-intake is not running.
        if messages.contains(where: { $0["replay"] != nil }) { try await command("replay", naming: "group") }
        if route.key == "dead-letter.resume" { try await command("pause", naming: "replay") }
        return messages.enumerated().map { $1.body(about: letters[isShared ? 0 : $0]) }
    }

    /// Makes stats count a confirmed booking for each message, because stats counts candies only for such bookings.
    func countBookings(of messages: [ExtremeMessage]) async throws {
        let file = projectFile("Shared/AsyncAPI/examples/booking.confirmed.promotion.json")
        var event = try #require(try JSONSerialization.jsonObject(with: Data(contentsOf: file)) as? [String: Any])
        let bodies = try messages.map { message in
            event["booking_number"] = message.serial
            return String(decoding: try JSONSerialization.data(withJSONObject: event), as: UTF8.self)
        }
        try await send(RoutingKey.bookingConfirmed, bodies)
    }

    /// Returns the current generation of the statistics. stats ignores rebuild messages of any other generation.
    func generation() async throws -> Int {
        let url = try #require(system.environment["REDIS_URL"])
        let reply = try await run("redis-cli", ["-u", url, "HGET", "stats:control", "generation"])
        return try #require(Int(reply.output.trimmingCharacters(in: .newlines)))
    }
}
