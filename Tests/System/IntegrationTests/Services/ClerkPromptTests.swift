import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Prompts and warnings in the CLI", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ClerkPromptTests {
    @Test("a departure is in local time, can be changed alone, and needs confirmation if it is in the past")
    func departure() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            try await system.command("flight schedule AV1 --seats 9", status: 64)
            try await system.command("flight schedule AV1 --destination Cali --seats 9 --departs", "2099-12-31 21:00")
            #expect(try await system.command("flight show AV1 --json").contains("2100-01-01T02:00:00.000Z"))
            #expect(try await system.command("flight list").contains("2099-12-31 21:00 UTC−5"))
            try await system.command(
                "request --name Ana --age 30 --email a@example.com --destination Cali --flight AV1")
            let late = try await system.command("flight schedule AV1 --departs 2099-12-31T23:00")
            #expect(late.contains("9 seats") && late.contains("31 December 2099, 23:00 UTC−5"), "\(late)")
            #expect(late.contains("is queued for 1 passenger."), "\(late)")
            #expect(try await system.command("flight schedule AV1 --seats 5").contains("Nobody gets a mail"))
            try await system.command("flight schedule AV1 --departs 2099-12-31", status: 1)

            let past = "flight schedule AV1 --departs 2020-01-01T09:00"
            for keys in ["n\n", "\n", "\u{4}"] {
                let shown = try await system.onTerminal(past, typing: keys, status: 1)
                #expect(shown.contains("in the past") && shown.contains("Nothing was sent"), "\(shown)")
            }
            #expect(try await system.command("flight show AV1").contains("2099-12-31 23:00"))
            try await system.onTerminal(past, typing: "y\n")
            #expect(try await system.command("flight show AV1").contains("departed at 2020-01-01 09:00"))
            for (minute, option, status) in [(1, "--yes", Int32(0)), (2, "--json", 1)] {
                let line = "flight schedule AV1 --departs 2020-01-01T09:0\(minute) \(option)"
                #expect(try await !system.onTerminal(line, typing: "n\n", status: status).contains("[y/N]"))
            }
            #expect(try await system.command(past, status: 1).contains("Warning: The departure is in the past"))

            let future = "flight schedule AV1 --departs 2099-01-01T09:00"
            #expect(try await system.command(future, status: 1).contains("--force"))
            try await system.onTerminal(future + " --yes", typing: "y\n", status: 1)
            #expect(try await system.command(future + " --force").contains("1 January 2099"))
            #expect(try await system.command(past + " --force").contains("Nobody gets a mail"))
        }
    }

    @Test("a destination that resembles a stored destination causes a prompt or a suggestion")
    func destination() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let amounts = "--base-fare 1000 --tax 10 --pet-tax 1"
            let asked = try await system.onTerminal("destination set cali \(amounts)", typing: "n\n", status: 1)
            #expect(asked.contains(#"looks like "Cali""#), "\(asked)")
            for line in [
                "destination show cali", "quote --destination cali",
                "request --name Ana --age 30 --email a@example.com --destination cali",
                "flight schedule AV1 --destination cali --seats 1 --departs 2099-01-01T10:00",
            ] {
                #expect(
                    try await system.command(line, status: 1).contains(#"Did you mean "Cali"?"#))
            }
            try await system.command("destination set cali --tax 5", status: 64)
            try await system.command("destination set Cali --base-fare 210000")
            let cali = try await system.command("destination show Cali --json")
            #expect(cali.contains(#""base_fare":21000000,"tax":800000,"pet_tax":4000000"#), "\(cali)")
            #expect(try await system.command("destination set Bogota \(amounts)", status: 1).contains("Warning"))
            try await system.command("destination show Bogota", status: 1)
            try await system.command("destination set Bogota \(amounts) --yes")
            try await system.command("destination show Bogota")
        }
    }

    @Test("an id that equals another booking's number causes a prompt that names both passengers")
    func ambiguousNumber() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let trip = "--age 30 --email a@example.com --destination Cali"
            try await system.command("request --id pedro --name Pedro \(trip)")
            #expect(try await system.command("status 1").contains("Pedro"))
            try await system.command("request --id 1 --name Sara \(trip)")
            let status = try await system.command("status 1")
            #expect(status.contains("Sara, 30 years") && status.contains("1 of Pedro, add --by number"), "\(status)")
            let asked = try await system.onTerminal("cancel 1", typing: "n\n", status: 1)
            #expect(asked.contains("Booking 1 of Pedro has the id pedro"), "\(asked)")
            #expect(asked.contains("Cancel booking 2 of Sara? [y/N]"), "\(asked)")
            try await system.command("change 1 --name Sarah", status: 64)
            let changed = try await system.command("change 1 --by request --name Sarah")
            #expect(changed.contains("Name: Sara → Sarah"), "\(changed)")
            let cancelled = try await system.onTerminal("cancel 1", typing: "y\n")
            #expect(cancelled.contains("Booking 2 of Sarah is cancelled."), "\(cancelled)")
            try await system.command("status pedro")

            // The command connects twice, but can read the URL from standard input only once.
            let piped = #"echo "$1" | AMQP_URL=nonsense "$0" cancel pedro --url -"#
            let done = try await run("/bin/sh", ["-c", piped, TestEnvironment.binaries + "/bookings", system.amqpURL])
            #expect(done.status == 0, "\(done.errors)")
        }
    }

    @Test(
        "an ambiguous time and an unknown time zone are refused without contacting the broker",
        arguments: [
            ("Europe/Madrid", "03/04/2030 02:30", 1, "may be on"),
            ("Mars/Olympus", "2030-01-01 10:00", 78, "REPORT_TIME_ZONE"),
        ])
    func zones(zone: String, time: String, status: Int, problem: String) async throws {
        let done = try await run(
            TestEnvironment.binaries + "/bookings", ["flight", "schedule", "AV1", "--departs", time],
            environment: ["REPORT_TIME_ZONE": zone, "AMQP_URL": "nonsense"])
        #expect(Int(done.status) == status && done.errors.contains(problem), "\(done.errors)")
    }
}
