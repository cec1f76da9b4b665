import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Least-privilege broker users", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct BrokerUserTests {
    /// Forges a price of 1 for a pending booking.
    private func forgedPrice(of request: SampleRequest, _ system: TestSystem) async throws -> [UInt8] {
        let number = try await system.stored("SELECT number::int FROM bookings WHERE request_id = '\(request.id)'")
        let accepted = BookingAccepted(
            requestID: request.id, bookingNumber: number, occurredAt: .now, destination: request.destination,
            hasPet: false, hasPromotion: false, baseFare: 1, tax: 0, petTax: 0)
        return JSON.encode(BookingPriced(accepted, price: accepted.price))
    }

    private func pending(_ system: TestSystem) async throws -> SampleRequest {
        let request = SampleRequest()
        try await system.client.publish([ClientMessage("booking.request", request.body)], timeout: .hang)
        try await eventually("the booking is stored") { try await system.bookings() == 1 }
        return request
    }

    @Test("a forbidden query fails at once, and the error names the missing permission")
    func forbiddenQuery() async throws {
        try await TestSystem.with(["booking-intake"], hasBrokerUsers: true) { system in
            let client = BookingClient(addresses: try AMQPAddress.list(system.amqpURL(of: "upstream")), name: "shop")
            await #expect {
                _ = try await client.ask("query.comments", Array("{}".utf8), timeout: .hang)
            } throws: {
                guard case .refused(let reason) = $0 as? ClientError else { return false }
                return reason.contains("query.comments") && "\($0)".contains("needs the login of an operator")
            }
            await client.close()
        }
    }

    @Test("a file is imported by a user that can't receive outcomes")
    func imports() async throws {
        try await TestSystem.with(["booking-intake", "pricing"], hasBrokerUsers: true) { system in
            let file = URL(filePath: "\(TestEnvironment.folder)/\(system.name).csv")
            try Data("passenger_name,passenger_age,email,destination\nAna,30,ana@example.com,Cali\n".utf8).write(
                to: file)
            let done = try await run(
                TestEnvironment.binaries + "/bookings", ["import", file.path, "--json", "--timeout", "\(hangSeconds)"],
                environment: ["AMQP_URL": system.amqpURL(of: "upstream")])
            #expect(done.status == 0 && done.output.contains("confirmed"), "\(done.errors)")
            #expect(done.errors.contains("can't receive outcomes"))
        }
    }

    @Test("a client that is closed while it waits for the broker stops waiting")
    func closeWhileConnecting() async throws {
        let client = BookingClient(addresses: try AMQPAddress.list("amqp://127.0.0.1:1/"), name: "shop")
        let connecting = Task { try await client.connect(timeout: .hang) }
        try await Task.sleep(for: .milliseconds(100))
        await client.close()
        await #expect(throws: ClientError.self) { try await connecting.value }
    }

    @Test(
        "a message that bypasses the permissions with the header CC or BCC becomes a dead letter",
        arguments: ["CC", "BCC"])
    func copyHeaders(header: String) async throws {
        try await TestSystem.with(["booking-intake", "dead-letter"], hasBrokerUsers: true) { system in
            let request = try await pending(system)
            let price = try await forgedPrice(of: request, system)
            // RabbitMQ 4 checks these headers too, and closes the channel.
            var upstream = try RawChannel(system.amqpURL(of: "upstream"))
            try upstream.publish(
                price, key: "query.advice", headers: [header: .array([.text("booking.priced")])])
            // This message would be treated as a request if the services relied on the binding alone.
            var other = try RawChannel(system.amqpURL(of: "upstream"))
            try other.publish(
                SampleRequest().body, key: "query.advice", headers: [header: .array([.text("booking.request")])])
            // The price reaches no queue, because prices use an exchange that upstream systems can't publish to.
            try await eventually("there is a dead letter") { try await system.deadLetters().count == 1 }
            let letter = try await system.deadLetters()[0]
            #expect(letter["queue"] as? String == "booking-intake.requests")
            #expect(letter["reason"] as? String == "wrong_routing_key")
            #expect((letter["detail"] as? String)?.contains("'query.advice'") == true)
            #expect(try await system.bookings("status = 'pending'") == 1)
            // A message that returns to its queue with the wrong original routing key is refused again, and other
            // messages are still handled.
            var operators = try RawChannel(system.amqpURL)
            try operators.publish(
                price, to: "", key: "booking-intake.priced",
                headers: ["caramelo-exchange": .text("bookings"), "caramelo-routing-key": .text("query.advice")])
            try operators.publish(SampleRequest().body, key: "booking.request")
            try await eventually("there is another dead letter") { try await system.deadLetters().count == 2 }
            try await eventually("the request is stored") { try await system.bookings() == 2 }
        }
    }

    @Test("a message that was redelivered too often is processed in quarantine")
    func quarantine() async throws {
        try await TestSystem.with(["booking-intake"], hasBrokerUsers: true) { system in
            _ = try await pending(system)
            try await eventually("the booking waits for its price") {
                let queue = try await system.broker("GET", "queues/\(system.name)/pricing.accepted")
                return (queue as? [String: Any])?["messages"] as? Int == 1
            }
            for _ in 1...3 {
                var consumer = try RawChannel(system.amqpURL)
                try consumer.consume("pricing.accepted")
                try consumer.holdNext()
                consumer.close()
            }
            let pricing = try system.start("pricing")
            try await eventually("the booking is confirmed") { try await system.bookings("status = 'confirmed'") == 1 }
            #expect(pricing.logged.contains("quarantining messages that were requeued at least 3 times"))
            #expect(pricing.logged.contains("connection=quarantine-publish"))
        }
    }

    /// The exchanges to which the services could publish in the first release's definitions.
    private static let firstPermissions = [
        "booking-intake": "booking_notifications|bookings|customer_events|event_bundles",
        "pricing": "bookings|event_bundles",
        "candy-accounting": "bookings|event_bundles", "stats": "bookings", "notifier": "nothing",
        "dead-letter": "bookings",
    ]

    @Test("services work with the permissions of the first release, and log the queues that they can't check")
    func firstPermissions() async throws {
        try await TestSystem.with([], hasBrokerUsers: true) { system in
            let listed = try await system.broker("GET", "vhosts/\(system.name)/permissions") as? [[String: Any]]
            for permission in listed ?? [] {
                let user = permission["user"] as? String ?? ""
                guard let exchanges = Self.firstPermissions[user.replacing("-\(system.name)", with: "")] else {
                    continue
                }
                let write = "^(amq\\.default|dead-letters|retry\\..*|\(exchanges))$"
                let body = try JSONSerialization.data(withJSONObject: [
                    "configure": permission["configure"] ?? "", "read": permission["read"] ?? "", "write": write,
                ])
                try await system.broker(
                    "PUT", "permissions/\(system.name)/\(user)", String(decoding: body, as: UTF8.self))
            }
            for service in TestSystem.services { try system.start(service) }
            try await system.ready()
            #expect(try await system.book().status == .confirmed)
            let version = try await system.brokerVersion()
            let isHidden = !version.lexicographicallyPrecedes([4, 2, 7]) && version != [4, 3, 0]
            let pricing = try #require(system.replicas(of: "pricing").first)
            #expect(pricing.logged.contains("may not check some queues") == isHidden)
            // To make a checkpoint, booking-intake must inspect the queues of stats.
            let intake = try #require(system.replicas(of: "booking-intake").first)
            try await eventually(isHidden ? "booking-intake warns" : "a checkpoint is made") {
                if isHidden { return intake.logged.contains("reconciliation is paused") }
                return try await system.stored("SELECT number FROM checkpoints") > 0
            }
            #expect(try await system.book().status == .confirmed)
            #expect(!intake.logged.contains("no connection"))
        }
    }

    @Test(
        "a service logs missing queues and waits for them if only the operator may declare them")
    func missingQueue() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "stats"], hasBrokerUsers: true) { system in
            let pricing = try #require(system.replicas(of: "pricing").first)
            try await system.broker("DELETE", "queues/\(system.name)/pricing.accepted")
            let missing = "the queue 'pricing.accepted' is missing, and AMQP_TOPOLOGY=check leaves it to the operator"
            try await eventually("pricing logs the missing queue") { pricing.logged.contains(missing) }
            let ready = try await pricing.get("readyz")
            #expect(ready.status == 503)
            #expect(ready.body.contains(missing))
            let late = try system.start("dead-letter")
            try await eventually("a new service logs it too") { late.logged.contains(missing) }
            let request = SampleRequest()
            async let outcome = system.client.request(request.body, requestID: request.id, timeout: .hang)
            try await eventually("the request is stored") { try await system.bookings() == 1 }
            try await system.declareTopology()
            #expect(String(decoding: try await outcome, as: UTF8.self).contains("confirmed"))
            try await system.ready()
        }
    }
}
