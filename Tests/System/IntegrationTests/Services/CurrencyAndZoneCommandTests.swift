import CarameloSupport
import Foundation
import Testing

@Suite(
    "Currency and time zones in the CLI", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct CurrencyAndZoneCommandTests {
    /// Runs `bookings` without the settings of the services.
    @discardableResult
    private func bookings(_ line: String, on system: TestSystem, zone: String = "", status: Int32 = 0) async throws
        -> String
    {
        let done = try await run(
            TestEnvironment.binaries + "/bookings", line.split(separator: " ").map(String.init),
            environment: ["AMQP_URL": system.amqpURL, "CURRENCY": "", "REPORT_TIME_ZONE": zone])
        try #require(done.status == status, "\(line): \(done.output)\(done.errors)")
        return done.output + done.errors
    }

    @Test("the command fetches both from the installation, and uses each airport's time zone")
    func euroAirline() async throws {
        let settings = ["CURRENCY": "EUR", "REPORT_TIME_ZONE": "Europe/Madrid"]
        try await TestSystem.with(["booking-intake", "pricing"], environment: settings) { system in
            func expect(_ line: String, zone: String = "", status: Int32 = 0, _ parts: String...) async throws {
                let text = try await bookings(line, on: system, zone: zone, status: status)
                #expect(parts.allSatisfy(text.contains), "\(line): \(text)")
                #expect(status != 0 || !text.contains("$") && !text.contains("UTC−5"), "\(line): \(text)")
            }
            for airport in ["Tenerife", "Madrid"] {
                try await expect("destination set \(airport) --base-fare 89,90€ --tax 10 --pet-tax 30", "EUR 89.90")
            }
            try await expect("destination set Tenerife --time-zone Atlantic/Canary", "Atlantic/Canary")
            try await expect("destination set Tenerife --time-zone Canary", status: 64, "Europe/Madrid")
            try await expect("destination set Madrid --tax $10", status: 64, "must be in EUR")
            try await expect("destination set Madrid --tax 10,000", status: 64, "thousands or decimals")
            try await expect("changes --destination Tenerife", "time zone Atlantic/Canary")

            let schedule = "flight schedule A --destination Madrid --seats 9 --departs"
            try await expect(
                "\(schedule) 2041-07-01T10:00 --origin Tenerife --arrives 2041-07-01T14:00 --yes",
                "10:00 UTC+1 (Tenerife time)", "14:00 UTC+2")
            try await expect(
                "request --id r --name Ana --age 30 --email a@example.com --destination Madrid --flight A", "EUR 99.90")
            try await expect("\(schedule) 2041-07-01T11:00 --json", zone: "Asia/Tokyo")
            try await expect("flight show A --json", "2041-07-01T10:00:00")
            try await expect("flight show A", zone: "Asia/Tokyo", "11:00 UTC+1", "22:00 UTC+9")
            try await expect("flight list", "2041-07-01 11:00 UTC+1", "2041-07-01 15:00 UTC+2", "EUR 99.90")
            for line in ["status r", "find Ana", "trip show r", "sales --by flight", "sales --output -"] {
                try await expect(line, "11:00 UTC+1")
            }
            try await expect("status r", "2041-07-01 10:00")
            try await expect("\(schedule) 2041-03-31T01:30", status: 1, "does not exist in Atlantic/Canary")
            try await expect("\(schedule) 2041-10-27T01:30", status: 1, "comes twice")
        }
    }

    @Test("warnings name an airport without a time zone, and the flights whose local times a new zone changes")
    func airportsWithoutZones() async throws {
        try await TestSystem.with(["booking-intake"], environment: ["REPORT_TIME_ZONE": "Europe/Madrid"]) { system in
            func output(_ line: String) async throws -> String { try await bookings(line, on: system) }
            let amounts = "--base-fare 90 --tax 10 --pet-tax 30"
            let schedule = "flight schedule A --destination Cali --seats 9 --departs 2041-07-01T11:00"
            #expect(try await !output("\(schedule) --origin Porto").contains("Warning"))
            let unused = try await output("destination set Tenerife \(amounts) --time-zone Atlantic/Canary")
            #expect(!unused.contains("Warning"))

            let corrected = try await output("\(schedule) --origin tenerife --yes")
            #expect(corrected.contains("11:00 UTC+1 (Tenerife time)") && !corrected.contains("no time zone"))
            #expect(try await !output("\(schedule)Z --origin Porto").contains("Warning"))
            let unknown = try await output("\(schedule) --arrives 2041-07-01T15:00 --json --yes")
            #expect(unknown.contains("'Porto' has no time zone, so its times are read as Europe/Madrid"))
            #expect(unknown.contains("'Cali' has no time zone"))

            let origin = try await output("destination set Porto \(amounts) --time-zone Europe/Lisbon --yes")
            #expect(origin.contains("A will depart at 2041-07-01 10:00 UTC+1 instead of 2041-07-01 11:00 UTC+2"))
            let destination = try await output("destination set Cali --time-zone America/Bogota --yes")
            #expect(destination.contains("A will arrive at 2041-07-01 08:00 UTC−5 instead of 2041-07-01 15:00 UTC+2"))
        }
    }
}
