import CarameloClient
import CarameloContract
import CarameloMailServer
import CarameloSupport
import Foundation
import Testing

@Suite(
    "A storm day at the counter", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"),
    .enabled(if: MailServer.isInstalled, "\(MailServer.hint)"))
struct StormDayTests {
    private static let agency = "office@agency.example"

    /// Runs the services with a mail server that refuses all addresses except the agency's.
    private func withAirline(_ body: (TestSystem, MailServer) async throws -> Void) async throws {
        let server = try MailServer(#"{"refuses": "550 5.1.1 no such user", "own_domains": ["agency.example"]}"#)
        defer { server.stop() }
        let settings = ServiceProcess.pageLogin.merging([
            "SMTP_URL": "smtp://127.0.0.1:\(server.port)", "MAIL_FROM": "bookings@example.com", "NOTIFY_LOCALE": "en",
        ]) { $1 }
        let services = ["booking-intake", "pricing", "notifier", "stats", "dead-letter"]
        try await TestSystem.with(services, environment: settings) { system in
            for (flight, hour, seats) in [("A", 22, 9), ("EARLY", 12, 1), ("LATE", 23, 9)] {
                try await system.command(
                    "flight schedule \(flight) --destination Cali --departs 2100-01-01T\(hour):00:00Z --seats \(seats)")
            }
            try await body(system, server)
        }
    }

    /// Sells a seat on the flight A, and waits for the result of its mail.
    private func sell(_ id: String, _ email: String, _ system: TestSystem, options: String = "") async throws {
        try await system.command(
            "request --id \(id) --name \(id.capitalized) --age 40 --email \(email) --flight A \(options)")
        try await eventually("the mail of \(id) is reported") { try await mails(of: id, system) > 0 }
    }

    private func mails(of id: String, _ system: TestSystem) async throws -> Int {
        try await system.stored(
            "SELECT count(*) FROM mails JOIN bookings ON number = booking_number WHERE request_id = '\(id)'")
    }

    /// Waits until the refused mails are given up, which happens only while other customers receive their mails.
    private func awaitDeadLetters(_ count: Int, _ system: TestSystem) async throws {
        try await eventually("the mails are dead letters") {
            try await system.command(
                "request --name Other --age 40 --email \(UUID())@agency.example --destination Cartagena")
            return try await system.deadLetters().count == count
        }
    }

    @Test("lists a moved passenger whose mail has failed, until her address is corrected")
    func failedMail() async throws {
        try await withAirline { system, _ in
            try await sell("berta", "berta@example.com", system)
            #expect(try await !system.command("flight passengers A").contains("to call"))
            let isListed = /(?s)whose mail has failed.*Berta/
            #expect(try await system.command("flight cancel A --move-to EARLY --yes").contains(isListed))
            #expect(try await system.command("flight schedule EARLY --departs 2100-01-01T11:00:00Z").contains(isListed))
            for flight in ["A", "EARLY"] {
                #expect(
                    try await system.command("flight passengers \(flight) --output -").contains(/Berta.*mail failed/))
                for path in ["", "&file=csv&to_call=1"] {
                    let page = try await system.replicas(of: "stats")[0].page("/flights?id=\(flight)&lang=en" + path)
                        .body
                    #expect(page.contains("Berta") && page.contains("The latest mail has not arrived."), "\(path)")
                }
            }
            try await eventually("all three mails have failed") { try await mails(of: "berta", system) >= 3 }
            try await system.command("trip change berta --email berta@agency.example")
            try await eventually("she leaves the list") {
                try await !system.command("flight passengers A").contains("Berta")
            }
        }
    }

    @Test("rebooks a passenger at her price with one mail, and names the clerk in the ledger")
    func rebooking() async throws {
        try await withAirline { system, server in
            try await system.command("flight schedule A --base-fare 100000 --pet-tax 1000")
            try await sell("carmen", Self.agency, system, options: "--pet")
            #expect(try await system.command("flight cancel A --yes").contains("Carmen"))
            try await eventually("she is told") { try await mails(of: "carmen", system) == 2 }

            #expect(try await system.command("trip move carmen --to LATE").contains("Rebooked 1 booking on LATE"))
            #expect(try await system.command("trip move carmen --to LATE").contains("Nothing to do"))
            #expect(try await !system.command("flight passengers A").contains("Carmen"))
            try await eventually("the new mail is reported") {
                try await system.stored("SELECT count(*) FROM mails") > 2
            }
            let subjects = try server.report().mails.map(\.subject).filter { !$0.hasPrefix("Welcome") }
            #expect(subjects.map { $0.split(separator: ": ").last } == ["confirmed", "flight cancelled", "changed"])

            let ledger = try await system.ask("query.sales", "{}", as: SalesList.self).sales
            #expect(ledger.map(\.totalPrice) == [10_900_000, -10_900_000, 10_900_000])
            #expect(ledger.allSatisfy { $0.by == system.login && $0.publisher == "bookings" })
        }
    }

    @Test("keeps an erasure without reply_to in a durable queue until dead-letter has purged the letters")
    func unattendedErasure() async throws {
        try await withAirline { system, _ in
            try await sell("berta", "berta@example.com", system)
            try await awaitDeadLetters(2, system)
            system.replicas(of: "dead-letter")[0].signal(SIGKILL)
            await system.replicas(of: "dead-letter")[0].end()
            let shop = try Shop(system, .bare)
            try shop.send("customer.forget", #"{"email": "berta@example.com", "force": true}"#)
            try await shop.wait("the purge waits") { try shop.counts(of: QueueName.deadLetterReplays)?.messages == 1 }
            try system.start("dead-letter")
            try await eventually("the letters are purged") { try await system.deadLetters().isEmpty }
        }
    }

    @Test("erases one customer of an agency, and asks before it erases strangers")
    func erasure() async throws {
        try await withAirline { system, _ in
            // The mails fail, so each booking has a dead letter.
            let address = "office@example.com"
            for id in ["carmen", "tomas", "luis"] { try await sell(id, address, system) }
            try await awaitDeadLetters(4, system)
            #expect(try await system.command("forget \(address) --trip carmen", status: 1).contains("add --force"))
            #expect(try await system.deadLetters().count == 4)
            try await system.command("flight schedule A --departs 2020-01-01T00:00:00Z --force --yes")

            let stopped = try await system.command("forget \(address)", status: 1)
            #expect(["Carmen", "Tomas", "Luis", "unrelated trips"].allSatisfy(stopped.contains), "\(stopped)")
            try await system.onTerminal("forget \(address)", typing: "n\n", status: 1)
            #expect(
                try await system.command("forget \(address) --booking other", status: 2).contains("no booking other"))
            #expect(try await system.bookings("flight_id = 'A' AND passenger_name IS NOT NULL") == 3)

            #expect(try await system.command("forget \(address) --trip carmen").contains("2 dead letters were purged"))
            #expect(try await system.bookings("passenger_name IN ('Tomas', 'Luis')") == 2)
            #expect(try await system.deadLetters().count == 2)
            try await system.onTerminal("forget \(address)", typing: "y\n")
            #expect(try await system.bookings("flight_id = 'A' AND passenger_name IS NOT NULL") == 0)
            #expect(try await system.deadLetters().isEmpty)
        }
    }
}
