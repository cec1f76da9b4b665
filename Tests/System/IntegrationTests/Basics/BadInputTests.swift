import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Bad input", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct BadInputTests {
    private static let unreadable: [(body: [UInt8], reason: String)] = [
        (Array("not json".utf8), "not_json_object"), (Array("[1]".utf8), "not_json_object"),
        ([0x7b, 0xff, 0x7d], "not_utf8"), (Array("{}".utf8), "no_request_id"),
        (Array(#"{"request_id": "a b"}"#.utf8), "no_request_id"),
        (Array((#"{"request_id": ""# + String(repeating: "x", count: 70_000) + #""}"#).utf8), "too_large"),
    ]

    @Test("becomes a dead letter at once, unchanged, and doesn't affect good messages")
    func unreadable() async throws {
        try await TestSystem.with(hasBrokerUsers: true) { system in
            var raw = try RawChannel(system.amqpURL)
            try raw.listen("outcomes", to: "booking_notifications")
            for (body, _) in Self.unreadable {
                try raw.publish(SampleRequest().body, key: "booking.request")
                try raw.publish(body, key: "booking.request")
                try raw.publish(SampleRequest().body, key: "booking.request")
            }
            let outcomes = try raw.take(12)
            #expect(outcomes.count == 12)
            try await eventually("the dead letters arrive") {
                try await system.deadLetters().count == Self.unreadable.count
            }
            let letters = try await system.deadLetters()
            for (body, reason) in Self.unreadable {
                let letter = try #require(
                    letters.first { letter in
                        if let text = letter["body"] as? String { return Array(text.utf8) == body }
                        return (letter["body_base64"] as? String) == Data(body).base64EncodedString()
                    })
                #expect(letter["reason"] as? String == reason)
                #expect(letter["queue"] as? String == "booking-intake.requests")
                #expect(letter["attempts"] as? Int == 1)
                #expect((letter["detail"] as? String)?.isEmpty == false)
                #expect((letter["id"] as? String)?.isEmpty == false)
                #expect((letter["at"] as? String).flatMap { Timestamp($0) } != nil)
            }
        }
    }

    @Test("requests that a messaging library has wrapped or compressed are unwrapped and booked")
    func wrappedRequests() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            var raw = try RawChannel(system.amqpURL)
            let requests = (0..<6).map { _ in SampleRequest() }
            let texts = requests.map { String(decoding: $0.body, as: UTF8.self) }
            let bytes = requests[4].body.map { "\($0)" }.joined(separator: ",")
            let bodies = [
                #"{"messageId": "1", "messageType": ["urn:message:Booking"], "message": \#(texts[0])}"#,
                #"{"specversion": "1.0", "id": "1", "source": "/shop", "type": "booking", "data": \#(texts[1])}"#,
                String(decoding: JSON.encode(texts[2]), as: UTF8.self),
                #"{"pattern": "booking.request", "data": \#(texts[3])}"#,
                #"{"type": "Buffer", "data": [\#(bytes)]}"#,
            ]
            for body in bodies { try raw.publish(Array(body.utf8), key: "booking.request") }
            let zip = try await run(
                "/bin/sh", ["-c", "printf %s \"$BODY\" | gzip | base64 -w 0"], environment: ["BODY": texts[5]])
            try raw.publish([UInt8](try #require(Data(base64Encoded: zip.output))), key: "booking.request")
            try await eventually("all are booked") {
                try await system.stored("SELECT count(*) FROM bookings WHERE status = 'confirmed'") == 6
            }
        }
    }

    @Test("binary properties are returned unchanged")
    func binaryProperties() async throws {
        try await TestSystem.with { system in
            var raw = try RawChannel(system.amqpURL)
            try raw.listen("answers")
            // These characters are sent as 0xFF. Repaired to valid UTF-8, the text would be too long for AMQP.
            let binary = String(repeating: "\u{10FFFF}", count: 86)
            var message = AMQPMessage(body: SampleRequest().body)
            message.correlationID = binary
            message.replyTo = "answers"
            try raw.publish(message, to: "bookings", key: "booking.request")
            var unreadable = AMQPMessage(body: Array("nonsense".utf8))
            unreadable.messageID = binary
            unreadable.type = binary
            unreadable.headers = [binary: .text(binary)]
            try raw.publish(unreadable, to: "bookings", key: "booking.request")
            #expect(try raw.take(1).map(\.message.correlationID) == [binary])
            try await eventually("the dead letters arrive") { try await system.deadLetters().count == 1 }
            try await eventually("the booking is counted") { try await system.report().bookingsConfirmed == 1 }
        }
    }

    @Test("the limit for ids and reply addresses counts the bytes that are sent")
    func propertySizes() async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            // The four bytes of U+10FFFF. The driver holds each as an escape, which has four bytes itself.
            let character = "\u{10FFF4}\u{10FF8F}\u{10FFBF}\u{10FFBF}"
            let longest = String(repeating: character, count: 63) + "abc"
            var raw = try RawChannel(system.amqpURL)
            let address = String(repeating: character, count: 20)
            try raw.listen(address)
            var query = AMQPMessage(body: Array("{}".utf8))
            (query.replyTo, query.correlationID) = (address, longest)
            let forwarded = ClientMessage(query, to: "bookings", routingKey: "query.destinations")
            try await system.client.publish([forwarded], timeout: .hang)
            #expect(try raw.take(1).map(\.message.correlationID) == [longest])

            let tooLong = ClientMessage("query.destinations", query.body, messageID: longest + "d")
            await #expect(throws: ClientError.unsendable("its message id is longer than 255 bytes")) {
                try await system.client.publish([tooLong], timeout: .hang)
            }
        }
    }

    @Test("an expired request becomes a dead letter with the shipped policies")
    func expiration() async throws {
        try await TestSystem.with(["dead-letter"], hasBrokerUsers: true) { system in
            try await system.broker(
                "POST", "exchanges/\(system.name)/bookings/publish",
                """
                {"properties": {"delivery_mode": 2, "expiration": "100"}, "routing_key": "booking.request", \
                "payload": "{}", "payload_encoding": "string"}
                """)
            try await eventually("the dead letters arrive") {
                try await system.deadLetters().first?["reason"] as? String == "expired"
            }
        }
    }

    @Test("an invalid command is answered, or becomes a dead letter if it has no reply_to")
    func commands() async throws {
        try await TestSystem.with(["booking-intake", "dead-letter"]) { system in
            let wrong = Array(#"{"destination": "", "base_fare": -1, "tax": 1, "pet_tax": 1}"#.utf8)
            let replyBody = try await system.client.ask("destination.set", wrong, timeout: .hang)
            let reply = try JSON.decode(CommandReply.self, from: replyBody)
            #expect(reply.code == .invalidRequest)
            #expect(reply.problems?.map(\.field) == ["destination", "base_fare"])
            var raw = try RawChannel(system.amqpURL)
            try raw.publish(wrong, key: "destination.set")
            try await eventually("the dead letters arrive") {
                try await system.deadLetters().first?["reason"] as? String == "invalid_request"
            }
            // These commands get a reply and also become dead letters.
            for (key, body, field) in [
                ("booking.request", #"{"request_id": "a b", "destination": "Cali"}"#, "request_id"),
                ("booking.request", "{}", "request_id"), ("booking.request", "no JSON", "body"),
                ("booking.cancel", #"{"request_id": ""}"#, "request_id"), ("flight.schedule", "[]", "body"),
            ] {
                let replyBody = try await system.client.ask(key, Array(body.utf8), timeout: .hang)
                let reply = try JSON.decode(CommandReply.self, from: replyBody)
                #expect(reply.code == .invalidRequest)
                #expect(reply.problems?.map(\.field) == [field], "\(body)")
            }
            try await eventually("the dead letters arrive") { try await system.deadLetters().count == 6 }
        }
    }

    @Test("a missing, malformed or internal reply address loses only that reply")
    func replyAddresses() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "stats", "notifier"]) { system in
            var raw = try RawChannel(system.amqpURL)
            try raw.listen("answers")
            let addresses = [
                "gone", "amq.rabbitmq.reply-to.g1h2nonsense", "pricing.accepted", "dead-letters", "answers",
                "amq.rabbitmq.reply-to.", String(repeating: "x", count: 255),
                String(repeating: "\u{10FFFF}", count: 255), "answers",
            ]
            for address in addresses {
                try raw.publish(
                    Array("{}".utf8), key: "query.destinations", replyTo: address, correlationID: "known")
            }
            #expect(try raw.take(2).map(\.message.correlationID) == ["known", "known"])
            let intake = try #require(system.replicas(of: "booking-intake").first)
            #expect(try await intake.get("metrics").body.contains("caramelo_dropped_replies_total"))
            #expect(try await intake.get("readyz").status == 200)
        }
    }

    @Test("secrets may contain special characters and a trailing newline, and are never logged")
    func secrets() async throws {
        try await TestSystem.with([], hasBrokerUsers: false) { system in
            let user = "\(system.name)_user"
            let password = "s3cret @:[]ñ%"
            try await system.broker("PUT", "users/\(user)", #"{"password": "\#(password)", "tags": ""}"#)
            try await system.broker(
                "PUT", "permissions/\(system.name)/\(user)", #"{"configure": ".*", "write": ".*", "read": ".*"}"#)
            let login = "\(user):\(password.dropLast())%25"
            let url = system.amqpURL.replacing("guest:guest", with: login) + "\n"
            let service = try system.start(
                "dead-letter",
                environment: ["AMQP_URL": url, "HTTP_ADMIN_TOKEN": "s3cret of these tests\n"])
            try await system.ready()
            let bearer = ["Authorization": "Bearer s3cret of these tests"]
            #expect(try await service.ask("/import", headers: bearer).status == 200)
            // The URL is passed on standard input, because an argument would appear in the process list.
            let client = "printf %s \"$URL\" | '\(TestEnvironment.binaries)/dead-letter' list --url -"
            let listed = try await run("/bin/bash", ["-c", client], environment: ["URL": url, "AMQP_URL": "unused"])
            #expect(listed.status == 0, "\(listed.errors)")
            #expect(!service.logged.contains("s3cret"))
            try await system.broker("DELETE", "users/\(user)")
        }
    }
}
