import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloMailServer
import CarameloSupport
import Testing

extension MailTests {
    @Test("about the airline's changes overtake a backlog of confirmations, and welcome mails wait for it")
    func urgency() async throws {
        let server = try MailServer(#"{"allowed": 0}"#)
        defer { server.stop() }
        let settings = environment(server).merging(["MAIL_CONNECTIONS": "1", "NOTIFY_LOCALE": "en"]) { $1 }
        try await TestSystem.with(["booking-intake", "pricing"], hasBrokerUsers: true, environment: settings) {
            system in
            let backlog = 40
            for number in 0..<backlog {
                var request = SampleRequest()
                request.email = "other\(number)@example.com"
                _ = try await system.book(request)
            }
            let schedule = "flight schedule --destination Cali --seats"
            try await system.command("\(schedule) 1 SPARE --departs 2100-01-01T14:00:00Z")
            for flight in ["AV1", "AV2"] {
                try await system.command("\(schedule) 2 \(flight) --departs 2100-01-01T14:00:00Z")
            }
            for (name, flight) in [("moved", "AV1"), ("stranded", "AV1"), ("delayed", "AV2")] {
                try await system.command(
                    "request --name \(name) --age 30 --email \(name)@example.com --destination Cali --flight \(flight)")
            }
            let notifier = try system.start("notifier")
            try await eventually("the backlog occupies the connection") { try server.report().inProgress == 1 }
            try await system.command("flight cancel AV1 --move-to SPARE --yes")
            try await system.command("\(schedule) 2 AV2 --departs 2100-01-01T18:00:00Z")

            // The server accepts one mail at a time, until every booking is confirmed.
            var mails: [ReceivedMail] = []
            while mails.count(where: { $0.subject.hasSuffix("confirmed") }) < backlog + 2 {
                try server.allow(mails.count + 1)
                try await eventually("the next mail") { try server.report().mails.count > mails.count }
                mails = try server.report().mails
            }
            let early = mails.prefix(backlog / 2).map { "\($0.to) \($0.subject.split(separator: ": ").last ?? "")" }
            #expect(early.contains("moved@example.com moved to another flight"))
            #expect(early.contains("stranded@example.com flight cancelled"))
            #expect(early.contains("delayed@example.com new flight time"))
            // A few welcome mails may be sent before notifier detects the backlog.
            #expect(mails.count { $0.subject.hasPrefix("Welcome") } < backlog / 2)

            try server.allow(1_000)
            try await eventually("the welcome mails, except for the cancelled booking") {
                try server.report().mails.count { $0.subject.hasPrefix("Welcome") } == backlog + 2
            }
            #expect(mails.count { $0.to.hasPrefix("stranded") && $0.calendar != nil } == 1)
            #expect(
                mails.last { $0.to.hasPrefix("moved") && $0.calendar != nil }?.parts[0].text.contains("Flight: SPARE")
                    == true)
            #expect(!notifier.logged.contains("message failed"))
        }
    }

    @Test("that expire in the welcome queue move to a queue that notifier 0.4 consumes")
    func welcomesAfterRollback() async throws {
        try await TestSystem.with([], hasBrokerUsers: true) { system in
            // A short per-message expiration simulates the queue's TTL of one hour.
            try await system.broker(
                "POST", "exchanges/\(system.name)/amq.default/publish",
                """
                {"properties": {"delivery_mode": 2, "expiration": "100"}, "routing_key": "notifier.welcomes", \
                "payload": "welcome", "payload_encoding": "string"}
                """)
            var raw = try RawChannel(system.amqpURL)
            try raw.consume("notifier.settled")
            #expect(try raw.take(1).map(\.message.body) == [Array("welcome".utf8)])
        }
    }
}
