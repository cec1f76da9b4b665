import CarameloContract
import CarameloPostgres
import CarameloSupport
import Foundation
import Testing

extension OrderTests {
    /// Waits for twice the grace period of stored commands, which is 3.6 s with `FAST_RETRY`.
    private func outlastGracePeriod(_ shop: Shop, _ system: TestSystem) async throws {
        try await shop.wait("a command is stored") { try await system.storedCommands() > 0 || !shop.answers.isEmpty }
        let end = ContinuousClock.now + .seconds(7.2)
        try await shop.wait("the grace period is over") { .now > end }
    }

    private func expectCancelled(_ cancellations: [String], _ shop: Shop, _ system: TestSystem) async throws {
        try await shop.expectDone(cancellations)
        try await shop.wait("the bookings are cancelled") {
            try await system.bookings("status = 'cancelled'") == cancellations.count
        }
    }

    @Test("a cancellation waits for a request that is being retried")
    func retriedRequest() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let database = PostgresConnection(url: system.databaseURL, applicationName: "tests", connectSeconds: 60)
            try await database.execute(script: "ALTER TABLE bookings ADD CONSTRAINT refusal CHECK (request_id <> 'b')")
            let shop = try Shop(system)
            try shop.request("b")
            let cancellation = try shop.command("cancel", "b")
            try await outlastGracePeriod(shop, system)
            try await database.execute(script: "ALTER TABLE bookings DROP CONSTRAINT refusal")
            await database.close()
            try await expectCancelled([cancellation], shop, system)
        }
    }

    @Test("a cancellation waits for a request that is being retried, although booking-intake has restarted")
    func retriedRequestAfterRestart() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let database = PostgresConnection(url: system.databaseURL, applicationName: "tests", connectSeconds: 60)
            try await database.execute(script: "ALTER TABLE bookings ADD CONSTRAINT refusal CHECK (request_id <> 'b')")
            let shop = try Shop(system)
            try shop.request("b")
            // The fourth delay is the first that outlasts the grace period.
            let delays = RetrySchedule(fast: true).delays.dropFirst(3)
            try await shop.wait("the request has failed four times") {
                try delays.contains { try shop.counts(of: $0.name)?.messages == 1 }
            }
            try await system.replace("booking-intake")
            try await database.execute(script: "ALTER TABLE bookings DROP CONSTRAINT refusal")
            await database.close()
            try await expectCancelled([shop.command("cancel", "b")], shop, system)
        }
    }

    @Test("a cancellation waits for a request behind a backlog")
    func backlog() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            // Two workers need at least 9 s for the backlog, most of which is still in the queue.
            let database = PostgresConnection(url: system.databaseURL, applicationName: "tests", connectSeconds: 60)
            try await database.execute(
                script: """
                    CREATE FUNCTION slowly() RETURNS trigger LANGUAGE plpgsql
                        AS 'BEGIN PERFORM pg_sleep(0.006); RETURN NEW; END';
                    CREATE TRIGGER slowly BEFORE INSERT ON bookings FOR EACH ROW EXECUTE FUNCTION slowly()
                    """)
            await database.close()
            let shop = try Shop(system)
            for number in 1...3_000 { try shop.request("b\(number)") }
            try await expectCancelled([shop.command("cancel", "b3000")], shop, system)
        }
    }

    @Test("a cancellation waits for a request that waits for a lock")
    func locked() async throws {
        try await TestSystem.with(Self.twoReplicas) { system in
            let shop = try Shop(system)
            let scheduled = try await system.ask(
                "flight.schedule",
                #"{"flight_id": "F1", "destination": "San Andrés", "departs_at": "2100-01-01T00:00:00Z", "seats": 1}"#)
            #expect(scheduled == .done)
            let database = PostgresConnection(url: system.databaseURL, applicationName: "tests", connectSeconds: 60)
            try await database.execute(script: "BEGIN; SELECT FROM flights FOR UPDATE")
            try shop.request("b", on: "F1")
            let cancellation = try shop.command("cancel", "b")
            try await outlastGracePeriod(shop, system)
            await database.close()
            try await expectCancelled([cancellation], shop, system)
        }
    }

    @Test("cancellations wait for requests that a frozen replica holds")
    func frozen() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let shop = try Shop(system)
            let second = try await startStandby(shop, system)
            let first = system.replicas(of: "booking-intake")[0]
            // The broker fills one replica's prefetch window of 32 first, so one replica holds the first request and
            // the other holds the last.
            for replica in [first, second] { replica.signal(SIGSTOP) }
            for number in 1...40 { try shop.request("b\(number)") }
            let cancellations = try ["b1", "b40"].map { try shop.command("cancel", $0) }
            try await shop.wait("all are delivered") { try shop.counts(of: QueueName.intakeRequests)?.messages == 0 }
            first.signal(SIGCONT)
            try await outlastGracePeriod(shop, system)
            second.signal(SIGCONT)
            try await expectCancelled(cancellations, shop, system)
        }
    }

    @Test("a cancellation waits for a request that another program holds")
    func silentConsumer() async throws {
        try await TestSystem.with(["pricing"], hasBrokerUsers: false) { system in
            let shop = try Shop(system)
            var holder = try RawChannel(system.amqpURL)
            try holder.consume(QueueName.intakeRequests)
            try shop.request("b")
            try holder.holdNext()
            let cancellation = try shop.command("cancel", "b")
            try system.start("booking-intake")
            try await shop.wait("the cancellation is stored") {
                try holder.hold()
                return try await system.storedCommands() > 0 || !shop.answers.isEmpty
            }
            try await outlastGracePeriod(shop, system)
            holder.close()
            try await expectCancelled([cancellation], shop, system)
        }
    }

    @Test("commands for an id that never arrives get not_found, and block no other commands", arguments: [1, 2])
    func unknown(replicas: Int) async throws {
        let services = Array(repeating: "booking-intake", count: replicas) + ["pricing", "dead-letter"]
        try await TestSystem.with(services) { system in
            let shop = try Shop(system)
            let refused = [
                try shop.command("change", "nobody", ["passenger_name": "A"]),
                try shop.command("comment", "nobody", ["text": "Muy amables"]),
                try shop.command("cancel", "nobody"),
                try shop.send("booking.cancel", #"{"request_id": "nobody"}"#),
                try shop.send("booking.group_cancel", #"{"group_id": "none"}"#),
                try shop.send("booking.group_cancel.\(Shop.name)", #"{"group_id": "none"}"#),
            ]
            try shop.command("cancel", "unanswered", [:], .bare)
            try shop.request("b")
            try await shop.expectDone(shop.rename("b", to: ["A"]))
            #expect(try await shop.answers(to: refused).map(\.code) == refused.map { _ in .notFound })
            try await shop.wait("a dead letter") { try await !system.deadLetters().isEmpty }
            let letters = try await system.deadLetters()
            #expect(letters.map { $0["reason"] as? String } == ["not_found"])
            #expect(letters.first?["queue"] as? String == QueueName.intakeAftersales)
            #expect(letters.first?["body"] as? String == #"{"request_id": "unanswered"}"#)
            try await shop.wait("nothing stays stored") { try await system.storedCommands() == 0 }
        }
    }

    @Test("another publisher's commands neither affect a booking nor delay its owner's commands")
    func otherPublisher() async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            let shop = try Shop(system)
            // These commands arrive before their bookings.
            var foreign = [try shop.command("cancel", "kept", as: "shop-8")]
            foreign.append(try shop.command("change", "ended", ["passenger_name": "X"], as: "shop-8"))
            try await shop.wait("both are stored") { try await system.storedCommands() == 2 || !shop.answers.isEmpty }
            for id in ["kept", "ended"] { try shop.request(id) }
            let changes = try shop.rename("kept", to: ["A", "B"])
            foreign.append(try shop.command("cancel", "kept", as: "shop-8"))
            // No earlier command of the same publisher is waiting, so this cancellation gets its reply while pricing is
            // down.
            try await shop.expectDone([shop.command("cancel", "ended")])
            try system.start("pricing")
            #expect(try await shop.answers(to: foreign).map(\.code) == [.notFound, .notFound, .notFound])
            try await shop.expectDone(changes)
            try await shop.expectNames(of: "kept", ["A", "B"])
            try await shop.wait("one is cancelled") { try await system.bookings("status = 'cancelled'") > 0 }
            #expect(try await system.bookings("request_id = 'kept' AND status = 'confirmed'") == 1)
            #expect(try await system.bookings("passenger_name = 'X'") == 0)
        }
    }

    /// Starts a second replica after the first one has become the consumer of commands.
    func startStandby(_ shop: Shop, _ system: TestSystem) async throws -> ServiceProcess {
        try await shop.wait("the first replica consumes") {
            try [QueueName.intakeAftersales, QueueName.intakeRequests].allSatisfy {
                try shop.counts(of: $0)?.consumers == 1
            }
        }
        let second = try system.start("booking-intake")
        try await shop.wait("the second one consumes requests") {
            try shop.counts(of: QueueName.intakeRequests)?.consumers == 2
        }
        return second
    }
}
