import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Service startup and shutdown", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct LifecycleTests {
    @Test("a service waits until its vhost and database exist")
    func startBeforeEverything() async throws {
        let system = try await TestSystem(isCreated: false)
        try await attempt {
            for service in TestSystem.services { try system.start(service) }
            let intake = try #require(system.replicas(of: "booking-intake").first)
            try await eventually("booking-intake waits") { intake.logged.contains("not started yet") }
            #expect(try await intake.get("livez").status == 200)
            #expect(try await intake.get("readyz").status == 503)
            try await system.create()
            try await system.ready()
            #expect(try await system.book().status == .confirmed)
        } finally: {
            await system.stop()
        }
    }

    @Test("booking-intake starts when the operator has declared the health queue that was missing")
    func startBeforeSetup() async throws {
        try await TestSystem.with(["pricing"]) { system in
            // pricing has declared the topology, and must not restore the queue.
            let pricing = try #require(system.replicas(of: "pricing").first)
            pricing.signal(SIGTERM)
            await pricing.end()
            let queue = "queues/\(system.name)/booking-intake.health"
            try await system.broker("DELETE", queue)
            let intake = try system.start("booking-intake", environment: ["AMQP_TOPOLOGY": "check"])
            try await eventually("booking-intake waits") { intake.logged.contains("has not reported its database") }
            try await system.broker("PUT", queue, #"{"durable": true}"#)
            try await eventually("booking-intake is ready") { try await intake.get("readyz").status == 200 }
        }
    }

    @Test("after SIGTERM a service finishes its current work, requeues the rest, and exits with status 0")
    func drain() async throws {
        try await TestSystem.with { system in
            var raw = try RawChannel(system.amqpURL)
            for _ in 0..<1500 { try raw.publish(SampleRequest().body, key: "booking.request") }
            try await eventually("some bookings are stored") { try await system.bookings() > 50 }
            for service in TestSystem.services {
                let process = try #require(system.replicas(of: service).first)
                process.signal(SIGTERM)
                #expect(await process.end() == 0)
                try system.start(service)
            }
            try await eventually("all bookings are counted") {
                try await system.report().bookingsConfirmed == 1500
            }
        }
    }

    @Test("an unfinished HTTP request doesn't delay a shutdown")
    func unfinishedRequest() async throws {
        try await TestSystem.with(["dead-letter"]) { system in
            let process = try #require(system.replicas(of: "dead-letter").first)
            let script = """
                exec 3<>/dev/tcp/127.0.0.1/\(process.port)
                printf 'POST /login HTTP/1.1\\r\\nHost: h\\r\\nContent-Length: 10\\r\\n\\r\\n' >&3
                cat <&3
                """
            async let request = run("/usr/bin/timeout", ["\(hangSeconds)", "bash", "-c", script])
            try await Task.sleep(for: .seconds(1))
            process.signal(SIGTERM)
            #expect(await process.end() == 0)
            #expect(try await request.status == 0)
        }
    }

    @Test("the operations port shows health and metrics")
    func operations() async throws {
        try await TestSystem.with { system in
            let request = SampleRequest()
            _ = try await system.client.request(request.body, requestID: request.id, timeout: .hang)
            for service in TestSystem.services {
                let process = try #require(system.replicas(of: service).first)
                #expect(try await process.get("livez").status == 200)
                #expect(try await process.get("readyz").body.contains("ready"))
                #expect(try await process.get("nothing").status == 404)
            }
            let intake = try #require(system.replicas(of: "booking-intake").first)
            try await eventually("the request is counted") {
                let metrics = try await intake.get("metrics").body
                return metrics.contains(
                    #"messaging_client_consumed_messages_total{messaging_destination_name="booking-intake.requests"} 1"#
                )
                    && metrics.contains("messaging_process_duration_seconds_bucket")
                    && metrics.contains("caramelo_booking_duration_seconds_count 1")
            }
            let notifier = try #require(system.replicas(of: "notifier").first)
            try await eventually("the notifier logs the outcome") { notifier.logged.contains(request.id) }
        }
    }

    @Test("a message that keeps failing is retried with growing delays, and has its errors in its headers")
    func retries() async throws {
        try await TestSystem.with(["booking-intake"], hasBrokerUsers: true) { system in
            let accepted = BookingAccepted(
                requestID: "ghost", bookingNumber: 9_999, occurredAt: .now, destination: "Cali", hasPet: false,
                hasPromotion: false, baseFare: 1, tax: 1, petTax: 0)
            var raw = try RawChannel(system.amqpURL)
            try raw.listen("watch", to: "retry.3s")
            let body = JSON.encode(BookingPriced(accepted, price: accepted.price))
            try raw.publish(body, to: "event_bundles", key: "bundled.booking.priced", headers: ["mine": .text("kept")])
            let message = try #require(try raw.take(1).first?.message)
            #expect(message.body == body)
            #expect(message.headers["mine"] == .text("kept"))
            #expect(message.headers["caramelo-attempts"] == .int(3))
            #expect(message.headers["caramelo-routing-key"] == .text("booking.priced"))
            #expect(message.headers["caramelo-first-error"]?.text?.contains("9999") == true)
        }
    }
}
