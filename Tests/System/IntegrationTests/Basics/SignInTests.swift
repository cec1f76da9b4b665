import CarameloClient
import CarameloContract
import CarameloSupport
import Testing

@Suite("Signing in to the pages", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct SignInTests {
    private static let token = "the token of these tests"

    @Test("only a trusted proxy can identify a user by a header, and that user may change letters")
    func proxy() async throws {
        let settings = ["HTTP_USER_HEADER": "X-Forwarded-User", "HTTP_TRUSTED_PROXIES": "127.0.0.1"]
        try await TestSystem.with(["dead-letter"], environment: settings) { system in
            let trusting = system.replicas(of: "dead-letter")[0]
            let untrusting = try system.start("dead-letter", environment: ["HTTP_TRUSTED_PROXIES": "10.0.0.0/8"])
            let withToken = try system.start("dead-letter", environment: ["HTTP_ADMIN_TOKEN": Self.token])
            try await system.ready()
            try await system.client.publish(
                ClientMessage("elsewhere", Array("no JSON".utf8), to: "dead-letters"), timeout: .hang)
            try await eventually("the letter") { try await system.deadLetters().count == 1 }
            let id = try #require(try await system.deadLetters().first?["id"] as? String)
            let forwarded = ["X-Forwarded-For": "192.0.2.1"]
            let ana = forwarded.merging(["X-Forwarded-User": "ana@example.com"]) { $1 }
            func discard(at replica: ServiceProcess, _ headers: [String: String]) async throws -> Int {
                try await replica.ask("/discard", form: ["id": id, "why": "a test", "by": "bo"], headers: headers)
                    .status
            }

            // Trust depends on the connection's address, so a trusted address in X-Forwarded-For has no effect.
            let spoofed = ana.merging(["X-Forwarded-For": "10.1.2.3"]) { $1 }
            for (replica, headers, status) in [
                (untrusting, spoofed, 403), (trusting, forwarded, 403), (withToken, forwarded, 401),
            ] {
                #expect(try await replica.ask("/letters/\(id)/body", headers: headers).status == status)
                #expect(try await discard(at: replica, headers) == status)
            }
            // The proxy also adds its header to a cross-site form submission, which must still be refused.
            for foreign in [["Sec-Fetch-Site": "cross-site"], ["Origin": "http://evil.example"]] {
                #expect(try await discard(at: trusting, ana.merging(foreign) { $1 }) == 403)
            }
            #expect(try await system.deadLetters().count == 1)

            for replica in [trusting, withToken] {
                try await eventually("ana sees the letter") {
                    try await replica.ask("/letters/\(id)/body", headers: ana).body == "no JSON"
                }
            }
            #expect(try await discard(at: trusting, ana) == 200)
            let page = try await trusting.ask(
                "/letters/\(id)", headers: ana.merging(["X-Forwarded-User": "eva"]) { $1 })
            #expect(page.body.contains("ana@example.com") && !page.body.contains("by bo"))
        }
    }

    @Test("without a token, only the pages without personal data open, and only on the same machine")
    func noToken() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "stats"]) { system in
            let flight =
                #"{"flight_id": "F", "destination": "San Andrés", "departs_at": "2099-01-01T14:00:00Z", "seats": 9}"#
            #expect(try await system.ask("flight.schedule", flight).ok)
            #expect(try await system.ask("destination.set", #"{"destination": "San Andrés", "tax": 1}"#).ok)
            var request = SampleRequest()
            request.more = #", "flight_id": "F""#
            #expect(try await system.book(request).status == .confirmed)
            let local = system.replicas(of: "stats")[0]
            let exposed = try system.start("stats", environment: ["HTTP_HOST": "0.0.0.0"])
            try await system.ready()

            let closed = ["/booking?id=\(request.id)", "/find?text=a", "/comments", "/comments?file=csv", "/ledger"]
            for path in closed + ["/flights?id=F", "/flights?id=F&file=csv", "/flights/?%69d=F", "/ask?question=a"] {
                let refused = try await local.ask(path, headers: ["Accept-Language": "en"])
                #expect(refused.status == 403 && refused.body.contains("Set HTTP_ADMIN_TOKEN"), "\(path)")
            }
            #expect(try await local.ask("/ask", form: ["question": "a"]).status == 403)

            let open = ["/", "/rows?file=csv", "/destinations", "/publishers", "/rejections", "/revenue", "/forecast"]
            for path in open + ["/advice", "/health", "/loads", "/flights", "/flights?id="] {
                #expect(try await local.ask(path).status == 200, "\(path)")
                #expect(try await exposed.ask(path).status == 403, "\(path)")
            }
            // The audit log names the author of each change.
            let fares = try await local.ask("/flights?destination=San%20Andr%C3%A9s&lang=en")
            #expect(fares.status == 200 && !fares.body.contains("<h2>Changes</h2>"))
            // Refuses a foreign host name that resolves to this machine (DNS rebinding), and proxied requests.
            for headers in [["Host": "evil.example"], ["X-Forwarded-For": "192.0.2.1"], ["Forwarded": "for=192.0.2.1"]]
            {
                #expect(try await local.ask("/", headers: headers).status == 403)
            }
        }
    }

    @Test("a link with the token logs in to both services, but not through a proxy")
    func link() async throws {
        let token = "the-token-of-this-link"
        try await TestSystem.with(["dead-letter", "stats"], environment: ["HTTP_ADMIN_TOKEN": token]) { system in
            let stats = system.replicas(of: "stats")[0]
            let link = "/login?name=ana&to=/health&token="
            let login = try await stats.ask(link + token)
            #expect(login.status == 303 && login.headers["location"] == "/health")
            let cookie = String(try #require(login.headers["set-cookie"]).prefix { $0 != ";" })
            let letters = try await system.replicas(of: "dead-letter")[0].ask("/letters", headers: ["Cookie": cookie])
            #expect(letters.status == 200 && letters.body.contains(">ana<"))

            let proxied = try await stats.ask(link + token, headers: ["X-Forwarded-For": "192.0.2.1"])
            #expect(proxied.headers["set-cookie"] == nil && !proxied.body.contains(token))
            let wrong = try await stats.ask(link + "wrong")
            #expect(wrong.status == 401 && wrong.headers["set-cookie"] == nil)
            #expect(!stats.logged.contains(token))
        }
    }

    @Test("without a login, a download responds with 401, and a page redirects to the login form")
    func downloads() async throws {
        try await TestSystem.with(["dead-letter", "stats"], environment: ["HTTP_ADMIN_TOKEN": Self.token]) { system in
            let letters = system.replicas(of: "dead-letter")[0]
            let stats = system.replicas(of: "stats")[0]
            let downloads =
                ["/export", "/letters/0123456789abcdef/body", "/replays/x/progress"].map { (letters, $0) }
                + ["/rows", "/destinations", "/forecast", "/advice", "/loads", "/flights", "/comments"].map {
                    (stats, $0 + "?file=csv")
                }
            for (replica, path) in downloads {
                let refused = try await replica.ask(path)
                #expect(refused.status == 401 && refused.headers["www-authenticate"] == "Bearer", "\(path)")
                // The login form redirects the browser back to the file.
                #expect(refused.body.contains(#"name="to" value="\#(path)""#), "\(path)")
            }
            for (replica, path) in [(letters, "/letters"), (stats, "/rows")] {
                #expect(try await replica.ask(path).status == 303)
            }
            for (replica, path) in [(letters, "/export"), (stats, "/destinations?file=csv")] {
                let file = try await replica.ask(path, headers: ["Authorization": "Bearer \(Self.token)"])
                #expect(file.status == 200 && file.headers["content-disposition"]?.hasPrefix("attachment") == true)
            }
        }
    }
}
