import CarameloClient
import CarameloContract
import CarameloMailServer
import CarameloSupport
import Foundation
import Testing

@Suite("The booking page", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct BookingPageTests {
    private static let token = "the token of these tests"
    private let login = ["Authorization": "Bearer \(Self.token)", "Accept-Language": "en"]
    private let settings = ["HTTP_ADMIN_TOKEN": Self.token, "LETTERS_PAGE_URL": "https://letters.example.com/"]

    /// Books Marta and Eva together on the flight `F<1>`, as `ruiz.1` and `ruiz.2`.
    private func bookFamily(_ system: TestSystem) async throws {
        let flight = """
            {"flight_id": "F<1>", "destination": "San Andrés", "departs_at": "2099-01-01T02:00:00Z", "seats": 9}
            """
        #expect(try await system.ask("flight.schedule", flight) == .done)
        let members = ["Marta <b> Ruiz", "Eva Ruiz"].enumerated().map { index, name in
            var request = SampleRequest()
            request.id = "ruiz.\(index + 1)"
            request.name = name
            request.more = #", "flight_id": "F<1>""#
            return String(decoding: request.body, as: UTF8.self)
        }
        let group = #"{"group_id": "ruiz", "requests": [\#(members.joined(separator: ","))]}"#
        try await system.client.publish(
            [ClientMessage("booking.group", Array(group.utf8), messageID: "ruiz")], timeout: .hang)
        try await eventually("both are stored") { try await system.bookings() == 2 }
    }

    @Test(
        "is found by a search, shows the booking's history, and resends the confirmation",
        .enabled(if: MailServer.isInstalled, "\(MailServer.hint)"))
    func historyAndResend() async throws {
        let server = try MailServer("{}")
        defer { server.stop() }
        let mail = ["SMTP_URL": "smtp://127.0.0.1:\(server.port)", "MAIL_FROM": "Caramelo <bookings@example.com>"]
        let environment = settings.merging(mail) { $1 }
        let services = ["booking-intake", "pricing", "stats", "dead-letter", "notifier"]
        try await TestSystem.with(services, environment: environment) { system in
            let stats = system.replicas(of: "stats")[0]
            func page(_ path: String) async throws -> TestHTTPResponse { try await stats.ask(path, headers: login) }
            func waitFor(_ text: String, on path: String = "/booking?id=ruiz.1") async throws {
                try await eventually("\(path) has \(text)") { try await page(path).body.contains(text) }
            }
            try await bookFamily(system)
            try await system.waitUntilSettled(2)
            try await waitFor("Mail sent (confirmation)")
            let change = #"{"request_id": "ruiz.1", "email": "marta@example.com"}"#
            #expect(try await system.ask("booking.change", change) == .done)
            let broken = ["ruiz.10", "ruiz.1"].map {
                ClientMessage("booking.request", Array(#"{"request_id": "\#($0)", "#.utf8), messageID: "of-\($0)")
            }
            try await system.client.publish(broken, timeout: .hang)
            let deadLetterLink = "href=\"https://letters.example.com/letters/"
            try await waitFor(deadLetterLink, on: "/booking?id=ruiz.10")
            try await waitFor(deadLetterLink)

            let booking = try await page("/booking?id=ruiz.1").body
            #expect(booking.contains("Marta &lt;b&gt; Ruiz") && !booking.contains("<b>"))
            #expect(booking.contains("31 December 2098, 21:00 (UTC−5)") && booking.contains("/booking?id=ruiz.2"))
            #expect(booking.contains("juan@example.com → marta@example.com"))
            #expect(booking.ranges(of: deadLetterLink).count == 1)
            #expect(try await page("/booking?id=ruiz.10").status == 404)
            #expect(try await page("/booking?id=%3Cb%3E%00").status == 404)

            #expect(try await page("/find?text=+RUIZ+eva").headers["location"] == "/booking?id=ruiz.2")
            #expect(try await page("/find?text=Ruiz").body.ranges(of: "/booking?id=ruiz.").count == 2)
            #expect(try await page("/find?text=%22%3E%3Cb%3Enadie").body.contains("&quot;&gt;&lt;b&gt;nadie"))
            #expect(try await page("/find?text=Ruiz+nadie").body.contains("Try fewer words"))
            #expect(try await page("/find?text=Ruiz&after=soon").status == 400)

            let form: KeyValuePairs = ["id": "ruiz.1", "by": "ana", "action": "once"]
            #expect(try await stats.ask("/booking?id=ruiz.1").headers["location"]?.hasPrefix("/login") == true)
            for search in [
                try await stats.ask("/find?text=Ruiz"), try await stats.ask("/find?search=1", form: ["text": "Ruiz"]),
            ] {
                #expect(search.status == 401 && !search.body.contains("Marta"))
            }
            #expect(try await stats.ask("/booking/resend", form: form).status == 401)
            let foreign = login.merging(["Origin": "https://other.example.com"]) { $1 }
            #expect(try await stats.ask("/booking/resend", form: form, headers: foreign).status == 403)
            #expect(try await stats.ask("/find?search=1", form: ["text": "Ruiz"], headers: foreign).status == 403)
            for _ in 0..<2 { #expect(try await stats.ask("/booking/resend", form: form, headers: login).status == 303) }
            #expect(
                try await stats.ask("/booking/resend", form: ["id": "no", "by": "ana"], headers: login).status == 404)
            try await waitFor("Mail sent (copy on request)")

            #expect(try await system.ask("flight.cancel", #"{"flight_id": "F<1>"}"#).cancelled == 2)
            let flight = try await page("/flights?id=F%3C1%3E").body
            #expect(flight.contains("Whom to phone") && flight.contains("/booking?id=ruiz.2"))
            #expect(try await page("/flights?id=F%3C1%3E&lost_seat=1&file=csv").body.contains("Eva Ruiz"))
            #expect(try await !page("/flights?id=F%3C1%3E&file=csv").body.contains("Eva Ruiz"))
            try await waitFor("Mail sent (cancellation)")
            #expect(try await page("/booking?id=ruiz.1").body.ranges(of: "copy on request").count == 1)
        }
    }

    @Test("is found by a paged search that shows the last booking searched")
    func pagedSearch() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "stats"], environment: settings) { system in
            let stats = system.replicas(of: "stats")[0]
            try await system.load("a", 150, isMixed: false)
            try await system.waitUntilSettled(150)
            let first = try await stats.ask("/find?text=perez", headers: login).body
            let shown = first.ranges(of: "/booking?id=").count
            let last = 151 - shown
            #expect(first.contains("Searched back to booking \(last). "))
            #expect(first.contains("name=\"query\" value=\"text=perez&amp;after=\(last)\""))
            #expect(!first.contains(/(href|action)="[^"]*perez/))
            let next: KeyValuePairs = ["query": "text=perez&after=\(last)"]
            let second = try await stats.ask("/find?search=1", form: next, headers: login).body
            #expect(second.ranges(of: "/booking?id=").count == 150 - shown && !second.contains("Searched back"))
        }
    }

    @Test("lists the same group as the CLI, without an unrelated pending passenger named like the group id")
    func passengerNamedLikeGroup() async throws {
        try await TestSystem.with(["booking-intake", "stats", "dead-letter"], environment: settings) { system in
            let request = "request --age 30 --email lara@example.com --destination Cali --no-wait"
            try await system.command("\(request) --id lara --name", "Ana Lara", "--with", "Eva Lara, 7")
            try await system.command("\(request) --id stranger --name", "Pedro Lara")
            try await eventually("all are stored") { try await system.bookings() == 3 }
            #expect(try await system.command("find lara --json").contains("stranger"))

            let status = "status lara.1 --timeout \(10 * hangSeconds)"
            let text = try await system.command(status, status: 2)
            let json = try await system.command("\(status) --json --story", status: 2)
            var page = ""
            try await eventually("the page lists the group") {
                page = try await system.replicas(of: "stats")[0].ask("/booking?id=lara.1", headers: login).body
                return page.contains("lara.2")
            }
            for output in [text, json, page] {
                #expect(output.contains("lara.2") && !output.contains("stranger"), "\(output)")
            }
        }
    }

    @Test("shows what a pending booking is waiting for, and which services do not reply")
    func pending() async throws {
        try await TestSystem.with(["booking-intake", "stats"], environment: settings) { system in
            let stats = system.replicas(of: "stats")[0]
            try await bookFamily(system)
            let page = try await stats.ask("/booking?id=ruiz.1", headers: login)
            #expect(page.status == 200 && page.body.contains("It has been waiting since"))
            #expect(page.body.contains("for its price") && page.body.contains("/booking?id=ruiz.2"))
            #expect(page.body.contains("dead-letter does not reply"))
            system.replicas(of: "booking-intake")[0].signal(SIGKILL)
            let silent = try await stats.ask("/booking?id=ruiz.1", headers: login)
            #expect(silent.status == 503 && silent.body.contains("booking-intake does not reply"))
        }
    }
}
