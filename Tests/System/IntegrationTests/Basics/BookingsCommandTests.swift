import CarameloContract
import CarameloSupport
import Testing

@Suite("The bookings command", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct BookingsCommandTests {
    @Test("corrects, lists, queries and erases a passenger")
    func passenger() async throws {
        try await TestSystem.with(TestSystem.services + ["assistant"]) { system in
            try await system.command("flight schedule AV1 --destination Cali --departs 2100-01-01T14:00:00Z --seats 9")
            try await system.command(
                "request --id r-1 --name Ana --age 30 --email ana@example.com --destination Cali --flight AV1")
            try await system.command("change r-1 --name", "Ana Ruiz")
            #expect(try await system.command("change r-1 --flight AV2", status: 1).contains("There is no such flight"))
            #expect(try await system.command("flight passengers AV1").contains(/Ana Ruiz +30/))
            try await system.command("flight passengers AV2", status: 1)

            try await system.command("destination set Cali --base-fare 210000 --tax 8000 --pet-tax 40000")
            let changes = try await system.command("changes --destination Cali")
            #expect(changes.contains("210,000") && changes.contains(system.login), "\(changes)")

            try await system.command("comment r-1", "Perdieron mi maleta.")
            #expect(try await system.command("comments --sentiment negative").contains("Perdieron mi maleta."))
            #expect(try await !system.command("comments --sentiment positive").contains("maleta"))

            let customer = try await system.command("customer ANA@example.com --json")
            #expect(try JSON.decode(CustomerAnswer.self, from: Array(customer.utf8)).loyaltyPoints == 520)
            #expect(try await system.command("ask", "How much is a flight to Cali?").contains("218,000"))
            let advice = try await system.command("advice --json")
            #expect(try JSON.decode(Advice.self, from: Array(advice.utf8)).candies.days == 28)

            #expect(try await system.command("forget ana@example.com --force --json").contains(#""bookings":1"#))
            for line in ["status r-1", "flight passengers AV1", "comments"] {
                let shown = try await system.command(line)
                #expect(!shown.contains("Ana") && !shown.contains("maleta"), "\(line): \(shown)")
            }
            try await system.command("customer ana@example.com", status: 1)
        }
    }
}
