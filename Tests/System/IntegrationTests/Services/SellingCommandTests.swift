import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Selling with the CLI and the library", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct SellingCommandTests {
    private let request = "request --name Ana --age 30 --email ana@example.com --destination Cali --flight AV1"

    @Test("a timetable is previewed, applied, searched, sold and exported")
    func timetable() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let path = "\(TestEnvironment.folder)/\(system.name).csv"
            defer { try? FileManager.default.removeItem(atPath: path) }
            let schedule = "flight schedule --file \(path)"
            let season = """
                flight_id,origin,destination,departs_at,seats,base_fare,tax
                AV1,Pasto,Cali,2099-12-01 14:30,4,100000,5000
                AV2,Neiva,Cali,2099-12-01 16:30,4,,

                """
            try (season + "AV3,,Lima,2099-12-01 18:30,4,,").write(toFile: path, atomically: false, encoding: .utf8)
            #expect(try await system.command(schedule, "--yes", status: 1).contains("line 4, 'AV3'"))
            try season.write(toFile: path, atomically: false, encoding: .utf8)
            #expect(try await system.command(schedule).contains("2 new"))
            #expect(try await system.command(schedule, "--yes").contains("2 new"))
            let found = try await system.command("flight list --origin Pasto --seats 4")
            #expect(found.contains("$105,000.00") && !found.contains("AV2"), "\(found)")

            #expect(try await system.command("\(request) --expected-total 99000", status: 1).contains("$105,000.00"))
            try await system.command("\(request) --id r --expected-total 105000 --phone 3001234567")
            #expect(try await system.command("change r --flight AV2", status: 1).contains("different origin"))
            try await system.command("flight schedule AV1 --departs 2099-12-01T15:00 --remove tax")
            #expect(try await system.command(schedule, "--yes", status: 1).contains("--move-passengers"))
            #expect(try await system.command(schedule, "--yes", "--move-passengers").contains("tax none → $5,000.00"))
            #expect(try await system.command("flight cancel AV1 --yes").contains("3001234567"))
            #expect(try await system.command(schedule, "--yes").contains("stays cancelled"))

            try await system.command("flight schedule AV2 --sale-ends 2020-01-01T00:00")
            try await system.command("flight list --output", path)
            #expect(try await system.command(schedule, "--yes").contains("2 unchanged"))
            try "name,age,email,destination,flight_id\nEva,9,eva@example.com,Cali,AV2".write(
                toFile: path, atomically: false, encoding: .utf8)
            #expect(try await system.command("import --json", path, status: 1).contains(#""sale_closed":1"#))
        }
    }

    @Test("a client books from its hold, with a shared login and with a publisher's login")
    func holds() async throws {
        try await TestSystem.with(["booking-intake", "pricing"], hasBrokerUsers: false) { system in
            let urls = [try #require(system.environment["AMQP_URL"]), try await system.addPublisher("shop").url]
            for (booked, url) in urls.enumerated() {
                try await system.command(
                    "flight schedule AV1 --destination Cali --departs 2099-12-01T14:30 --seats \(booked + 2)")
                let client = try BookingClient(url: url, name: "bookings")
                _ = try await client.ask(SeatHold(holdID: "cart", flights: [.init(flightID: "AV1", seats: 2)]))
                #expect(try await system.command("flight show AV1").contains("2 held, 0 free"))
                try await system.command("\(request) --hold cart", as: url)
                _ = try await client.ask(SeatRelease(holdID: "cart"))
                #expect(try await system.command("flight show AV1").contains("taken, 1 free"))
                await client.close()
            }
        }
    }
}
