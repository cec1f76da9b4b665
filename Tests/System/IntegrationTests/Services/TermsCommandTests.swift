import CarameloClient
import CarameloContract
import CarameloSupport
import Testing

@Suite("The airline sets a publisher's terms", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct TermsCommandTests {
    private func withFlight(test: String = #function, _ body: (TestSystem) async throws -> Void) async throws {
        try await TestSystem.with(["booking-intake", "pricing"], hasBrokerUsers: true, test: test) { system in
            try await system.command("flight schedule AV1 --destination Cali --departs 2099-12-01T14:30 --seats 9")
            try await body(system)
        }
    }

    /// Joins the cells of each line with single spaces.
    private func lines(_ output: String) -> [String] {
        output.split(separator: "\n").map { $0.split(separator: " ").joined(separator: " ") }
    }

    @Test("a new publisher is quoted and sold the promotion only after the airline has allowed it")
    func promotion() async throws {
        try await withFlight { system in
            let (name, url) = try await system.addPublisher("shop")
            let request = "request --name Ana --age 30 --email ana@example.com --flight AV1 --promotion"
            let quote = "quote --flight AV1 --promotion"
            #expect(try await system.command(quote, as: url).contains("no promotion"))
            #expect(try await system.command("\(quote) --publisher \(name)").contains("no promotion"))
            #expect(try await system.command(request, as: url, status: 1).contains("ask the airline"))
            let plan = try await system.command("\(request) --dry-run --publisher \(name)", status: 1)
            #expect(plan.contains("no promotion"))

            let set = lines(try await system.command("publisher set \(name) --promotion"))
            #expect(set.contains("Promotion yes") && set.contains("Hold limit 2,000 (default)"), "\(set)")
            #expect(try await system.command(quote, as: url).contains("$188,000.00"))
            #expect(try await system.command(request, as: url).contains("$188,000.00"))

            try await system.command("publisher set \(name) --no-promotion")
            #expect(try await system.command(quote, as: url).contains("no promotion"))
        }
    }

    @Test("only the airline sees who holds seats, and can limit the holder")
    func holders() async throws {
        try await withFlight { system in
            let (name, url) = try await system.addPublisher("agency")
            let agency = try BookingClient(url: url, name: "web")
            func hold(_ id: String, seats: Int) async throws {
                let hold = SeatHold(holdID: id, flights: [.init(flightID: "AV1", seats: seats)])
                _ = try await agency.ask(hold, timeout: .hang).get()
            }
            try await hold("first", seats: 4)
            #expect(lines(try await system.command("flight show AV1")).contains { $0.hasPrefix("\(name) 4 20") })
            for login in [try await system.addPublisher("shop").url, system.amqpURL(of: "upstream")] {
                let seen = try await system.command("flight show AV1", as: login)
                #expect(seen.contains("4 held") && lines(seen).count == 3, "\(seen)")
            }

            let set = try await system.command("publisher set \(name) --hold-seats 2")
            #expect(lines(set).contains("Hold limit 2") && set.contains("exceed the limit"), "\(set)")
            let refusal = await #expect(throws: CommandReply.self) { try await hold("second", seats: 1) }
            #expect(refusal?.code == .tooManyHolds)
            try await system.command("publisher set \(name) --hold-seats default")
            try await hold("third", seats: 1)
            await agency.close()
        }
    }

    @Test("wrong input changes nothing, and a name without bookings is pointed out")
    func wrongInput() async throws {
        try await withFlight { system in
            for options in ["", "--hold-seats many", "--promotion --no-promotion", "--promotion --publisher shop"] {
                try await system.command("publisher set shop \(options)", status: 64)
            }
            #expect(
                try await system.command("publisher set shop --hold-seats 1000001", status: 1).contains("hold_seats"))
            #expect(try await system.command("publisher set shop.7 --promotion", status: 1).contains("1 to 64"))
            #expect(try await system.client.ask(PublishersQuery(), timeout: .hang).get().publishers.isEmpty)

            try await system.command("request --name Ana --age 30 --email a@example.com --flight AV1 --publisher shop")
            #expect(try await !system.command("publisher set shop --promotion").contains("spelling"))
            #expect(try await system.command("publisher set shpo --promotion").contains("spelling"))
        }
    }
}
