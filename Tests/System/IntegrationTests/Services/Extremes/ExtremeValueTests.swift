import CarameloAMQP
import CarameloChecking
import CarameloClient
import CarameloContract
import CarameloRandom
import CarameloSupport
import Foundation
import Testing

@Suite("No message crashes a service", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ExtremeValueTests {
    @Test("with an extreme value in any of its fields", arguments: [Route.Kind.command, .query, .event])
    func extremes(kind: Route.Kind) async throws {
        var messages = seededMessages()
        try await TestSystem.with(
            ExtremeSender.services.filter { $0 != "booking-intake" }, hasBrokerUsers: false,
            environment: ["LOG_LEVEL": "info"], isLong: true
        ) { system in
            let routes = RouteTable.all.filter { $0.kind == kind && !$0.queues.isEmpty }
            // The dead-letter routes run first, because they search the store and the other routes add thousands of
            // dead letters. booking-intake starts last, because its checkpoints would reset the statistics of bookings
            // that it doesn't know. For the same reason, the reverse order sends the rebuild messages before the
            // extreme checkpoints.
            let others = routes.filter { !$0.isAboutDeadLetters && !$0.needsIntake }
            for route in routes.filter(\.isAboutDeadLetters) + others.reversed() {
                try await check(route, messages.messages(for: route.key), system)
            }
            try system.start("booking-intake")
            try await ExtremeSender(system: system).scheduleUsualFlight()
            #expect(try await system.book(ExtremeSender.seatedRequest).status == .confirmed)
            for route in routes where route.needsIntake {
                if route.isErasure {
                    // One erasure searches the dead letters with extreme values. `erasures` sends the others.
                    try await ExtremeSender(system: system).send(route.key, [#"{"email": "nobody@example.com"}"#])
                    continue
                }
                try await check(route, messages.messages(for: route.key), system)
            }
            #expect(try await system.book(ExtremeSender.seatedRequest).status == .confirmed)
        }
    }

    /// Each erasure reads the whole store of dead letters, so these do not share a system with the other commands.
    @Test("with an extreme value in any field of an erasure")
    func erasures() async throws {
        var messages = seededMessages()
        try await TestSystem.with(
            ExtremeSender.services, hasBrokerUsers: false, environment: ["LOG_LEVEL": "info"], isLong: true
        ) { system in
            try await ExtremeSender(system: system).scheduleUsualFlight()
            let route = try #require(RouteTable.all.first { $0.isErasure })
            try await check(route, messages.messages(for: route.key), system)
            #expect(try await system.book(ExtremeSender.seatedRequest).status == .confirmed)
        }
    }

    private func seededMessages() -> ExtremeMessages {
        let seed = SeededGenerator.seed
        print("CARAMELO_TEST_SEED=\(seed) sends the same extreme values again")
        return ExtremeMessages(seed: seed)
    }

    /// Sends the messages of a route, and requires that enough of the valid messages have an effect.
    private func check(_ route: Route, _ messages: [ExtremeMessage], _ system: TestSystem) async throws {
        let sender = ExtremeSender(system: system)
        let byValidity = Dictionary(grouping: messages) { route.problems(Array($0.body.utf8)).isEmpty }
        let valid = byValidity[true, default: []]
        let invalid = byValidity[false, default: []].map(\.body)
        // The minimum is low, because business rules refuse many valid messages, such as a price for another booking
        // number. Most queries for an extreme name find nothing, and checkpoints request only one rebuild at a time.
        let share = valid.count { !$0.isRandom } / 8
        let minimum = route.kind == .query || route.key == "figures.checkpoint" ? 1 : max(1, share)
        if let effect = try RouteEffect.of(route) {
            // Bookings stay pending until the extreme prices arrive.
            let paused = route.key == RoutingKey.bookingPriced ? system.replicas(of: "pricing").first : nil
            paused?.signal(SIGSTOP)
            defer { paused?.signal(SIGCONT) }
            let bodies = try await prepare(valid, route, sender)
            let before = try await effect.count(in: system)
            try await sender.send(route.key, bodies)
            try await sender.wait("\(route.key) has had \(minimum) effects") {
                try await effect.count(in: system) - before >= minimum
            }
        } else {
            let replies = try await sender.ask(route.key, prepare(valid, route, sender))
            let refusals = replies.filter { $0["ok"] as? Bool == false }.map { "\($0["detail"] ?? "")" }
            #expect(replies.count - refusals.count >= minimum, "\(route.key) is refused: \(refusals.prefix(5))")
        }
        if route.kind == .query {
            try await sender.ask(route.key, invalid)
        } else {
            try await sender.send(route.key, invalid)
        }
    }

    /// Creates the entities that the valid messages refer to, and returns the message bodies.
    private func prepare(_ messages: [ExtremeMessage], _ route: Route, _ sender: ExtremeSender) async throws -> [String]
    {
        if route.isAboutDeadLetters { return try await sender.createDeadLetters(for: messages, of: route) }
        if route.needsIntake { return try await sender.createBookings(for: messages, of: route.key) }
        if route.key.hasPrefix("candy.") { try await sender.countBookings(of: messages) }
        let generation = try await sender.generation()
        return messages.map { message in
            var message = message
            message.set("generation", to: generation)
            return message.body
        }
    }

    @Test("a query is dropped after it has been requeued three times", arguments: [2, 3])
    func requeuedQuery(requeues: Int) async throws {
        try await TestSystem.with(["booking-intake"], hasBrokerUsers: false) { system in
            await system.endServices()
            var raw = try RawChannel(system.amqpURL)
            try raw.listen("replies")
            try raw.publish(Array("{}".utf8), key: "query.destinations", replyTo: "replies", correlationID: "returned")
            for _ in 1...requeues {
                var consumer = try RawChannel(system.amqpURL)
                try consumer.consume(QueueName.intakeQueries)
                try consumer.holdNext()
                consumer.close()
            }
            let intake = try system.start("booking-intake")
            try await eventually("the query is consumed") {
                try await intake.get("metrics").body.contains(
                    #"{messaging_destination_name="booking-intake.queries"} 1"#)
            }
            // Replies are sent in order, so the first reply shows whether the requeued query was dropped.
            try raw.publish(Array("{}".utf8), key: "query.destinations", replyTo: "replies", correlationID: "new")
            #expect(try raw.take(1).map(\.message.correlationID) == [requeues < 3 ? "returned" : "new"])
        }
    }
}
