import CarameloContract
import CarameloSupport
import Foundation
import Testing

extension OrderTests {
    enum Fault: CaseIterable { case frozen, killed, terminated, withoutDatabase }

    @Test("another replica takes over the command queue, and keeps the order", arguments: Fault.allCases)
    func takeover(_ fault: Fault) async throws {
        try await TestSystem.with(["pricing", "dead-letter"], isLong: fault == .frozen) { system in
            let address = try await MovingAddress(to: try #require(Int(TestEnvironment.shared.postgresPort)))
            let url = "postgres://postgres@127.0.0.1:\(address.port)/\(system.name)"
            let first = try system.start("booking-intake", environment: ["DATABASE_URL": url])
            // Without ids, a stale copy of a command looks like a new command.
            let shop = try Shop(system, .bare)
            _ = try await startStandby(shop, system)
            let ids = (1...5).map { "b\($0)" }
            for id in ids { try shop.request(id) }
            try await shop.wait("all are confirmed") { try await system.bookings("status = 'confirmed'") == ids.count }
            #expect(try shop.counts(of: QueueName.intakeAftersales)?.consumers ?? 1 == 1)

            let names = (1...60).map { "Name \($0)" }
            for (number, name) in names.enumerated() {
                for id in ids { try shop.rename(id, to: [name]) }
                guard number == names.count / 2 else { continue }
                try await shop.wait("the work has begun") {
                    try await system.bookings("passenger_name LIKE 'Name %'") > 0
                }
                switch fault {
                case .frozen: first.signal(SIGSTOP)
                case .killed: first.signal(SIGKILL)
                case .terminated: first.signal(SIGTERM)
                case .withoutDatabase: address.close()
                }
            }
            for id in ids { try await shop.expectNames(of: id, names) }

            if fault == .terminated { #expect(await first.end() == 0) }
            if fault == .frozen {
                // The replica resumes with commands in its socket that the other replica has already executed.
                first.signal(SIGCONT)
                try await shop.wait("it consumes again") {
                    try shop.counts(of: QueueName.intakeRequests)?.consumers == 2
                }
            }
            for id in ids { try shop.rename(id, to: ["End"]) }
            for id in ids { try await shop.expectNames(of: id, names + ["End"]) }
            #expect(try await system.bookings("passenger_name = 'End'") == ids.count)
            #expect(try await system.deadLetters().isEmpty)
        }
    }
}
