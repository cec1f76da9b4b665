import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloMailServer
import CarameloSupport
import Foundation
import Testing

@Suite(
    "Erasure from all stores", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"),
    .enabled(if: MailServer.isInstalled, "\(MailServer.hint)"))
struct FullErasureTests {
    private let address = "ana+viajes@example.com"
    /// Fragments of Ana's name, addresses and comment. The booking `luis` initially has her address by mistake.
    private let personalData = ["Quiroga", "ana+viajes@", "tpyo@", "maleta"]
    private let others = ["julia+ana+viajes@example.net", "luis@example.com", "namesake@example.com"]

    private struct Action: Decodable { let letters: Int }

    @Test("removes all of a person's data, and keeps the data of other people")
    func everywhere() async throws {
        let refusing = try MailServer(#"{"refuses": "451 4.2.0 try again later"}"#)
        defer { refusing.stop() }
        let accepting = try MailServer()
        defer { accepting.stop() }
        let settings = ["SMTP_URL": "smtp://127.0.0.1:\(refusing.port)", "MAIL_FROM": "bookings@example.com"]
        try await TestSystem.with(environment: settings, isLong: true) { system in
            try await createBookings(system)
            let letters = try await createDeadLetters(system)
            try await eventually("mails wait") { system.replicas(of: "notifier")[0].logged.contains("451") }
            system.replicas(of: "pricing")[0].signal(SIGTERM)
            await system.replicas(of: "pricing")[0].end()
            try await createPending(system)
            for fragment in personalData { #expect(try await system.tables(with: fragment) > 0, "\(fragment)") }

            let preview = try await system.command("forget \(address) --preview")
            #expect(
                preview.contains("2 bookings would be") && preview.contains(/Ana Quiroga +F1 .* flying/), "\(preview)")
            let before = try await streams(system)
            let reply = try await system.ask("customer.forget", #"{"email": "\#(address.uppercased())"}"#)
            #expect(reply.bookings == 2 && reply.upcoming == ["flying"])
            #expect(reply.pending?.sorted() == ["pending", "waiting"])
            #expect(reply.letters == [] && reply.purged == letters.count)
            #expect(try await system.deadLetters().map { $0["message_id"] as? String } == ["other"])
            try await eventually("the stream with their bytes is deleted") {
                try await !streams(system).isSuperset(of: before)
            }

            try system.start("pricing")
            try await eventually("what waited is done") {
                try await system.bookings("email = '\(address)' AND status = 'confirmed'") == 2
            }
            #expect(try await system.command("forget \(address)", status: 1).contains("add --force"))
            let again = try await system.command("forget \(address) --force")
            #expect(again.contains("2 bookings were erased"), "\(again)")
            try await expectMails(at: accepting, system)
            try await expectNoTrace(system)
        }
    }

    private func request(_ id: String, _ email: String, name: String = "Ana Quiroga") -> SampleRequest {
        var request = SampleRequest()
        request.id = id
        request.email = email
        request.name = name
        if id == "flying" || id == "pending" {
            request.more = #", "flight_id": "F1""#
        } else {
            request.destination = "Cartagena"
        }
        return request
    }

    private func change(_ id: String, _ fields: String, _ system: TestSystem) async throws {
        #expect(try await system.ask("booking.change", #"{"request_id": "\#(id)", \#(fields)}"#).ok)
    }

    private func createBookings(_ system: TestSystem) async throws {
        let flight =
            #"{"flight_id": "F1", "destination": "San Andrés", "departs_at": "2100-01-01T00:00:00Z", "seats": 9}"#
        #expect(try await system.ask("flight.schedule", flight).ok)
        var rejected = request("rejected", address)
        rejected.age = 200
        let requests = [
            request("flying", address.capitalized), request("mistyped", "tpyo@example.com", name: "Ana Quirogaa"),
            rejected, request("luis", address, name: "Luis"), request("julia", others[0], name: "Julia"),
        ]
        for request in requests { _ = try await system.book(request) }
        _ = try await system.book(request("namesake", others[2], name: "Ana Quiroga"))
        try await change("mistyped", #""email": "\#(address)", "passenger_name": "Ana Quiroga""#, system)
        try await change("luis", #""email": "\#(others[1])""#, system)
        #expect(try await system.ask("booking.comment", #"{"request_id": "flying", "text": "Mi maleta."}"#).ok)
    }

    /// Creates a pending booking for Ana, and a second pending booking with a waiting change to her address.
    private func createPending(_ system: TestSystem) async throws {
        let change = #"{"request_id": "waiting", "email": "\#(address)"}"#
        let messages = [
            ClientMessage("booking.request", request("pending", address).body),
            ClientMessage("booking.request", request("waiting", "tpyo@example.org").body),
            ClientMessage("booking.change", Array(change.utf8)),
        ]
        try await system.client.publish(messages, timeout: .hang)
        try await eventually("they wait") {
            try await system.stored("SELECT count(*) FROM inbox WHERE state = 'outcome'") == 1
                ? try await system.bookings("status = 'pending'") == 2 : false
        }
    }

    /// - Returns: the ids of the dead letters that contain Ana's address or refer to one of her bookings.
    private func createDeadLetters(_ system: TestSystem) async throws -> [String] {
        let text = #"{"email": "\#(address)"}"#
        let gzip = try await run("/bin/sh", ["-c", #"printf %s "$0" | gzip | base64 -w0"#, text]).output
        let texts = [
            "plain": text, "case": text.uppercased(), "escape": text.replacing("+", with: #"\u002B"#), "base64": gzip,
            "edited": text, "discarded": text, "header": "{}", "error": "{}",
            "comment": #"{"request_id": "mistyped", "text": "Mi maleta."}"#,
            "other": text.replacing("ana+", with: "juliana+"),
        ]
        var bodies = texts.mapValues { Array($0.utf8) }
        bodies["gzip"] = Base64.decode(gzip)
        bodies["utf16"] = text.utf8.flatMap { [$0, 0] }
        var channel = try RawChannel(system.amqpURL)
        for (name, body) in bodies {
            var message = AMQPMessage(body: body)
            message.messageID = name
            if name == "header" { message.headers["customer"] = .text(address) }
            if name == "error" { message.headers["caramelo-detail"] = .text("550 5.1.1 <\(address)>: no such user") }
            try channel.publish(message, to: "dead-letters", key: "booking-intake.requests")
        }
        channel.close()
        var ids: [String: String] = [:]
        try await eventually("the letters are stored") {
            for letter in try await system.deadLetters() {
                ids[letter["message_id"] as? String ?? ""] = letter["id"] as? String
            }
            return ids.count == bodies.count
        }
        let author = #""by": "Eva", "why": "a test""#
        let edit = #"{"id": "\#(ids["edited"] ?? "")", "body": "{}", "anyway": true, \#(author)}"#
        #expect(try await system.ask("dead-letter.edit", edit, as: Action.self).letters == 1)
        let discard = #"{"ids": ["\#(ids["discarded"] ?? "")"], \#(author)}"#
        #expect(try await system.ask("dead-letter.discard", discard, as: Action.self).letters == 1)
        return ids.filter { $0.key != "other" }.map(\.value)
    }

    private func streams(_ system: TestSystem) async throws -> Set<String> {
        let queues = try await system.broker("GET", "queues/\(system.name)") as? [[String: Any]] ?? []
        return Set(queues.filter { $0["type"] as? String == "stream" }.compactMap { $0["name"] as? String })
    }

    /// Restarts notifier with a mail server that accepts mails, and checks that only the other people get theirs.
    private func expectMails(at server: MailServer, _ system: TestSystem) async throws {
        try system.crash("notifier", environment: ["SMTP_URL": "smtp://127.0.0.1:\(server.port)"])
        let queues = Topology(retrySchedule: RetrySchedule(fast: true)).queues.map(\.name)
            .filter { $0.contains("retry") || $0.hasPrefix("notifier") }
        try await eventually("no mail waits", within: 60 + hangSeconds) {
            guard Set(try server.report().mails.map(\.recipient)).isSuperset(of: others) else { return false }
            var channel = try RawChannel(system.amqpURL)
            for queue in queues where try channel.counts(of: queue)?.messages != 0 { return false }
            channel.close()
            return true
        }
        #expect(Set(try server.report().mails.map(\.recipient)) == Set(others))
    }

    private func expectNoTrace(_ system: TestSystem) async throws {
        try await system.expectExactStatistics()
        let report = try await system.report()
        #expect(try await system.stats("rebuild").status == 0)
        try await system.expectExactStatistics()
        #expect(try await system.report() == report)

        #expect(try await system.bookings("passenger_name IS NOT NULL AND email IS NOT NULL") == 3)
        #expect(try await system.bookings("email IS NULL AND content_hash = 0") == 5)
        #expect(try await system.stored("SELECT count(*) FROM inbox") == 0)
        // Read Redis first: stats begins a rebuild when it notices that bookings are deleted.
        let values = try await system.redisDump()
        #expect(values.contains("San Andr"), "\(values)")
        // These two bookings legitimately contain text that resembles Ana's data, so delete them before the search.
        let namesakes = "request_id IN ('namesake', 'julia')"
        #expect(
            try await system.stored(
                "WITH b AS (DELETE FROM bookings WHERE \(namesakes) RETURNING 1) SELECT count(*) FROM b") == 2)
        #expect(try await system.stored("DELETE FROM customers WHERE email LIKE 'julia%' RETURNING points") == 526)
        for fragment in personalData {
            #expect(try await system.tables(with: fragment) == 0, "\(fragment)")
            #expect(!values.lowercased().contains(fragment.lowercased()), "\(fragment)")
        }
    }
}
