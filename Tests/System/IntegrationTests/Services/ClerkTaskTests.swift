import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("A clerk's tasks at the command line", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct ClerkTaskTests {
    /// `status` waits a tenth of the timeout for dead letters. A long timeout keeps them on a slow machine.
    private let longTimeout = "--timeout \(10 * hangSeconds)"
    private let trip = "--age 30 --email marta@example.com --destination Cali"

    @Test("a customer is found, and the status shows her booking's history")
    func customer() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "dead-letter"]) { system in
            try await system.command("flight schedule AV1 --destination Cali --seats 9 --departs 2099-12-31T21:00")
            let booked = try await system.command(
                "request --id f \(trip) --flight AV1 --name", "Marta Ñáñez", "--with", "Eva Ruiz, 7")
            #expect(booked.contains("31 December 2099, 21:00 UTC−5"), "\(booked)")
            for text in ["Número de reserva: 1", "Solicitud: f. 1", "<MARTA@example.com>", "nanez marta"] {
                let found = try await system.command("find \(text)")
                #expect(found.contains(/1 +Marta Ñáñez +Cali +AV1 +2099-12-31 21:00 UTC−5 +confirmed/), "\(found)")
            }
            #expect(try await system.command("find f.2 --json").contains(#""passenger_name":"Eva Ruiz""#))
            #expect(try await system.command("find Nadie", status: 2).contains("Try fewer words"))
            try await system.command("find Marta --publisher shop-7", status: 64)

            try await system.command("change f.1 --email m@example.com --yes")
            #expect(try await system.command("resend f.1").contains("m@example.com"))
            for body in [#"{"request_id": "f.1""#, #"{"request_id": "f.10""#] {
                try await system.client.publish(ClientMessage("booking.request", Array(body.utf8)), timeout: .hang)
            }
            try await eventually("the letters") { try await system.deadLetters().count == 2 }
            let history = try await system.command("status f.1 \(longTimeout)")
            for part in [
                "Requested by \(system.login)", "marta@example.com → m@example.com", "Eva Ruiz", "Dead letters (",
            ] {
                #expect(history.contains(part), "\(history)")
            }
            let json = try JSON.object(Array(await system.command("status f.1 --json --story \(longTimeout)").utf8))
            #expect(["family", "dead_letters", "missing"].map { json[$0]?.array?.count } == [1, 1, 0])
            #expect(try await !system.command("status f.1 --json").contains("steps"))
        }
    }

    @Test("the status shows what a booking is waiting for, and which parts of its history are unavailable")
    func incompleteHistory() async throws {
        try await TestSystem.with(["booking-intake"], hasBrokerUsers: true) { system in
            try await system.command("request --id night --name Marta \(trip) --no-wait --publisher shop-7")
            try await eventually("the booking") { try await system.bookings("true") == 1 }
            for (option, reason) in [("", "is not running"), ("--publisher shop-7", "can't be limited")] {
                let history = try await system.command("status night \(option) \(longTimeout)", status: 2)
                #expect(history.contains("of Marta is pending") && history.contains("for its price"), "\(history)")
                #expect(history.contains("Dead letters are omitted") && history.contains(reason), "\(history)")
            }
            let upstream = system.amqpURL(of: "upstream")
            let refused = try await system.command("status night \(longTimeout)", as: upstream, status: 2)
            #expect(refused.contains("Steps of the history are omitted: this login may not"), "\(refused)")
        }
    }

    @Test("a cancelled flight is shown as cancelled, with the passengers to call")
    func cancelledFlight() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            for (id, seats) in [("AV1", 9), ("AV2", 1)] {
                try await system.command(
                    "flight schedule \(id) --destination Cali --seats \(seats) --departs 2099-12-31T21:00")
            }
            for name in ["Ana", "Luis"] {
                try await system.command("request --id \(name) --name \(name) \(trip) --flight AV1")
            }
            for line in [
                "flight cancel AV1 --move-to AV2 --yes", "flight passengers AV1", "flight passengers AV1 --output -",
                "flight passengers AV1 --json --lost-seat",
            ] {
                let list = try await system.command(line)
                #expect(list.contains("Luis") && !list.contains("Ana"), "\(line): \(list)")
            }
            #expect(try await system.command("flight passengers AV1").contains("is cancelled"))
            #expect(try await !system.command("flight passengers AV1 --json").contains("Luis"))
            #expect(try await system.command("find Luis").contains("AV1 (cancelled)"))
            #expect(try await system.command("status Luis", status: 1).contains("Was to depart"))
        }
    }
}
