import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

/// Access control and actions of the dead-letter web page.
@Suite("The dead-letter page", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct DeadLetterPageTests {
    private static let token = "the token of these tests"

    private func publish(_ system: TestSystem, _ body: String, id: String, error: String) async throws {
        let message = ClientMessage(
            "booking-intake.requests", Array(body.utf8), to: "dead-letters", messageID: id,
            headers: [
                "caramelo-queue": .text("booking-intake.requests"), "caramelo-reason": .text("not_json_object"),
                "caramelo-detail": .text(error), "caramelo-service": .text("booking-intake"),
                "caramelo-failed-at": .text(Timestamp.now.description), "caramelo-exchange": .text("bookings"),
                "caramelo-routing-key": .text("booking.request"), "x-theirs": .text("\"><img src=x onerror=alert(1)>"),
            ])
        try await system.client.publish(message, timeout: .hang)
    }

    private func ids(_ system: TestSystem, _ count: Int) async throws -> [String] {
        try await eventually("\(count) letters") { try await system.deadLetters().count == count }
        // Sorts the letter ids by the message ids with which the letters were published.
        let letters = try await system.deadLetters().map {
            ($0["message_id"] as? String ?? "", $0["id"] as? String ?? "")
        }
        return letters.sorted { $0.0 < $1.0 }.map(\.1)
    }

    /// The value of a hidden field.
    private func hidden(_ name: String, in page: TestHTTPResponse) throws -> String {
        let start = "name=\"\(name)\" value=\""
        let rest = try #require(page.body.range(of: start).map { page.body[$0.upperBound...] }, "\(page.body)")
        return String(rest.prefix { $0 != "\"" })
    }

    private func logIn(_ replica: ServiceProcess, as name: String = "ana") async throws -> [String: String] {
        let response = try await replica.ask("/login", form: ["name": name, "token": Self.token, "to": "/letters"])
        #expect(response.status == 303)
        #expect(response.headers["location"] == "/letters")
        let cookie = try #require(response.headers["set-cookie"])
        #expect(cookie.contains("HttpOnly") && cookie.contains("SameSite=Lax") && !cookie.contains("Secure"))
        return ["Cookie": String(cookie.prefix { $0 != ";" })]
    }

    @Test("handles HEAD like GET, lists a path's allowed methods, and recognizes IPv6 loopback hosts")
    func methods() async throws {
        // Only stats has pages that open without a login.
        try await TestSystem.with(["booking-intake", "stats"]) { system in
            let replica = system.replicas(of: "stats")[0]
            for (request, host, start) in [
                ("HEAD /rows", "localhost", "200"), ("HEAD /page.css", "LOCALHOST:80", "200"),
                ("HEAD /rows?file=csv", "[::1]:80", "200"), ("HEAD /", "[0:0:0:0:0:0:0:1]", "200"),
                ("HEAD /", "[::ffff:7f00:1]", "200"), ("HEAD /", "[2001:db8::1]", "403"),
                ("HEAD http://example.com/", "localhost", "403"), ("HEAD /nothing", "localhost", "404"),
                ("HEAD /logout", "localhost", "405"),
            ] {
                let response = try #require(try await replica.exchange("\(request) HTTP/1.1\r\nHost: \(host)\r\n\r\n"))
                #expect(
                    response.hasPrefix("HTTP/1.1 \(start) ") && response.hasSuffix("\r\n\r\n"), "\(request) \(host)")
            }
            let refusal = try await replica.exchange("PUT /ask HTTP/1.1\r\nHost: localhost\r\n\r\n")
            #expect(refusal?.contains("\r\nAllow: GET, HEAD, POST\r\n") == true)
        }
    }

    @Test("without a token, the page is closed, also on the local machine")
    func noToken() async throws {
        try await TestSystem.with(["dead-letter"]) { system in
            try await publish(system, "no JSON", id: "1", error: "no JSON")
            let id = try await ids(system, 1)[0]
            let replica = system.replicas(of: "dead-letter")[0]
            #expect(try await replica.ask("/discard", form: ["id": id, "why": "x", "by": "x"]).status == 403)
            let paths = ["/", "/login", "/letters", "/letters/\(id)", "/letters/\(id)/body", "/replays", "/export"]
            for path in paths + ["/replays/x", "/replays/x/progress"] {
                let refused = try await replica.ask(path)
                #expect(refused.status == 403 && refused.body.contains("Set HTTP_ADMIN_TOKEN"), "\(path)")
                #expect(!refused.body.contains("no JSON"), "\(path)")
            }
            for path in ["/livez", "/metrics"] { #expect(try await replica.ask(path).status == 200) }
            #expect(try await ids(system, 1) == [id])
        }
    }

    @Test("a login is valid on every replica; forged forms are refused; token guesses are throttled")
    func access() async throws {
        try await TestSystem.with(["dead-letter"], environment: ["HTTP_ADMIN_TOKEN": Self.token]) { system in
            try await publish(system, "no JSON", id: "1", error: "no")
            let id = try await ids(system, 1)[0]
            let first = system.replicas(of: "dead-letter")[0]
            let second = try system.start("dead-letter", environment: ["HTTP_HOST": "0.0.0.0"])
            try await system.ready()
            let closed = try await second.ask("/letters/\(id)?x=1")
            #expect(closed.status == 303 && closed.headers["location"] == "/login?to=%2Fletters%2F\(id)%3Fx%3D1")
            let session = try await logIn(first)
            #expect(try await second.ask("/letters/\(id)", headers: session).body.contains("no JSON"))

            let page = try await second.ask("/discard?id=\(id)", headers: session)
            let form = try hidden("form", in: page)
            let others = try hidden(
                "form", in: try await second.ask("/discard?id=\(id)", headers: try await logIn(second)))
            #expect(form != others)
            let forged: [(String, [String: String])] = [
                ("", session), (others, session),
                (form, session.merging(["Origin": "http://evil.example"]) { $1 }),
                (form, session.merging(["Origin": "null"]) { $1 }),
                (form, session.merging(["Sec-Fetch-Site": "cross-site"]) { $1 }),
            ]
            for (token, headers) in forged {
                let response = try await second.ask(
                    "/discard", form: ["id": id, "why": "x", "form": token], headers: headers)
                #expect(response.status == 403, "\(token) \(headers)")
            }
            var broken = session
            broken["Cookie"] = session["Cookie"].map { $0.dropLast() + ($0.hasSuffix("0") ? "1" : "0") }
            for headers in [[:], broken] {
                let response = try await second.ask(
                    "/discard", form: ["id": id, "why": "x", "form": form], headers: headers)
                #expect(response.status == 401)
            }
            #expect(try await ids(system, 1) == [id])

            let bearer = ["Authorization": "Bearer \(Self.token)"]
            #expect(try await second.ask("/discard", form: ["id": id, "why": "x"], headers: bearer).status == 400)
            let discarded = try await second.ask("/discard", form: ["id": id, "why": "x", "by": "bo"], headers: bearer)
            #expect(discarded.status == 200 && discarded.body.contains("1 letter discarded"))
            let secure = try await first.ask(
                "/login", form: ["name": "ana", "token": Self.token, "to": "//evil.example"],
                headers: ["X-Forwarded-Proto": "https"])
            #expect(secure.headers["set-cookie"]?.hasSuffix("; Secure") == true)
            #expect(secure.headers["location"] == "/")

            for _ in 0..<3 {
                #expect(try await first.ask("/login", form: ["name": "x", "token": "a guess"]).status == 401)
            }
            // The delay doubles with each guess, so even a slow client is eventually throttled.
            try await eventually("the guesser has to wait") {
                let slow = try await first.ask("/login", form: ["name": "x", "token": "a guess"])
                return slow.status == 429 && slow.headers["retry-after"] != nil
            }
            #expect(try await first.ask("/", headers: session).status == 200)
            try await eventually("it may be tried again") {
                try await first.ask("/login", form: ["name": "ana", "token": Self.token]).status == 303
            }
        }
    }

    @Test("behind a trusted proxy, wrong tokens are throttled separately for each client address")
    func proxy() async throws {
        let environment = ["HTTP_ADMIN_TOKEN": Self.token, "HTTP_TRUSTED_PROXIES": "10.0.0.0/8, 127.0.0.1"]
        try await TestSystem.with(["dead-letter"], environment: environment) { system in
            let replica = system.replicas(of: "dead-letter")[0]
            func logIn(_ token: String, by chain: String) async throws -> Int {
                try await replica.ask(
                    "/login", form: ["name": "ana", "token": token], headers: ["X-Forwarded-For": chain]
                ).status
            }
            for _ in 0..<3 { #expect(try await logIn("a guess", by: "192.0.2.1") == 401) }
            #expect(replica.logged.contains("address=192.0.2.1"))
            // In X-Forwarded-For, addresses supplied by the client come first, and internal proxies come last.
            try await eventually("that visitor has to wait, also with the right token") {
                for _ in 0..<3 { _ = try await logIn("a guess", by: "192.0.2.1") }
                return try await logIn(Self.token, by: "192.0.2.9, 192.0.2.1, 10.1.2.3") == 429
            }
            for chain in ["192.0.2.2", "192.0.2.1, 192.0.2.3:4711", "[2001:db8::1]:80", "unknown"] {
                #expect(try await logIn(Self.token, by: chain) == 303)
            }
            // A proxied request can reach only the page's own paths.
            let metrics = try await replica.ask("/metrics", headers: ["X-Forwarded-For": "192.0.2.1"])
            #expect(metrics.status == 404 && !metrics.body.contains("caramelo_"))
        }
    }

    @Test("text from other systems is escaped on every page")
    func hostile() async throws {
        try await TestSystem.with(["dead-letter"], environment: ["HTTP_ADMIN_TOKEN": Self.token]) { system in
            let script = "</textarea></pre><script>alert(1)</script>"
            try await publish(system, "{\"x\": \"\(script)\u{202e}\"}", id: script, error: "\(script) \" '")
            let id = try await ids(system, 1)[0]
            let replica = system.replicas(of: "dead-letter")[0]
            let session = try await logIn(replica, as: "<b>ana</b>")
            let search = "%22%3E%3Cscript%3Ealert(1)%3C/script%3E"
            let paths = [
                "/", "/letters", "/letters?contains=\(search)&queue=\(search)", "/letters?since=\(search)",
                "/letters/\(id)", "/letters/\(id)/edit", "/edit?id=\(id)&set=\(search)&rename=\(search)&jq=\(search)",
                "/replay?id=\(id)", "/discard?id=\(id)",
                "/undo?letter=\(search)", "/undo?action=\(search)", "/replays/\(search)", "/login?to=\(search)",
                "/\(search)",
            ]
            for path in paths {
                let page = try await replica.ask(path, headers: session)
                #expect(!page.body.contains("<script>") && !page.body.contains("<img"), "\(path)")
                #expect(!page.body.contains("<b>ana") && !page.body.contains("value=\"\">"), "\(path)")
                #expect(page.headers["content-security-policy"]?.hasPrefix("default-src 'none'; ") == true, "\(path)")
                #expect(page.headers["content-type"] == "text/html; charset=utf-8", "\(path)")
            }
            let letter = try await replica.ask("/letters/\(id)", headers: session)
            #expect(letter.body.contains("&lt;script&gt;alert(1)&lt;/script&gt;\u{fffd}"))
            let download = try await replica.ask("/letters/\(id)/body", headers: session)
            #expect(download.headers["content-type"] == "application/octet-stream")
            #expect(download.headers["content-disposition"]?.hasPrefix("attachment") == true)
        }
    }

    @Test("the command line shows the effects of edit, replay, discard and undo on the page")
    func actions() async throws {
        let services = ["booking-intake", "pricing", "dead-letter"]
        try await TestSystem.with(services, environment: ["HTTP_ADMIN_TOKEN": Self.token]) { system in
            try await publish(system, "two\r\nlines", id: "1", error: "a")
            let request = SampleRequest()
            try await publish(system, String(decoding: request.body, as: UTF8.self), id: "2", error: "b")
            let ids = try await ids(system, 2)
            let replica = system.replicas(of: "dead-letter")[0]
            let session = try await logIn(replica)
            func form(_ path: String) async throws -> (form: String, action: String) {
                let page = try await replica.ask(path, headers: session)
                return (try hidden("form", in: page), try hidden("action", in: page))
            }
            func shown(_ id: String) async throws -> String {
                try await run(TestEnvironment.binaries + "/dead-letter", ["show", id], environment: system.environment)
                    .output
            }

            let editor = "/letters/\(ids[0])/edit"
            let token = try hidden("form", in: try await replica.ask(editor, headers: session))
            let same = try await replica.ask(
                editor, form: ["form": token, "do": "check", "body": "two\r\nlines"], headers: session)
            #expect(same.body.contains("Nothing was changed"))
            let checked = try await replica.ask(
                editor, form: ["form": token, "do": "check", "body": "three\r\nlines"], headers: session)
            #expect(checked.body.contains("still not valid"))
            let action = try hidden("action", in: checked)
            let edit: KeyValuePairs = [
                "form": token, "action": action, "do": "keep", "body": "three\r\nlines", "why": "a mistake",
                "anyway": "1",
            ]
            let invalid = try await replica.ask(
                editor, form: ["form": token, "action": "x", "do": "keep", "body": "four"], headers: session)
            #expect(invalid.status == 400)
            // Submits the form twice, as a page reload does.
            for _ in 0..<2 { #expect(try await replica.ask(editor, form: edit, headers: session).status == 303) }
            let download = try await replica.ask("/letters/\(ids[0])/body", headers: session)
            #expect(download.headers["content-length"] == "12")
            let edited = try await shown(ids[0])
            #expect(edited.components(separatedBy: "edited by ana (unverified): a mistake").count == 2, "\(edited)")

            let discard = try await form("/discard?status=open&contains=three")
            let discarded = try await replica.ask(
                "/discard",
                form: [
                    "form": discard.form, "action": discard.action, "status": "open", "contains": "three",
                    "why": "no use",
                ], headers: session)
            #expect(discarded.body.contains("1 letter discarded"))
            #expect(try await self.ids(system, 1) == [ids[1]])
            let undo: KeyValuePairs = ["form": discard.form, "action": "undo-1", "undo": discard.action]
            #expect(try await replica.ask("/undo", form: undo, headers: session).body.contains("1 letter restored"))
            let history = try await shown(ids[0])
            #expect(
                history.contains("discarded by ana (unverified): no use") && history.contains("restored by ana"),
                "\(history)")

            let replay = try await form("/replay?id=\(ids[1])")
            let begun = try await replica.ask(
                "/replay", form: ["form": replay.form, "action": replay.action, "id": ids[1]], headers: session)
            #expect(begun.headers["location"] == "/replays/\(replay.action)")
            try await eventually("it took effect") {
                let response = try await replica.ask("/replays/\(replay.action)/progress", headers: session)
                let report = try JSON.decode(ReplayReport.self, from: Array(response.body.utf8))
                return report.state == .finished && report.succeeded == 1 && report.by == "ana (unverified)"
            }
            try await eventually("it is booked") { try await system.stored("SELECT count(*) FROM bookings") == 1 }

            let exported = try await replica.ask("/export?status=all", headers: session).body
            let command = try await run(
                TestEnvironment.binaries + "/dead-letter", ["export", "--status", "all"],
                environment: system.environment)
            #expect(exported == command.output && exported.split(separator: "\n").count == 2)
        }
    }

    @Test("an invalid request gets an error page")
    func invalidRequests() async throws {
        try await TestSystem.with(["dead-letter"], environment: ["HTTP_ADMIN_TOKEN": Self.token]) { system in
            let replica = system.replicas(of: "dead-letter")[0]
            let session = try await logIn(replica)
            for (path, status) in [
                ("/letters/0123456789abcdef", 404), ("/letters/x", 400), ("/replays/x", 404), ("/nothing", 404),
                ("/letters?status=x", 400), ("/letters?since=yesterday", 400), ("/replay", 400), ("/discard", 400),
                ("/replay?id=x", 400), ("/undo", 400), ("/letters?contains=%00%ff%", 400), ("/letters?after=-1", 400),
            ] {
                let page = try await replica.ask(path, headers: session)
                #expect(page.status == status && page.body.contains("<h1>"), "\(path) \(page.status)")
            }
        }
    }

    @Test("the page reports that the broker is unavailable")
    func brokerUnavailable() async throws {
        try await PrivateServers.with("page", only: "rabbitmq") { privateServers in
            let environment = ["HTTP_ADMIN_TOKEN": Self.token]
            try await TestSystem.with(["dead-letter"], servers: privateServers.servers, environment: environment) {
                system in
                let replica = system.replicas(of: "dead-letter")[0]
                let session = try await logIn(replica)
                try await privateServers.act("kill", "rabbitmq")
                var page = try await replica.ask("/", headers: session)
                try await eventually("the page says that it may be out of date, or that there are no letters to show") {
                    page = try await replica.ask("/", headers: session)
                    return page.body.contains("This service is not ready") || page.status == 503
                }
                let form = try hidden("form", in: page)
                let change = try await replica.ask("/undo", form: ["form": form, "undo": "x"], headers: session)
                #expect(change.status == 503 && change.body.contains("be reached"))
            }
        }
    }
}
