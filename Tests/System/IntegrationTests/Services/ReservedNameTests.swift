import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloSupport
import Testing

@Suite("Names that a login has used", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ReservedNameTests {
    @Test("are never given to an unverified app_id, even if its requests wait for a restarting replica")
    func restart() async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            let shop = try Shop(system)
            try shop.send("booking.request.\(Shop.name)", Shop.request("verified"), .bare)
            try await shop.wait("the name is reserved") { try await system.bookings("publisher = '\(Shop.name)'") == 1 }
            await system.endServices()

            // Reading the names becomes slow, so that a replica which does not wait for them always decides too early.
            let database = PostgresConnection(url: system.databaseURL, applicationName: "tests", connectSeconds: 60)
            try await database.execute(
                script: """
                    ALTER TABLE logins RENAME TO stored_logins;
                    CREATE VIEW logins AS SELECT * FROM stored_logins WHERE (SELECT true FROM pg_sleep(2))
                    """)
            await database.close()
            for number in 1...20 { try shop.request("claimed-\(number)") }
            try system.start("booking-intake")

            try await shop.wait("all requests are stored") { try await system.bookings() == 21 }
            #expect(try await system.bookings("publisher = 'unknown'") == 20)
        }
    }
}
