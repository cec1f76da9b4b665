import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("The command `bookings tariff`", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct TariffCommandTests {
    private static let services = ["booking-intake", "pricing"]

    /// Writes a file, and returns its path.
    private func file(_ text: String, named name: String = "tariff.csv", _ system: TestSystem) throws -> String {
        let path = "\(TestEnvironment.folder)/\(system.name)-\(name)"
        try text.write(toFile: path, atomically: true, encoding: .utf8)
        return path
    }

    /// Schedules FRI and TUE, which depart on those days.
    private func scheduleFlights(_ system: TestSystem) async throws {
        for (id, day) in [("FRI", "2041-03-15"), ("TUE", "2041-03-19")] {
            try await system.command("flight schedule \(id) --destination Leticia --seats 10 --departs \(day)T10:00")
        }
    }

    private func price(of flight: String, _ system: TestSystem) async throws -> Int? {
        try await system.client.ask(FlightQuery(flightID: flight)).get().totalPrice
    }

    private func expect(_ text: String, has parts: String..., sourceLocation: SourceLocation = #_sourceLocation) {
        #expect(parts.allSatisfy(text.contains), "\(text)", sourceLocation: sourceLocation)
    }

    @Test("a preview changes nothing, --yes puts the prices on sale, and clear restores the former prices")
    func previewSetAndClear() async throws {
        try await TestSystem.with(Self.services) { system in
            try await scheduleFlights(system)
            let former = try await price(of: "FRI", system)
            let path = try file(
                """
                name;destination;weekdays;base_fare;tax;percent;promotion
                Base;leticia;fri sat;450.000;20.000;;
                Weekend;Leticia;Fri, Sun;;;+12,5 %;5
                Mondays;Leticia;lunes;;;-5;
                """, system)
            expect(
                try await system.command("tariff set", path), has: "added 'Weekend'", "1 of 2 flights", "$526,250.00",
                "'Mondays' affects no flight", "promotion_discount", "add --yes")
            expect(try await system.command("tariff set --json", path), has: #""changed":1"#, #""added":[{"#)
            #expect(try await price(of: "FRI", system) == former)

            expect(try await system.command("tariff set --yes", path), has: "3 rules (revision 1)", "on sale")
            #expect(try await price(of: "FRI", system) == 52_625_000)
            expect(try await system.command("tariff show"), has: "Weekend", "percent +12.5 %", "weekdays fri sun")

            let empty = try file("name,percent\n", named: "empty.csv", system)
            expect(try await system.command("tariff set --yes", empty, status: 1), has: "tariff clear")
            expect(try await system.command("tariff clear"), has: "removed 'Base'", "1 of 2 flights")
            #expect(try await price(of: "FRI", system) == 52_625_000)
            expect(try await system.command("tariff clear --yes --json"), has: #""ok":true"#, #""revision":2"#)
            #expect(try await price(of: "FRI", system) == former)

            let changes = try await system.command("changes --tariff")
            #expect(changes.hasPrefix("revision 2, set by \(system.login) at "), "\(changes)")
            expect(changes, has: "removed 'Weekend'", "revision 1, set by", "added 'Weekend'")
            #expect(try await system.command("changes --tariff --json").split(separator: "\n").count == 2)
        }
    }

    @Test("a percentage that may be a fraction is loaded only with --force")
    func doubtfulPercentage() async throws {
        try await TestSystem.with(Self.services) { system in
            let path = try file("name,tax_percent\nVAT,0.19\n", system)
            expect(try await system.command("tariff set --yes", path, status: 1), has: "not as 19 %", "add --force")
            expect(try await system.command("tariff set --yes --json", path, status: 1), has: "unaccepted_warning")
            expect(try await system.command("tariff set --yes --force", path), has: "(revision 1)")

            let clear = try file("name,tax_percent,sold_until\nLevy,0.5 %,2041-03-01\n", system)
            expect(try await system.command("tariff set --yes", clear), has: "includes that day", "(revision 2)")
        }
    }

    @Test("an export loads again, until the tariff has changed")
    func exports() async throws {
        try await TestSystem.with(Self.services) { system in
            let first = try file("name,destination,base_fare,round_to\nBase,Leticia,450000,500\n", system)
            try await system.command("tariff set --yes", first)
            var exports = [try file(await system.command("tariff show --json"), named: "shown.json", system)]
            for format in ["csv", "xlsx", "json"] {
                let path = try file("", named: "export.\(format)", system)
                try await system.command("tariff show --output", path)
                exports.append(path)
            }
            for path in exports { expect(try await system.command("tariff set", path), has: "nothing to change") }

            try await system.command("tariff set --yes", file("name,percent\nRaise,40\n", system))
            for path in exports {
                expect(
                    try await system.command("tariff set --yes", path, status: 1), has: "exported from revision 1",
                    "added 'Raise'", "--replaces 2")
            }
            expect(try await system.command("tariff set --json", exports[1], status: 1), has: "tariff_changed")
            try await system.command("tariff set --yes --replaces 1", exports[1], status: 1)
            try await system.command("tariff set --yes --replaces 2", exports[1])
            let tariff = try await system.client.ask(TariffQuery()).get()
            #expect(tariff.revision == 3 && tariff.roundTo == 50_000 && tariff.rules.map(\.baseFare) == [45_000_000])
        }
    }

    @Test("an unknown place is reported with its line")
    func unknownPlace() async throws {
        try await TestSystem.with(Self.services) { system in
            let path = try file("name,destination,percent\nA,Leticia,5\n\nB,Letica,5\n", system)
            for line in ["tariff set", "tariff set --yes"] {
                expect(
                    try await system.command(line, path, status: 1), has: "line 4: destination 'Letica'",
                    "did you mean 'Leticia'?")
            }
            expect(try await system.command("tariff set --json", path, status: 1), has: #""line":4"#, #""ok":false"#)
            #expect(try await system.client.ask(TariffQuery()).get().revision == 0)
        }
    }

    @Test("without pricing, the tariff is reported as stored, and goes on sale when pricing starts")
    func withoutPricing() async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            try await scheduleFlights(system)
            let path = try file("name,base_fare,tax\nAll,1000,10\n", system)
            // On a slow machine, the short timeout can end the command before the tariff is stored.
            try await eventually("a report that the tariff is stored") {
                try await system.command("tariff set --yes --timeout 2", path, status: 2).contains(
                    "not yet fully on sale")
            }
            expect(try await system.command("tariff show"), has: "pricing has not yet priced")
            try system.start("pricing")
            try await eventually("the new price") { try await price(of: "FRI", system) == 101_000 }
        }
    }
}
