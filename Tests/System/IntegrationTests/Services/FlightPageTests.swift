import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Routes, fares and holds on the pages", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct FlightPageTests {
    private func schedule(_ system: TestSystem, _ id: String, day: Int = 1, _ more: String) async throws {
        let flight = """
            {"flight_id": "\(id)", "destination": "San Andrés", "departs_at": "2099-01-0\(day)T14:00:00Z", "seats": 10,
             \(more)}
            """
        #expect(try await system.ask("flight.schedule", flight) == .done)
    }

    private func page(_ system: TestSystem, _ path: String) async throws -> String {
        try await system.replicas(of: "stats")[0].page(path + "&lang=en").body
    }

    private func expect(_ text: String, has parts: String...) {
        for part in parts { #expect(text.contains(part), "\(part)") }
    }

    @Test("are shown for a flight, its bookings and its changes, and by the assistant")
    func flight() async throws {
        try await TestSystem.with(
            ["booking-intake", "pricing", "stats", "assistant", "dead-letter"], environment: ServiceProcess.pageLogin
        ) { system in
            try await schedule(system, "F0", #""origin": "Cali""#)
            let terms = """
                "origin": "Bogotá", "arrives_at": "2099-01-01T16:00:00Z", "base_fare": 9000000, "tax": 900000,
                "sale_ends_at": "2099-01-01T13:00:00Z"
                """
            try await schedule(system, "F1", terms)
            let hold = #"{"hold_id": "cart", "flights": [{"flight_id": "F1", "seats": 3}]}"#
            #expect(try await system.ask("seats.hold", hold).ok)
            var request = SampleRequest()
            request.more = #", "flight_id": "F1", "phone": "+57 300 555 0101", "language": "es""#
            #expect(try await system.book(request).status == .confirmed)

            let list = "/flights?from=2099-01-01"
            expect(try await page(system, list), has: "Bogotá → San Andrés", "6 of 10 free, 3 held", "10%", "$99,000")
            expect(
                try await page(system, list + "&file=csv"),
                has: "F1,2099-01-01 09:00,San Andrés,10,6,scheduled,Bogotá,2099-01-01 11:00,1,3,10,99000.00,90000.00,")
            expect(
                try await page(system, "/flights?id=F1"),
                has: "6 of 10 seats are free", "<dd>$90,000 COP", "end of sale 2099-01-01 08:00", "from Bogotá")
            expect(
                try await page(system, "/booking?id=\(request.id)"),
                has: "<dd>Bogotá", "2099, 11:00", "+57 300 555 0101", "<dd>Spanish")
            let reply = try await AssistantTests().ask(system, "How much is a flight from Bogotá to San Andrés?")
            expect(reply.text, has: "99,000 pesos", "flight F1 from Bogotá")

            try await schedule(system, "F1", #""remove": ["base_fare"]"#)
            #expect(try await system.ask("flight.cancel", #"{"flight_id": "F1"}"#).cancelled == 1)
            expect(
                try await page(system, "/flights?id=F1"),
                has: "Whom to phone", "tel:+573005550101", ": fare $90,000 → (none)</li>", ": cancelled</li>")
            expect(try await page(system, "/flights?id=F1&lost_seat=1&file=csv"), has: "+57 300 555 0101")
        }
    }

    @Test("filter the list of flights on every page and in the download")
    func list() async throws {
        try await TestSystem.with(["booking-intake", "stats"], environment: ServiceProcess.pageLogin) { system in
            for number in 10..<37 { try await schedule(system, "F\(number)", #""origin": "Bogotá""#) }
            try await schedule(system, "G1", #""origin": "\"><b>""#)
            try await schedule(system, "G2", day: 2, #""origin": "Bogotá""#)
            let path = "/flights?from=2099-01-01&origin=bogota&destination=san+andres"
            let first = try await page(system, path)
            #expect(first.ranges(of: "/flights?id=").count == 25 && !first.contains("<b>"))
            let next = try #require(first.split(separator: "\"").first { $0.contains("after=") })
            let second = try await page(system, String(next).replacing("&amp;", with: "&"))
            #expect(second.ranges(of: "/flights?id=").count == 2 && !second.contains("Later flights"))
            expect(second, has: "id=F35", "id=F36", "First page")
            #expect(try await page(system, path + "&file=csv").ranges(of: "scheduled").count == 27)
            expect(try await page(system, "/flights?from=2099-01-01&origin=Pasto"), has: "No flights match")
            #expect(try await system.replicas(of: "stats")[0].page("/flights?after=soon").status == 400)
        }
    }

    @Test("show the current flight of a pending booking that was moved")
    func movedWhilePending() async throws {
        try await TestSystem.with(["booking-intake", "stats", "dead-letter"], environment: ServiceProcess.pageLogin) {
            system in
            try await schedule(system, "F1", #""origin": "Bogotá""#)
            try await schedule(system, "F2", day: 2, #""origin": "Bogotá""#)
            var request = SampleRequest()
            request.more = #", "flight_id": "F2""#
            let message = ClientMessage("booking.request", request.body, messageID: request.id)
            try await system.client.publish([message], timeout: .hang)
            try await eventually("the booking is stored") { try await system.bookings() == 1 }
            #expect(try await system.ask("flight.cancel", #"{"flight_id": "F2", "move_to": "F1"}"#).moved == 1)
            expect(
                try await page(system, "/booking?id=\(request.id)"),
                has: "/flights?id=F1", "1 January 2099, 09:00", "Moved from flight</dt><dd>F2")
        }
    }
}
