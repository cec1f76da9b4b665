import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("A flight's status", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct FlightStatusTests {
    @Test("appears in replies, on the command line and on the pages")
    func everywhere() async throws {
        try await TestSystem.with(["booking-intake", "stats"], environment: ServiceProcess.pageLogin) { system in
            let tomorrow = Timestamp.now.advanced(bySeconds: 86_400).description
            let past = "2020-01-01T15:00:00Z"
            for (id, time) in [("coming", tomorrow), ("ended", tomorrow), ("gone", past), ("never", past)] {
                try await system.command("flight schedule \(id) --destination Cali --departs \(time) --seats 9 --yes")
            }
            try await system.command("flight cancel ended --yes")
            try await system.command("flight cancel never --yes --force")

            let list = try await system.ask("query.flights", "{}", as: FlightList.self)
            #expect(list.flights.map(\.flightID) == ["gone", "never", "coming", "ended"])
            #expect(list.flights.map(\.status) == [.departed, .cancelled, .scheduled, .cancelled])
            let one = try await system.ask("query.flight", #"{"flight_id": "ended"}"#, as: Flight.self)
            #expect(one.status == .cancelled)

            let ended = try await system.command("flight show ended")
            #expect(ended.contains("is cancelled") && !ended.contains("seats are taken"))
            #expect(try await system.command("flight show gone").contains("departed at 2020"))
            #expect(try await system.command("flight show coming").contains("departs at"))
            let lines = try await system.command("flight list").split(separator: "\n").suffix(4)
            let statuses = lines.compactMap { $0.split(separator: " ").last }
            #expect(statuses == ["departed", "cancelled", "scheduled", "cancelled"])

            let stats = try #require(system.replicas(of: "stats").first)
            let expected = [
                "lang=en": ">cancelled<", "lang=es": ">cancelado<",
                "id=ended&lang=en": "This flight is cancelled", "id=ended&lang=es": "está cancelado",
                "id=gone&lang=en": "Departed at 2020", "id=gone&lang=es": "Salió el 2020",
                "id=coming&lang=en": "9 of 9 seats are free",
            ]
            for (query, text) in expected {
                #expect(try await stats.page("/flights?" + query).body.contains(text), "\(query)")
            }
        }
    }
}
