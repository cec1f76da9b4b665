import CarameloAMQP
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Monitoring of publishers", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct PublisherMonitoringTests {
    private func message(_ body: String, login: String?, replyTo: String? = nil) -> AMQPMessage {
        var message = AMQPMessage(body: Array(body.utf8))
        message.login = login
        message.replyTo = replyTo
        return message
    }

    @Test("the metrics count messages, refusals and rejections once, by verified login")
    func metrics() async throws {
        try await TestSystem.with(["booking-intake", "pricing"], hasBrokerUsers: false) { system in
            let (name, url) = try await system.addPublisher("shop")
            let passenger = "--name Ana --age 30 --email ana@example.com --destination"
            try await system.command("request --id own \(passenger) Cali", as: url)
            try await system.command("request --id lost \(passenger) Atlantis", as: url, status: 1)
            try await system.command("change own --name Eva", as: url)
            var raw = try RawChannel(url)
            // The inbox refuses this cancellation after it has stored it.
            let cancel = message(#"{"request_id": "lost"}"#, login: name, replyTo: "\(name).outcomes")
            try raw.publish(cancel, to: "bookings", key: "booking.cancel.\(name)")
            try raw.publish(message("no JSON", login: name), to: "bookings", key: "booking.group.\(name)")
            var claimed = message("no JSON", login: nil)
            claimed.appID = "claimed"
            var shared = try RawChannel(system.amqpURL)
            try shared.publish(claimed, to: "bookings", key: "booking.group")

            let expected = [
                #"messages_total{publisher="\#(name)",routing_key="booking.request"} 2"#,
                #"messages_total{publisher="\#(name)",routing_key="booking.change"} 1"#,
                #"messages_total{publisher="\#(name)",routing_key="booking.cancel"} 1"#,
                #"messages_total{publisher="\#(name)",routing_key="booking.group"} 1"#,
                #"messages_total{publisher="unknown",routing_key="booking.group"} 1"#,
                #"refusals_total{publisher="\#(name)",reason="not_confirmed"} 1"#,
                #"refusals_total{publisher="\#(name)",reason="not_json_object"} 1"#,
                #"refusals_total{publisher="unknown",reason="not_json_object"} 1"#,
                #"rejections_total{publisher="\#(name)",reason="unknown_destination"} 1"#,
            ]
            let intake = system.replicas(of: "booking-intake")[0]
            try await eventually("three refusals are counted") {
                try await intake.ask("/metrics").body.ranges(of: "caramelo_publisher_refusals_total{").count >= 3
            }
            let metrics = try await intake.ask("/metrics").body
            for line in expected { #expect(metrics.contains("\ncaramelo_publisher_\(line)\n"), "\(line)") }
            #expect(!metrics.contains("claimed") && !metrics.contains("booking.priced"))
        }
    }

    @Test("dead letters show the verified login, and never an unverified name")
    func deadLetters() async throws {
        try await TestSystem.with(
            ["booking-intake", "dead-letter"], hasBrokerUsers: false, environment: ServiceProcess.pageLogin
        ) { system in
            let (name, url) = try await system.addPublisher("shop")
            var raw = try RawChannel(url)
            try raw.publish(message("verified", login: name), to: "bookings", key: "booking.request.\(name)")
            var claimed = message("claimed", login: nil)
            claimed.appID = "shop-8"
            claimed.headers = ["user_id": .text("shop-8"), "caramelo-user-id": .text("shop-8")]
            var shared = try RawChannel(system.amqpURL)
            try shared.publish(claimed, to: "bookings", key: "booking.request")
            try await eventually("both are dead letters") { try await system.deadLetters().count == 2 }

            func output(_ arguments: String...) async throws -> String {
                try await run(TestEnvironment.binaries + "/dead-letter", arguments, environment: system.environment)
                    .output
            }
            let replica = system.replicas(of: "dead-letter")[0]
            for letter in try await system.deadLetters() {
                let id = try #require(letter["id"] as? String)
                let login = letter["body"] as? String == "verified" ? name : nil
                let shown = login ?? "unknown (the message has no user_id)"
                #expect(letter["login"] as? String == login)
                #expect(try await output("show", id).contains("\nlogin        \(shown)\n"))
                #expect(try await replica.page("/letters/\(id)").body.contains("<dt>Login</dt><dd>\(shown)</dd>"))
            }
            for list in [try await output("list"), try await replica.page("/letters").body] {
                #expect(list.contains(name.prefix(12)) && !list.contains("shop-8"), "\(list)")
            }
        }
    }
}
