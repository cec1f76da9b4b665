import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("The flight and comment pages", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct AftersalesPageTests {
    @Test("show passengers, free seats, changes and passengers' comments")
    func pages() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "stats"], environment: ServiceProcess.pageLogin) {
            system in
            let departure = Timestamp.now.advanced(bySeconds: 86_400)
            let flight = """
                {"flight_id": "F<1>", "destination": "San Andrés", "departs_at": "\(departure)", "seats": 9}
                """
            #expect(try await system.ask("flight.schedule", flight) == .done)
            var request = SampleRequest()
            request.name = "Ana <b>"
            request.more = #", "flight_id": "F<1>""#
            #expect(try await system.book(request).status == .confirmed)
            let comment = #"{"request_id": "\#(request.id)", "text": "Perdieron mi <i>maleta", "rating": 1}"#
            #expect(try await system.ask("booking.comment", comment) == .done)
            try await eventually("it is counted") { try await system.report().bookingsConfirmed == 1 }
            let stats = try #require(system.replicas(of: "stats").first)
            let list = try await stats.page("/flights")
            #expect(list.status == 200 && list.body.contains("F&lt;1&gt;"))
            let page = try await stats.page("/flights?id=F%3C1%3E")
            #expect(page.body.contains("Ana &lt;b&gt;") && page.body.contains(system.login))
            #expect(page.body.contains("href=\"/booking?id=\(request.id)\""))
            #expect(try await stats.page("/flights?file=csv&lang=en").body.contains("F<1>,"))
            #expect(try await !stats.page("/flights?from=2020-01-01&to=2020-01-31").body.contains("F&lt;1&gt;"))
            #expect(try await stats.page("/flights?id=F%3C1%3E&file=csv").body.contains("Ana <b>"))
            let fare = #"{"destination": "San Andrés", "base_fare": 33000000, "tax": 1, "pet_tax": 1}"#
            #expect(try await system.ask("destination.set", fare) == .done)
            let fares = try await stats.page("/flights?destination=San%20Andr%C3%A9s&lang=en")
            #expect(fares.body.contains("fare $320,000 → $330,000"))
            let comments = try await stats.page("/comments")
            #expect(comments.body.contains("Perdieron mi &lt;i&gt;maleta") && comments.body.contains("-100"))
            #expect(comments.body.contains("href=\"/booking?id=\(request.id)\""))
            #expect(try await stats.page("/comments?lang=en").body.contains("1 comment, balance -100 %"))
            #expect(try await stats.page("/comments?lang=es").body.contains("1 comentario, balance -100 %"))
            #expect(try await stats.page("/comments?time=today").body.contains("San Andrés"))
            #expect(try await stats.page("/flights?id=none").status == 404)
            system.replicas(of: "booking-intake").first?.signal(SIGKILL)
            #expect(try await stats.page("/flights?id=F%3C1%3E&file=csv").status == 503)
        }
    }
}
