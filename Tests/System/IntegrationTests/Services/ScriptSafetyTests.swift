import CarameloSupport
import Foundation
import Testing

@Suite("`bookings` in a script", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ScriptSafetyTests {
    private let ana = "request --name Ana --age 30 --email ana@example.com"

    private func schedule(_ flights: String..., in system: TestSystem) async throws {
        for (index, flight) in flights.enumerated() {
            try await system.command(
                "flight schedule \(flight) --destination Cali --seats 9 --departs 2099-01-0\(index + 1)T10:00Z")
        }
    }

    @Test("every warning stops the command until --yes accepts it", arguments: ["", "--json"])
    func warnings(format: String) async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            try await schedule("A", "B", in: system)
            try await system.command("\(ana) --id g --flight A --with Eva,7 --with Leo,8")
            let tables = ["bookings", "flights", "destinations"].map {
                "(SELECT sum(hashtext(t::text)) FROM \($0) t)"
            }
            let fingerprint = "SELECT (\(tables.joined(separator: " + ")))::bigint"
            for line in [
                "change g.2 --flight B", "trip move g --passenger Leo --to B", "cancel g.3",
                "trip change g --email ana@example", "request --name Li --age 30 --email li@example --flight A",
                "\(ana) --flight B --flight A --doubles",
                "flight schedule C --destination Cali --seats 9 --departs 2020-01-01T10:00Z",
                "destination set cali --base-fare 1000 --tax 10 --pet-tax 1",
            ] {
                let before = try await system.stored(fingerprint)
                let stopped = try await system.command("\(line) \(format)", status: 1)
                #expect(stopped.contains("Warning: ") && stopped.contains("add --yes"), "\(line): \(stopped)")
                #expect(stopped.contains(#""code":"unaccepted_warning""#) == !format.isEmpty, "\(line): \(stopped)")
                #expect(try await system.stored(fingerprint) == before, "\(line)")
                try await system.command("\(line) \(format) --yes")
                #expect(try await system.stored(fingerprint) != before, "\(line)")
            }
        }
    }

    @Test("a timetable with a warning needs --force, and an empty cell removes a value")
    func timetable() async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            let path = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).csv").path
            defer { try? FileManager.default.removeItem(atPath: path) }
            func write(fare: String) throws {
                let text = "flight_id,destination,departs_at,seats,base_fare\nA,Cali,2099-01-01 10:00,9,\(fare)\n"
                try text.write(toFile: path, atomically: true, encoding: .utf8)
            }
            let apply = "flight schedule --file \(path) --yes"
            try write(fare: "450")
            for line in [apply, apply + " --json"] {
                #expect(try await system.command(line, status: 1).contains("add --force"))
            }
            #expect(try await system.stored("SELECT count(*) FROM flights") == 0)
            try await system.command(apply + " --force")
            #expect(try await system.stored("SELECT count(base_fare) FROM flights") == 1)
            try write(fare: "")
            try await system.command(apply)
            #expect(try await system.stored("SELECT count(base_fare) FROM flights") == 0)
        }
    }

    @Test("an erasure before the flight needs --force")
    func erasure() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "dead-letter"]) { system in
            try await schedule("A", in: system)
            try await system.command("\(ana) --id ana --flight A")
            #expect(try await system.command("forget ana@example.com --yes", status: 1).contains("add --force"))
            #expect(try await system.command("status ana --json").contains("ana@example.com"))
            try await system.command("forget ana@example.com --force")
            #expect(try await !system.command("status ana --json").contains("ana@example.com"))
        }
    }

    @Test("digits need --by unless a terminal asks, although no id consists of digits")
    func digits() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            try await system.command("\(ana) --id ana --destination Cali")
            for line in ["cancel 1", "change 1 --name Eva", "resend 1", "comment 1 Good", "trip cancel 1"] {
                for option in ["", "--yes", "--json"] {
                    #expect(try await system.command("\(line) \(option)", status: 64).contains("--by number"))
                }
                try await system.onTerminal("\(line) --yes", typing: "y\n", status: 64)
                let asked = try await system.onTerminal(line, typing: "n\n", status: 1)
                #expect(asked.contains("Ana") && asked.contains("[y/N]"), "\(asked)")
            }
            for line in ["status 1", "trip show 1", "trip cancel 1 --dry-run", "cancel 1 --by number"] {
                try await system.command(line)
            }
            try await system.command("status ana", status: 1)
        }
    }

    @Test("a flown booking is refunded only with --force", arguments: ["cancel g.1", "cancel g --group"])
    func flown(line: String) async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            try await schedule("A", in: system)
            try await system.command("\(ana) --id g --flight A --with Luis,40")
            try await system.command("flight schedule A --departs 2020-01-01T10:00Z --force")
            for option in ["", "--yes", "--json"] {
                #expect(try await system.command("\(line) \(option)", status: 1).contains("--force"))
            }
            try await system.command("status g.1")
            try await system.command("\(line) --force")
            try await system.command("status g.1", status: 1)
        }
    }

    @Test("a booking without a flight to a destination that has flights is explained")
    func missingFlight() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let quote = "quote --destination Cali"
            #expect(try await !system.command(quote).contains("--flight"))
            try await schedule("A", in: system)
            #expect(try await system.command(quote).contains("needs --flight"))
            for line in ["\(ana) --destination Cali", "\(ana) --destination Cali --with Eva,7"] {
                #expect(try await system.command(line, status: 1).contains("add --flight"))
            }
            let path = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).csv").path
            defer { try? FileManager.default.removeItem(atPath: path) }
            try "passenger_name,passenger_age,email,destination\nLi Wu,30,li@example.com,Cali\n"
                .write(toFile: path, atomically: true, encoding: .utf8)
            #expect(try await system.command("import \(path)", status: 1).contains("needs a seat on a flight"))
        }
    }

    @Test("resend refuses an unknown or pending booking itself, instead of leaving a command in the inbox")
    func resend() async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            try await system.command("\(ana) --id ana --destination Cali --no-wait")
            try await eventually("the request is stored") {
                try await system.stored("SELECT count(*) FROM bookings") == 1
            }
            #expect(try await system.command("resend ana --json", status: 1).contains("not_confirmed"))
            #expect(try await system.command("resend eva --json", status: 1).contains("not_found"))
            #expect(try await system.storedCommands() == 0)
        }
    }
}
