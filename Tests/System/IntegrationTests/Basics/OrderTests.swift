import CarameloContract
import CarameloSupport
import Testing

@Suite("The order of commands", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct OrderTests {
    static let twoReplicas = ["booking-intake", "booking-intake", "pricing"]

    @Test("the later of two changes wins, with two replicas")
    func laterChange() async throws {
        try await TestSystem.with(Self.twoReplicas) { system in
            let shop = try Shop(system)
            let ids = (1...150).map { "b\($0)" }
            for id in ids { try shop.request(id) }
            try await shop.wait("all are confirmed") { try await system.bookings("status = 'confirmed'") == 150 }
            try await shop.expectDone(ids.flatMap { try shop.rename($0, to: ["Earlier", "Later"]) })
            #expect(try await system.bookings("passenger_name = 'Later'") == 150)
            for id in ids { try await shop.expectNames(of: id, ["Earlier", "Later"]) }
        }
    }

    @Test("fare and flight changes keep their order without revisions, also before a flight's cancellation")
    func catalog() async throws {
        try await TestSystem.with(Self.twoReplicas) { system in
            let shop = try Shop(system)
            var commands: [String] = []
            for number in 1...40 {
                for fare in [1_000, 2_000] {
                    let body = #"{"destination": "D\#(number)", "base_fare": \#(fare), "tax": 0, "pet_tax": 0}"#
                    commands.append(try shop.send("destination.set", body))
                }
                for seats in [1, 2] { commands.append(try shop.schedule("F\(number)", to: "D\(number)", seats: seats)) }
            }
            try await shop.expectDone(commands)
            #expect(try await system.stored("SELECT count(*) FROM destinations WHERE base_fare = 2000") == 40)
            #expect(try await system.stored("SELECT count(*) FROM flights WHERE seats = 2") == 40)

            let pairs = 1...20
            try await shop.expectDone(
                pairs.flatMap { [try shop.schedule("A\($0)", seats: 1), try shop.schedule("B\($0)", seats: 0)] })
            for number in pairs { try shop.request("b\(number)", on: "A\(number)") }
            try await shop.wait("all are confirmed") { try await system.bookings("status = 'confirmed'") == 20 }
            let cancellations = try pairs.map { number in
                try shop.schedule("B\(number)", seats: 1)
                return try shop.send("flight.cancel", #"{"flight_id": "A\#(number)", "move_to": "B\#(number)"}"#)
            }
            #expect(try await shop.answers(to: cancellations) == pairs.map { _ in .cancelled(moved: 1, cancelled: 0) })
        }
    }

    @Test("commands wait for a pending booking or group beyond the grace period and a restart")
    func pending() async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            let shop = try Shop(system)
            try shop.request("single")
            var waiting = try shop.rename("single", to: ["A", "B"])
            waiting.append(try shop.command("comment", "single", ["text": "Muy amables"]))
            waiting.append(try shop.command("cancel", "single"))
            let tooLate = try shop.rename("single", to: ["C"])

            let members = ["m1", "m2"].map { Shop.request($0) }.joined(separator: ", ")
            try shop.send("booking.group", #"{"group_id": "g", "requests": [\#(members)]}"#, .bare)
            waiting += try shop.rename("m1", to: ["A", "B"]) + shop.rename("m2", to: ["C"])
            waiting.append(try shop.send("booking.group_cancel.\(Shop.name)", #"{"group_id": "g"}"#))
            let memberTooLate = try shop.rename("m2", to: ["D"])

            // This command's grace period ends last, so its reply shows that all earlier grace periods are over.
            let unknown = try shop.command("cancel", "nobody")
            #expect(try await shop.answers(to: [unknown]).map(\.code) == [.notFound])
            try await system.replace("booking-intake")
            try await system.ready()
            try await shop.wait("all are stored") { try await system.bookings("status = 'pending'") == 3 }
            #expect(Array(shop.answers.keys) == [unknown])

            try system.start("pricing")
            try await shop.expectDone(waiting)
            #expect(try await shop.answers(to: tooLate + memberTooLate).map(\.code) == [.notConfirmed, .notConfirmed])
            try await shop.expectNames(of: "single", ["A", "B"])
            try await shop.expectNames(of: "m1", ["A", "B"])
            try await shop.expectNames(of: "m2", ["C"])
            #expect(try await system.bookings("status = 'cancelled'") == 3)
            #expect(try await system.stored("SELECT count(*) FROM comments") == 1)
        }
    }
}
