import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Acting for a publisher", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct PublisherOptionTests {
    private static let passenger = "--name Ana --age 30 --email ana@example.com --destination Cali"

    @Test("each subcommand is limited to the bookings of --publisher, or refuses the option")
    func subcommands() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            try await system.command("request --id own \(Self.passenger) --publisher shop.7")
            #expect(try await system.command("list --publisher shop.7").contains("own"))
            try await system.command("status own --publisher shop-7")
            try await system.command("status own --publisher shop-8", status: 2)
            #expect(try await !system.command("list --publisher shop-8").contains("own"))
            for line in ["change own --name Eva", "comment own Gracias", "cancel own"] {
                try await system.command("\(line) --publisher shop-8", status: 1)
            }
            for line in [
                "customer ana@example.com", "comments", "forecast", "advice", "ask Hola", "forget ana@example.com",
                "flight passengers F1", "flight cancel F1 --yes",
            ] {
                let output = try await system.command("\(line) --publisher shop-8", status: 64)
                #expect(output.contains("can't be limited to one"), "\(line): \(output)")
            }
            #expect(try await system.command("status own").contains("Ana"))
            try await system.command("quote --destination Cali --publisher shop-8")
            let duplicate = try await system.command("request --id own \(Self.passenger) --publisher shop-8")
            #expect(duplicate.contains("belongs to shop-7, not to shop-8"), "\(duplicate)")

            let query = BookingQuery(requestID: "own")
            guard case .answered = try await system.client.ask(query, of: "shop-7", timeout: .hang),
                case .failed = try await system.client.ask(query, of: "shop-8", timeout: .hang)
            else { throw TestFailure("the library does not keep to the publisher") }
            await #expect(throws: ClientError.unsendable("query.customer can't be limited to one publisher")) {
                try await system.client.ask(CustomerQuery(email: "ana@example.com"), of: "shop-7")
            }
        }
    }

    @Test("an import with a shared login is compared with the bookings of all publishers")
    func imports() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            try await system.command("request \(Self.passenger) --publisher shop-7")
            let file = "\(TestEnvironment.folder)/\(system.name).csv"
            try "Nombre;Edad;Correo;Destino\nAna;31;ana@example.com;Cali\n".write(
                toFile: file, atomically: true, encoding: .utf8)
            #expect(try await system.command("import --publisher shop-8", file, status: 1).contains("like booking"))
            try await system.command("import --publisher shop-8 --doubles", file)
            #expect(try await system.bookings("publisher = 'shop-8'") == 1)
        }
    }

    @Test("a publisher's login is limited to its own bookings")
    func logins() async throws {
        try await TestSystem.with(["booking-intake", "pricing"], hasBrokerUsers: false) { system in
            let (name, url) = try await system.addPublisher("shop")
            try await system.command("request --id own \(Self.passenger)", as: url)
            try await system.command("request --id other \(Self.passenger) --publisher shop-8")
            for line in ["cancel own", "request \(Self.passenger)"] {
                try await system.command("\(line) --publisher shop-8", as: url, status: 64)
            }
            try await system.command("status other --publisher \(name)", as: url, status: 2)
            try await system.command("cancel other --publisher \(name)", as: url, status: 1)
            try await system.command("status own --publisher \(name)", as: url)
            try await system.command("cancel own --publisher \(name)", as: url)
            try await system.command("status other")
        }
    }
}
