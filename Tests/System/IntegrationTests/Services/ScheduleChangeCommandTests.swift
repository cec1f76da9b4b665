import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Schedule changes in the CLI", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ScheduleChangeCommandTests {
    /// Runs `body` with a day trip on the flights OUT and BACK, and a function that saves a file and returns its path.
    private func withTrip(_ body: (TestSystem, (String) throws -> String) async throws -> Void) async throws {
        try await TestSystem.with(["booking-intake", "pricing"], hasBrokerUsers: false) { system in
            let path = "\(TestEnvironment.folder)/\(system.name).csv"
            defer { try? FileManager.default.removeItem(atPath: path) }
            try await system.command("flight schedule OUT --destination Cali --departs 2099-12-01T10:00 --seats 9")
            try await system.command("flight schedule BACK --destination Leticia --departs 2099-12-01T18:00 --seats 9")
            let requests = [("OUT", "Cali"), ("BACK", "Leticia")].map { flight, destination in
                """
                {"request_id": "\(flight)", "flight_id": "\(flight)", "destination": "\(destination)", \
                "passenger_name": "Ana", "passenger_age": 30, "email": "ana@example.com"}
                """
            }
            let group = #"{"group_id": "day-trip", "requests": [\#(requests.joined(separator: ","))]}"#
            _ = try await system.client.requestGroup(Array(group.utf8), timeout: .seconds(600))
            try await body(system) { text in
                try text.write(toFile: path, atomically: false, encoding: .utf8)
                return path
            }
        }
    }

    @Test("an implausible row causes a prompt on a terminal, and stops a script")
    func implausibleRow() async throws {
        try await withTrip { system, save in
            let path = try save("flight_id,destination,departs_at,seats,base_fare\nNEW,Cali,2099-12-01 10:00,9,450")
            let schedule = "flight schedule --yes --file \(path)"
            let shown = try await system.onTerminal(schedule, typing: "n\n", status: 1)
            #expect(shown.contains("duplicate of 'OUT'") && shown.contains("$8,450.00"), "\(shown)")
            #expect(try await system.onTerminal(schedule, typing: "y\n").contains("1 new"))
            _ = try save("flight_id,base_fare\nNEW,460")
            #expect(try await system.command(schedule, "--json", status: 1).contains("Warning: line 2"))
            try await system.command(schedule, "--force")
            #expect(try await system.command("destination set Cali --base-fare 400000").contains("their own fare"))
            #expect(try await system.command("flight show NEW").contains("$8,460.00"))
        }
    }

    @Test("a trip is listed if a delay breaks it, but not if both of its flights move")
    func brokenTrips() async throws {
        try await withTrip { system, save in
            let schedule = "flight schedule --yes --move-passengers --file"
            for day in ["2099-12-05", "2099-12-02"] {
                let path = try save("flight_id,departs_at\nOUT,\(day) 10:00\nBACK,\(day) 18:00")
                #expect(try await !system.command(schedule, path).contains("day-trip"))
            }
            #expect(
                try await system.command(schedule, save("flight_id,departs_at\nOUT,2099-12-03 10:00")).contains(
                    "day-trip"))
            try await system.command("flight schedule OUT --departs 2099-12-02T10:00")
            let delay = try await system.command(
                "flight schedule OUT --departs 2099-12-02T22:00 --arrives", "2099-12-03 06:35 +1")
            #expect(delay.contains("day-trip") && delay.contains("06:35"), "\(delay)")
        }
    }

    @Test("the preview of a flight's cancellation shows the held seats of the alternative flight")
    func heldSeats() async throws {
        try await withTrip { system, _ in
            try await system.command("flight schedule NEXT --destination Cali --departs 2099-12-01T12:00 --seats 2")
            _ = try await system.client.ask(SeatHold(holdID: "cart", flights: [.init(flightID: "NEXT", seats: 2)]))
            let preview = try await system.command("flight cancel OUT --move-to NEXT")
            #expect(preview.contains("2 held seats") && preview.contains("--sale-ends"), "\(preview)")
        }
    }
}
