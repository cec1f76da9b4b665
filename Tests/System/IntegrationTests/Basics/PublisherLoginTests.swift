import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Clients with a publisher's login", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct PublisherLoginTests {
    @Test("the bookings command acts only on that publisher's bookings")
    func command() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "stats"], hasBrokerUsers: false) { system in
            let (name, url) = try await system.addPublisher("shop")
            let passenger = "--name Ana --age 30 --email ana@example.com --destination Cali --json"
            #expect(
                try await system.command("request --id own \(passenger)", as: url).contains(#""publisher":"\#(name)""#))
            // With a shared login, the program's name is used as the publisher.
            #expect(try await system.command("request --id other \(passenger)").contains(#""publisher":"bookings""#))
            try await system.command("change own --name Eva", as: url)
            try await system.command("comment own Gracias", as: url)
            #expect(try await system.command("status own", as: url).contains("Eva"))
            try await system.command("status other", as: url, status: 2)
            try await system.command("cancel own", as: url)
            let list = try await system.command("list --json", as: url)
            #expect(list.contains("own") && !list.contains("other"))
            try await eventually("its report has its own booking alone") {
                let report = try JSON.decode(
                    Report.self, from: Array(try await system.command("report --json", as: url).utf8))
                return report.bookingsCancelled == 1 && report.bookingsConfirmed == 0
            }

            let file = "\(TestEnvironment.folder)/\(system.name).csv"
            try "Nombre;Edad;Correo;Destino\nLuis;9;luis@example.com;Cali\n".write(
                toFile: file, atomically: true, encoding: .utf8)
            let imported = try await system.command("import", file, as: url)
            #expect(!imported.contains("can't receive outcomes"), "\(imported)")
            #expect(try await system.bookings("publisher = '\(name)'") == 2)
            try await system.command("request --name Iris --age 30 --email iris@example.com --destination Cali")
            // Luis is compared with the publisher's own booking, but Iris not with that of the other publisher.
            try "Nombre;Edad;Correo;Destino\nLuiz;9;luis@example.com;Cali\nIris;31;iris@example.com;Cali\n".write(
                toFile: file, atomically: true, encoding: .utf8)
            let again = try await system.command("import", file, as: url, status: 1)
            #expect(again.contains("'Luiz' is like booking"), "\(again)")
            #expect(try await system.bookings("publisher = '\(name)' AND passenger_age = 31") == 1)
            #expect(try await system.stored("SELECT count(*) FROM logins WHERE name = '\(name)'") == 1)
            #expect(
                try await system.command("customer ana@example.com", as: url, status: 69).contains("query.customer"))
        }
    }

    @Test(
        "the library names the publisher in its routing keys, also without an outcome queue", arguments: [true, false])
    func keys(hasQueue: Bool) async throws {
        try await TestSystem.with(["booking-intake", "pricing"], hasBrokerUsers: false) { system in
            let (name, url) = try await system.addPublisher("shop")
            if !hasQueue { try await system.broker("DELETE", "queues/\(system.name)/\(name).outcomes") }
            let client = try BookingClient(url: url, name: hasQueue ? "web" : name)
            let request = BookingRequest(
                requestID: "own", passengerName: "Ana", passengerAge: 30, email: "a@example.com", destination: "Cali")
            guard case .answered(let outcome) = try await client.request(request, timeout: .hang),
                case .answered(.decided(outcome)) = try await client.ask(BookingQuery(requestID: "own"), timeout: .hang),
                case .answered = try await client.ask(BookingCancel(requestID: "own"), timeout: .hang)
            else { throw TestFailure("a command is refused") }
            #expect(outcome.publisher == name)
            await client.close()
        }
    }

    @Test("the library does not fall back to a routing key without the name")
    func noPlainKeys() async throws {
        try await TestSystem.with(["booking-intake"], hasBrokerUsers: false) { system in
            let (name, url) = try await system.addPublisher("shop")
            let rights = #"{"exchange": "bookings", "write": "^booking.cancel$", "read": "^$"}"#
            try await system.broker("PUT", "topic-permissions/\(system.name)/\(name)", rights)
            let refused = try BookingClient(url: url, name: "web")
            await #expect { try await refused.ask(BookingCancel(requestID: "r"), timeout: .hang) } throws: {
                if case .refused = $0 as? ClientError { true } else { false }
            }
            await refused.close()
        }
    }

    @Test("the library omits user_id if the broker knows the user by another name")
    func otherName() async throws {
        try await TestSystem.with(["booking-intake"], hasBrokerUsers: false) { system in
            var raw = try RawChannel(system.amqpURL)
            try raw.listen("watch", to: "bookings", key: "query.destinations")
            _ = try await system.client.ask(DestinationsQuery(), timeout: .hang)
            #expect(try raw.take(1).first?.message.userID == "guest")
            // The first node is unreachable, and the second URL has a different login. The broker's user therefore
            // differs from `user_id`, as it does with token authentication.
            let client = try BookingClient(url: "amqp://somebody:else@127.0.0.1:1/," + system.amqpURL, name: "web")
            guard case .answered(let list) = try await client.ask(DestinationsQuery(), timeout: .hang) else {
                throw TestFailure("the question is refused")
            }
            #expect(list.destinations.count == 7)
            await client.close()
        }
    }

    @Test("a listener receives event types of later versions only if it asks for all events")
    func laterEvents() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            var known = try await system.client.outcomes { _ in }.makeAsyncIterator()
            var all = try await system.client.events { _ in }.makeAsyncIterator()
            let upgraded = String(decoding: JSON.encode(BookingOutcome.sample(1)), as: UTF8.self)
                .replacing("booking.confirmed", with: "booking.upgraded")
            var raw = try RawChannel(system.amqpURL)
            for body in [#"{"event": "flight.delayed"}"#, upgraded] {
                try raw.publish(Array(body.utf8), to: "booking_notifications", key: "later")
            }
            #expect(await [all.next()?.event, all.next()?.event] == ["flight.delayed", "booking.upgraded"])
            let outcome = try await system.book()
            #expect(try await known.next()?.outcome() == outcome)
        }
    }
}
