import CarameloSupport
import Foundation
import Testing

@Suite(
    "`bookings` while booking-intake is slow or down",
    .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct SlowLookupTests {
    private let madrid = ["CURRENCY": "EUR", "REPORT_TIME_ZONE": "Europe/Madrid"]
    private let schedule = "flight schedule --destination Cali --seats 9"

    /// Runs `bookings` without the settings of the services.
    @discardableResult
    private func bookings(_ line: String, on system: TestSystem, status: Int32 = 0) async throws -> String {
        let done = try await run(
            TestEnvironment.binaries + "/bookings", line.split(separator: " ").map(String.init),
            environment: ["AMQP_URL": system.amqpURL, "CURRENCY": "", "REPORT_TIME_ZONE": ""])
        #expect(done.status == status, "\(line): \(done.output)\(done.errors)")
        return done.output + done.errors
    }

    /// Writes a list with a passenger whose age depends on the departure of flight A, and returns its path.
    private func list(on system: TestSystem) throws -> String {
        let path = "\(TestEnvironment.folder)/\(system.name).csv"
        try "name,date of birth,email,destination,flight_id\nEva Gil,2020-01-01,eva@example.com,Cali,A\n"
            .write(toFile: path, atomically: true, encoding: .utf8)
        return path
    }

    private func importing(on system: TestSystem) throws -> String {
        "import \(try list(on: system)) --no-wait --doubles"
    }

    @Test("a delay of several seconds changes no time zone, check or age")
    func slow() async throws {
        try await TestSystem.with(["booking-intake", "pricing"], environment: madrid) { system in
            try await bookings("destination set Cali --base-fare 90 --tax 10 --pet-tax 30", on: system)
            for flight in ["A", "B"] {
                try await bookings("\(schedule) \(flight) --departs 2099-01-01T10:00Z", on: system)
                try await bookings(
                    "request --id \(flight) --name Ana --age 30 --email ana@example.com --flight \(flight)", on: system)
            }

            let intake = system.replicas(of: "booking-intake")[0]
            intake.signal(SIGSTOP)
            async let local = bookings("\(schedule) C --departs 2099-01-01T10:00", on: system)
            async let past = bookings("\(schedule) D --departs 2020-01-01T10:00Z", on: system, status: 1)
            async let json = bookings("\(schedule) D --departs 2020-01-01T10:00Z --json", on: system, status: 1)
            async let typo = bookings("destination set cali --base-fare 9 --tax 1 --pet-tax 3", on: system, status: 1)
            async let secondSeat = bookings("change A --flight B --json", on: system, status: 1)
            async let imported = bookings(importing(on: system), on: system)
            try await Task.sleep(for: .seconds(8))
            intake.signal(SIGCONT)

            #expect(try await local.contains("10:00 UTC+1"))
            for text in try await [past, json] { #expect(text.contains("11:00 UTC+1"), "\(text)") }
            #expect(try await typo.contains(#"looks like "Cali""#))
            #expect(try await secondSeat.contains("possible_duplicate"))
            _ = try await imported
            try await eventually("Eva is stored") { try await system.bookings("passenger_name = 'Eva Gil'") == 1 }
            #expect(try await system.stored("SELECT max(passenger_age) FROM bookings") == 79)
        }
    }

    @Test("a dry run waits for a broker that is slow to accept the connection")
    func slowBroker() async throws {
        try await TestSystem.with(["booking-intake"], environment: madrid) { system in
            var url = try #require(URLComponents(string: system.amqpURL))
            let address = try await MovingAddress(to: try #require(url.port))
            defer { address.close() }
            url.port = address.port
            let line = "import \(try list(on: system)) --dry-run --json --url \(try #require(url.string))"

            address.setSilent(true)
            async let summary = bookings(line, on: system)
            try await Task.sleep(for: .seconds(3))
            address.setSilent(false)
            #expect(try await summary.contains(#""currency":"EUR""#))
        }
    }

    @Test("without a reply, no zone, currency or age is assumed, and no check is skipped unasked")
    func down() async throws {
        try await TestSystem.with(["pricing"], environment: madrid) { system in
            let departs = "\(schedule) A --departs"
            let cases: [(line: String, status: Int32, text: String)] = [
                ("\(departs) 2099-01-01T10:00", 2, "the time zone is unknown. Nothing was sent"),
                ("\(departs) 2099-01-01T10:00Z --base-fare $90", 2, "the currency is unknown. Nothing was sent"),
                ("\(departs) 2099-01-01T10:00Z --base-fare 90", 2, "may still take effect"),
                ("\(departs) 2020-01-01T10:00Z", 1, "1 January 2020, 10:00 UTC."),
                ("change A --flight B --json", 2, "Nothing was sent; --doubles"),
                ("change A --flight B --json --doubles", 1, "unaccepted_warning"),
                ("change A --flight B --json --doubles --yes", 2, "may still take effect"),
                ("cancel A --json", 1, "trip could not be looked up"),
                ("\(departs) 2099-01-01T10:00Z --origin Pasto", 1, "route could not be looked up"),
                ("destination set Cali --base-fare 9 --tax 1 --pet-tax 3", 1, "destinations could not be looked up"),
                (try importing(on: system), 2, "query.flight"),
            ]
            try await withThrowingDiscardingTaskGroup { group in
                for (line, status, expected) in cases {
                    group.addTask {
                        let text = try await bookings("\(line) --timeout 10", on: system, status: status)
                        #expect(text.contains(expected), "\(line): \(text)")
                    }
                }
            }
        }
    }
}
