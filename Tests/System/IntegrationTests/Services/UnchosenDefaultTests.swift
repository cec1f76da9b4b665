import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Fares and times that nobody has chosen", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct UnchosenDefaultTests {
    private static let euros = ["CURRENCY": "EUR", "REPORT_TIME_ZONE": ""]
    private static let fare = "--base-fare 90 --tax 12 --pet-tax 40"

    /// Runs `bookings` without the settings of the services.
    /// - Parameter file: the contents of a file, whose path becomes the last argument.
    @discardableResult
    private func bookings(_ line: String, file: String? = nil, on system: TestSystem, zone: String = "") async throws
        -> (status: Int32, text: String)
    {
        let path = "\(TestEnvironment.folder)/\(system.name).csv"
        try file?.write(toFile: path, atomically: false, encoding: .utf8)
        let done = try await run(
            TestEnvironment.binaries + "/bookings",
            line.split(separator: " ").map(String.init) + (file == nil ? [] : [path]) + [
                "--timeout", "\(hangSeconds)",
            ],
            environment: ["AMQP_URL": system.amqpURL, "CURRENCY": "", "REPORT_TIME_ZONE": zone])
        return (done.status, done.output + done.errors)
    }

    @Test("a new database has no destinations")
    func noSamples() async throws {
        try await TestSystem.with(["booking-intake", "pricing"], environment: ["SAMPLE_DESTINATIONS": ""]) { system in
            let outcome = try await system.book(SampleRequest())
            #expect(outcome.reason == .unknownDestination)
        }
    }

    @Test("in euros, every command refuses a local time, and says what to set")
    func refusals() async throws {
        try await TestSystem.with(["booking-intake"], environment: Self.euros) { system in
            try await bookings("destination set Porto \(Self.fare)", on: system)
            let schedule = "flight schedule F --origin Madrid --destination Porto --seats 9 --yes --departs"
            let exact = "2041-03-15T06:00:00Z"
            let timetable = "flight_id,origin,destination,seats,departs_at,arrives_at\nF,Madrid,Porto,9,"
            let history = "passenger_name,passenger_age,email,destination,total_price,confirmed_at\n"
            let cases: [(String, String?)] = [
                ("\(schedule) 2041-03-15T07:00", nil),
                ("\(schedule) \(exact) --arrives 2041-03-15T09:00", nil),
                ("\(schedule) \(exact) --sale-ends 2041-03-15T05:00", nil),
                (
                    "request --name Ana --age 30 --email a@example.com --destination Porto --expires 2041-03-15T07:00",
                    nil
                ),
                ("flight schedule --yes --force --file", timetable + "2041-03-15 07:00,\n"),
                ("flight schedule --yes --force --file", timetable + "\(exact),09:00\n"),
                ("flight schedule --yes --force --file", timetable + "\(exact),09:00 +1\n"),
                ("import --history --yes", history + "Ana Ruiz,30,a@example.com,Porto,102,2024-03-15 07:00\n"),
                (
                    "import --history --yes --dates dmy",
                    history + "Ana Ruiz,30,a@example.com,Porto,102,1/3/2024 07:00\n"
                ),
            ]
            for (line, file) in cases {
                let (status, text) = try await bookings(line, file: file, on: system)
                #expect(status != 0 && text.contains("REPORT_TIME_ZONE"), "\(line) \(file ?? ""): \(text)")
            }
            #expect(try await system.ask("query.flight", #"{"flight_id": "F"}"#).code == .notFound)
            let sale = history + "Ana Ruiz,30,a@example.com,Porto,102,2024-03-15 07:00\n"
            let imported = try await bookings("import --history --yes --time-zone UTC+1", file: sale, on: system)
            #expect(imported.status == 0, "\(imported.text)")
        }
    }

    @Test("in euros, a place's zone or the command's zone is enough, and other flights are shown in UTC")
    func choices() async throws {
        try await TestSystem.with(["booking-intake", "stats"], environment: Self.euros) { system in
            try await bookings("destination set Porto \(Self.fare)", on: system)
            try await bookings("destination set Madrid \(Self.fare) --time-zone Europe/Madrid", on: system)
            let schedule = "flight schedule --destination Porto --seats 9 --yes --departs 2041-03-15T07:00"
            let fromMadrid = try await bookings("\(schedule) A --origin Madrid", on: system)
            #expect(fromMadrid.status == 0 && fromMadrid.text.contains("07:00 UTC+1"), "\(fromMadrid.text)")
            #expect(try await bookings("\(schedule) B", on: system, zone: "Europe/Athens").status == 0)
            let list = try await bookings("flight list", on: system).text
            #expect(list.contains("05:00 UTC") && !list.contains("UTC−5"), "\(list)")
            let page = try await system.replicas(of: "stats")[0].ask("/flights?from=2041-03-15&lang=en").body
            #expect(page.contains("07:00 (Madrid time)") && page.contains("05:00 (UTC)"))
        }
    }
}
