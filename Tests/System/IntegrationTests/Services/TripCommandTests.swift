import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Trips at the command line", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct TripCommandTests {
    /// Runs `body` with the group `family`. Marta and Eva have the bookings 1 and 2 on OUT, and 3 and 4 on BACK. Each
    /// seat costs 100,000, except on DEAR. AFTER departs later than BACK.
    private func withFamily(_ body: (TestSystem) async throws -> Void) async throws {
        try await TestSystem.with(["booking-intake", "pricing"], hasBrokerUsers: false) { system in
            for (id, day, fare) in [("OUT", 1, 100), ("DEAR", 2, 150), ("BACK", 5, 100), ("AFTER", 9, 100)] {
                try await system.command(
                    "flight schedule \(id) --destination \(id == "BACK" ? "Leticia" : "Cali") --seats 2 "
                        + "--departs 2099-12-0\(day)T10:00 --base-fare \(fare)000 --tax 0")
            }
            let members = [
                ("a1", "Marta", 34, "OUT"), ("a2", "Eva", 1, "OUT"), ("b1", "Marta", 34, "BACK"),
                ("b2", "Eva", 1, "BACK"),
            ]
            let requests = members.map { id, name, age, flight in
                """
                {"request_id": "\(id)", "passenger_name": "\(name)", "passenger_age": \(age), \
                "email": "wrong@example.com", "flight_id": "\(flight)", \
                "destination": "\(flight == "BACK" ? "Leticia" : "Cali")"}
                """
            }
            let group = #"{"group_id": "family", "requests": [\#(requests.joined(separator: ","))]}"#
            _ = try await system.client.requestGroup(Array(group.utf8), timeout: .hang)
            try await body(system)
        }
    }

    /// Returns a property of each confirmed booking of the family, in order of booking number.
    private func confirmed<Value>(_ value: (BookingOutcome) -> Value?, in system: TestSystem) async throws -> [Value] {
        let line = try await system.command("trip show family --json")
        return try JSON.decode(TripBookings.self, from: Array(line.utf8)).confirmed.compactMap(value)
    }

    @Test("a trip is found by a number or an id, and corrected as a whole")
    func correction() async throws {
        try await withFamily { system in
            for name in ["3", "a2", "family"] {
                let shown = try await system.command("trip show \(name)")
                #expect(shown.contains("group family: 4 confirmed bookings, $400,000.00"), "\(shown)")
            }
            try await system.command("trip show 99", status: 2)
            try await system.command("trip show family --publisher other", status: 2)
            try await system.command(
                "request --id 3 --name Sara --age 30 --email s@example.com --destination Cartagena")
            #expect(
                try await system.command("trip show 3", status: 64).contains("--by request for booking 5 of Sara"))

            try await system.command("trip change 3 --by number --email marta@example.com")
            #expect(try await Set(confirmed(\.email, in: system)) == ["marta@example.com"])
            #expect(try await system.command("trip cancel 1", status: 64).contains("add --by number"))
            try await system.command("trip change family --name Evita", status: 64)
            try await system.command("trip change family --passenger 2 --name Evita")
            #expect(try await confirmed(\.passengerName, in: system) == ["Marta", "Evita", "Marta", "Evita"])
            #expect(try await system.command("trip change a1 --passenger 2 --name Evita --json") == "{\"ok\":true}\n")
        }
    }

    @Test("a leg moves as a whole, a missed flight is rebooked, and a flown leg is not cancelled")
    func moveAndCancel() async throws {
        try await withFamily { system in
            let asked = try await system.onTerminal("trip move 1 --to DEAR", typing: "n\n", status: 1)
            #expect(asked.contains("costs $100,000.00 more") && asked.contains("[y/N]"), "\(asked)")
            try await system.command("flight schedule DEAR --seats 1")
            #expect(try await system.command("trip move a1 --to DEAR --yes", status: 1).contains("The flight is full"))
            #expect(try await confirmed(\.flightID, in: system) == ["OUT", "OUT", "BACK", "BACK"])
            #expect(try await system.onTerminal("trip move 1 --to AFTER", typing: "y\n").contains("out of order"))
            try await system.command("trip move a1 --to OUT --yes")
            #expect(try await system.command("trip move a1 --leg AFTER --to OUT").contains("Nothing to do"))

            try await system.command("flight schedule OUT --departs 2020-01-01T10:00 --force")
            try await system.command("trip move a1 --passenger marta --to DEAR", status: 1)
            try await system.command("trip move a1 --passenger marta --to DEAR --leg OUT --yes")
            try await system.command("trip cancel a1 --leg OUT", status: 1)
            try await system.command("trip cancel 1 --dry-run")
            #expect(try await confirmed(\.flightID, in: system) == ["DEAR", "OUT", "BACK", "BACK"])
            for _ in 1...2 { try await system.command("trip cancel 1 --by number") }
            #expect(try await confirmed(\.requestID, in: system) == ["a2"])
        }
    }

    @Test("an exchange charges the difference once")
    func exchange() async throws {
        try await withFamily { system in
            let exchange = "trip exchange family --to DEAR"
            #expect(try await system.command("\(exchange) --dry-run --json").contains(#""difference":10000000"#))
            try await system.command("\(exchange) --expected-total 200000", status: 1)
            try await system.command("flight schedule DEAR --seats 1")
            #expect(try await system.command(exchange, status: 1).contains("rejected: the flight is full."))
            try await system.command("flight schedule DEAR --seats 2")
            #expect(try await system.command("\(exchange) --expected-total 300000").contains("pays $100,000.00"))
            #expect(try await system.command(exchange).contains("Nothing to do"))
            #expect(try await confirmed(\.flightID, in: system) == ["BACK", "BACK", "DEAR", "DEAR"])

            let old = try await system.command("status a2", status: 1)
            #expect(old.contains("exchanged for a new booking") && old.contains(/Group +family/), "\(old)")
            let successor = try #require(old.firstMatch(of: /Replaced by +(\S+)/)?.1)
            #expect(try await system.command("status \(successor)").contains(/Replaces +a2/))

            try await system.command("trip exchange a1 --pet", status: 64)
            #expect(try await system.command("trip exchange a1 --pet --passenger marta").contains("pays $100,000.00"))
            #expect(try await confirmed(\.hasPet, in: system) == [false, false, true, true])
        }
    }

    @Test("a command for one booking stops if it splits a trip or cancels a flown leg, and prompts on a terminal")
    func singleCommands() async throws {
        try await withFamily { system in
            let move = "change a1 --flight DEAR"
            let asked = try await system.onTerminal(move, typing: "n\n", status: 1)
            #expect(asked.contains("Eva (2)") && asked.contains("trip move 1 --leg OUT --to DEAR"), "\(asked)")
            #expect(try await system.command(move, status: 1).contains("Warning: Other bookings keep the flight OUT"))
            try await system.command(move, "--yes")
            try await system.command("flight schedule OUT --departs 2020-01-01T10:00 --force")
            for line in ["cancel a2", "cancel family --group"] {
                let shown = try await system.onTerminal(line, typing: "n\n", status: 1)
                #expect(shown.contains("has departed (OUT)") && shown.contains("bookings trip cancel 2"), "\(shown)")
            }
            #expect(try await confirmed(\.flightID, in: system) == ["DEAR", "OUT", "BACK", "BACK"])

            // A login that may not query trips.
            let permissions =
                #"{"exchange": "bookings", "write": "^(booking\\..*|query\\.(booking|flight))$", "read": ".*"}"#
            try await system.broker("PUT", "topic-permissions/\(system.name)/guest", permissions)
            try await system.command("trip show family", status: 69)
            let stopped = try await system.command("cancel b2", status: 1)
            #expect(stopped.contains("needs the login") && stopped.contains("could not be looked up"), "\(stopped)")
            #expect(try await system.command("cancel b2 --yes").contains("is cancelled"))
        }
    }

    @Test("the preview of a flight's cancellation shows each passenger's new flight")
    func severalAlternatives() async throws {
        try await withFamily { system in
            try await system.command("flight schedule OUT --seats 3")
            try await system.command(
                "request --name Sara --age 30 --email s@example.com --destination Cali --flight OUT")
            let short = try await system.command("flight cancel OUT --move-to DEAR")
            #expect(short.contains(/be cancelled +5 +Sara/) && short.contains("look for more flights"), "\(short)")
            let cancel = "flight cancel OUT --move-to DEAR --move-to AFTER"
            let preview = try await system.command(cancel)
            #expect(preview.contains(/2 +Eva +DEAR/) && preview.contains(/5 +Sara +AFTER/), "\(preview)")
            #expect(!preview.contains("look for more flights"), "\(preview)")
            try await system.command(cancel, "--yes")
            #expect(try await system.command("flight passengers AFTER").contains("Sara"))
        }
    }
}
