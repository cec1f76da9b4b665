import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// The store keeps every letter, regardless of the letter's content and of the broker's limits.
extension DeadLetterTests {
    private static let stream: AMQPTable = ["x-queue-type": .text("stream")]

    /// A connection that consumes a queue and acknowledges nothing.
    private func consuming(
        _ queue: String, _ system: TestSystem, _ arguments: AMQPTable = [:]
    ) throws -> AMQPConnection {
        let address = try #require(try AMQPAddress.list(system.amqpURL).first)
        var connection = try AMQPConnection(to: address, name: "tests", rpcSeconds: Int(hangSeconds))
        try connection.openChannel(1)
        try connection.consume(queue, prefetch: 1, channel: 1, arguments: arguments)
        return connection
    }

    @Test("a letter that claims to be an AMQP 1.0 message is stored and replayed like any other")
    func amqp10() async throws {
        try await TestSystem.with(["booking-intake", "dead-letter"]) { system in
            var channel = try RawChannel(system.amqpURL)
            var message = AMQPMessage(body: Array("{".utf8))
            message.type = "amqp-1.0"
            message.messageID = UUID().uuidString
            message.headers = ["x-amqp-1.0-properties": .text("?"), "x-amqp-1.0-app-properties": .bytes([1, 2])]
            try channel.publish(message, to: "bookings", key: "booking.request")
            try await eventually("the letter") { try await count(system, "not_json_object") == 1 }
            try system.crash("dead-letter")
            try await system.ready()
            let letter = try #require(try await letters(system).first)
            #expect(letter["body"] as? String == "{")
            let replay = try await command(system, "replay", "\(letter["id"] ?? "")", status: 1)
            #expect(replay.contains("1 sent, 0 took effect, 1 failed again"))
            let exported = try await command(system, "export")
            #expect(exported.contains(#""type":"amqp-1.0""#) && exported.contains(#"{"bytes":"AQI="}"#), "\(exported)")
        }
    }

    @Test("a large letter is stored, but is not replayed to a service that would refuse it")
    func large() async throws {
        try await TestSystem.with(["dead-letter", "dead-letter"]) { system in
            var channel = try RawChannel(system.amqpURL)
            var message = AMQPMessage(body: [UInt8](repeating: 0x20, count: 12 << 20))
            message.messageID = "large"
            message.headers = [
                "caramelo-queue": .text("booking-intake.requests"), "caramelo-reason": .text("too_large"),
            ]
            try channel.publish(message, to: "dead-letters", key: "booking-intake.requests")
            try await system.client.publish(
                (0..<50).map { makeLetter([UInt8($0)], reason: "not_json_object") }, timeout: .hang)
            try await eventually("51 letters") { try await count(system) == 51 }
            try system.crash("dead-letter")
            try await system.ready()
            var query = LetterQuestion()
            query.selection.reason = "too_large"
            let reply = try await system.client.ask(
                "dead-letter.list", query, as: LetterPage.self, timeout: .hang)
            guard case .answered(let page) = reply, let letter = page.letters.first else {
                throw TestFailure("\(reply)")
            }
            #expect(letter.size == 12 << 20)
            let plan = try await command(system, "replay", "--reason", "too_large", "--dry-run")
            #expect(plan.contains("1 of booking-intake.requests can't be sent: larger than 1 MiB"))
            let refused = try await command(system, "replay", letter.id, status: 1)
            #expect(refused.contains("edit can shorten them"))
            #expect(try await count(system) == 51)
        }
    }

    @Test(
        "a message above the broker's new size limit delays no other message, and is stored in parts")
    func tooLargeForTheBroker() async throws {
        try await PrivateServers.with("smaller", only: "rabbitmq") { privateServers in
            try await TestSystem.with([], servers: privateServers.servers) { system in
                // dead-letter declares the queues.
                try system.start("dead-letter")
                try await system.ready()
                var channel = try RawChannel(system.amqpURL)
                try channel.publish([UInt8](repeating: 0x20, count: 3 << 20) + [0x7b], key: "booking.request")
                try await eventually("it waits") {
                    let queue = "queues/\(system.name)/booking-intake.requests"
                    return (try await system.broker("GET", queue) as? [String: Any])?["messages"] as? Int == 1
                }
                // Lowers the size limit, as a broker upgrade does. The second call is for RabbitMQ 4.
                try await TestEnvironment.evaluate(
                    "application:set_env(rabbit, max_message_size, 2000000), persistent_term:put(max_message_size, 2000000).",
                    in: privateServers.folder)
                try system.start("booking-intake")
                try await eventually("four letters") { try await count(system, "too_large") == 4 }
                try await system.client.publish(
                    [ClientMessage("booking.request", SampleRequest().body)], timeout: .hang)
                try await eventually("the booking") { try await system.stored("SELECT count(*) FROM bookings") == 1 }
                #expect(try await count(system, "too_large") == 4)
            }
        }
    }

    @Test("a letter that was requeued many times is stored once, before the broker drops it")
    func returnedOften() async throws {
        try await TestSystem.with([]) { system in
            try system.start("dead-letter")
            try await system.ready()
            await system.endServices()
            var publisher = try RawChannel(system.amqpURL)
            var message = AMQPMessage(body: [1])
            message.messageID = "often"
            message.headers["theirs"] = .int(7)
            try publisher.publish(message, to: "dead-letters", key: "elsewhere")
            for _ in 0..<15 {
                var connection = try consuming("dead-letters", system)
                guard case .delivery = try connection.next(before: .now + .hang) else {
                    throw TestFailure("the letter does not come")
                }
                connection.close()
            }
            let process = try system.start("dead-letter")
            try await process.isReady()
            try await eventually("the letter") { try await count(system) == 1 }
            #expect(process.logged.contains("republishing messages"))
            let letter = try #require(try await letters(system).first)
            #expect(letter["queue"] as? String == "elsewhere")
            #expect(try await command(system, "show", "\(letter["id"] ?? "")").contains("theirs"))
            // The republished message does not loop forever.
            try await eventually("an empty queue") {
                let queue = try await system.broker("GET", "queues/\(system.name)/dead-letters") as? [String: Any]
                return queue?["messages"] as? Int == 0
            }
        }
    }

    @Test("a store in an earlier format is migrated, including its edits and discards")
    func earlierFormat() async throws {
        try await TestSystem.with([]) { system in
            var channel = try RawChannel(system.amqpURL)
            let store = "dead-letter.store.12345678"
            for stream in ["dead-letter.store", store] {
                _ = try channel.waiting(in: stream, arguments: Self.stream)
            }
            for kind in ["begun", "complete"] {
                var entry = AMQPMessage(
                    body: Array(
                        #"{"queue":"\#(store)","after":"","base":0,"since":"2026-11-21T10:00:00.000Z"}"#.utf8))
                entry.type = kind
                try channel.publish(entry, to: "", key: "dead-letter.store")
            }
            func publish(_ kind: String, _ body: [UInt8], _ headers: AMQPTable) throws {
                var entry = AMQPMessage(body: body)
                entry.messageID = "m"
                entry.headers = headers
                entry.headers["caramelo-record"] = .text(kind)
                entry.headers["caramelo-record-id"] = .text(UUID().uuidString)
                try channel.publish(entry, to: "", key: store)
            }
            for number in 1...3 {
                try publish(
                    "letter", [UInt8(0x30 + number)],
                    [
                        "caramelo-letter-id": .text("000000000000000\(number)"), "caramelo-queue": .text("q"),
                        "caramelo-reason": .text("was_away"), "caramelo-failed-at": .text("2026-11-21T10:00:00.000Z"),
                        "caramelo-headers": .text(#"{"list":{"array":[1,{"void":true}]}}"#),
                    ])
            }
            let signed: AMQPTable = ["by": .text("Ana"), "at": .text(Timestamp.now.description), "why": .text("old")]
            try publish("discard", [0, 0, 0, 0, 0, 0, 0, 2], signed)
            try publish("edit", [0x39], signed.merging(["caramelo-letter-id": .text("0000000000000003")]) { $1 })
            try system.start("dead-letter")
            try system.start("dead-letter")
            try await eventually("another stream") {
                let storeStreams = try await storeStreams(system)
                return storeStreams.count == 1 && storeStreams != [store]
            }
            try await system.ready()
            #expect(try await letters(system).compactMap { $0["body"] as? String }.sorted() == ["1", "9"])
            let discarded = try await command(system, "show", "0000000000000002")
            #expect(discarded.contains("discarded by Ana") && discarded.contains("[1, nothing]"), "\(discarded)")
            _ = try await command(system, "undo", "--letter", "0000000000000003")
            _ = try await command(system, "undo", "--letter", "0000000000000002")
            #expect(try await letters(system).compactMap { $0["body"] as? String }.sorted() == ["1", "2", "3"])
        }
    }

    @Test("an idle dead-letter service holds no delivery that would trigger the broker's consumer timeout")
    func quiet() async throws {
        try await PrivateServers.with("quiet", only: "rabbitmq") { privateServers in
            try await TestSystem.with([], servers: privateServers.servers) { system in
                try await TestEnvironment.evaluate(
                    "application:set_env(rabbit, consumer_timeout, 3000), application:set_env(rabbit, channel_tick_interval, 500).",
                    in: privateServers.folder)
                let process = try system.start("dead-letter")
                try await system.ready()
                try await system.client.publish(makeLetter([1], reason: "was_away"), timeout: .hang)
                try await eventually("the letter") { try await count(system) == 1 }
                // Up to RabbitMQ 4.2, the broker closes a channel that holds an unacknowledged stream delivery. This
                // consumer waits until that timeout has taken effect, or for 15 s.
                var channel = try RawChannel(system.amqpURL)
                var entry = AMQPMessage(body: [1])
                entry.messageID = "held"
                _ = try channel.waiting(in: "held", arguments: Self.stream)
                try channel.publish(entry, to: "", key: "held")
                var connection = try consuming("held", system, ["x-stream-offset": .text("first")])
                let end = ContinuousClock.now + .seconds(15)
                do { while try connection.next(before: end) != nil {} } catch {}
                #expect(!process.logged.contains("no connection"), "\(process.lastLines)")
                #expect(try await count(system) == 1)
            }
        }
    }
}

extension ServiceProcess {
    fileprivate func isReady() async throws {
        try await eventually("\(name) ready: \(lastLines)") { try await get("readyz").status == 200 }
    }
}
