import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("The manual's recovery steps", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct RecoveryManualTests {
    private typealias Command = (key: String, body: String)

    private func request(_ id: String, on flight: String, hold: String? = nil) -> Command {
        var request = SampleRequest(id: id)
        request.age = 5
        request.email = "\(id)@example.com"
        request.more = #", "flight_id": "\#(flight)""#
        if let hold { request.more += #", "hold_id": "\#(hold)", "expected_total": 34560000"# }
        return ("booking.request", String(decoding: request.body, as: UTF8.self))
    }

    private func schedule(_ flight: String, day: Int = 1, seats: Int) -> Command {
        let body = """
            {"flight_id": "\(flight)", "destination": "San Andrés", "departs_at": "2100-01-0\(day)T00:00:00Z", \
            "seats": \(seats)}
            """
        return ("flight.schedule", body)
    }

    private func hold(_ id: String, seats: Int) -> Command {
        let flights = #"[{"flight_id": "F1", "seats": \#(seats)}]"#
        return ("seats.hold", #"{"hold_id": "\#(id)", "flights": \#(flights)}"#)
    }

    private func release(_ id: String) -> Command { ("seats.release", #"{"hold_id": "\#(id)"}"#) }

    private func send(_ commands: [Command], to system: TestSystem) async throws {
        for command in commands {
            _ = try await system.client.ask(command.key, Array(command.body.utf8), timeout: .hang)
        }
    }

    @Test("recover the data that is missing from a dump, and name the passenger whose seat was resold")
    func database() async throws {
        try await TestSystem.with(hasBrokerUsers: false, isLong: true) { system in
            let (backups, steps) = (try ManualPage("backups"), try ManualPage("lost-data"))
            try #require(steps.headings.count == 6)
            let shop = try await system.addPublisher("shop")
            var shell = try OperatorShell(system)
            shell.variables["PUBLISHERS"] = shop.name
            let log = try EventLog(system)
            let flights = [schedule("F1", seats: 9), schedule("F2", seats: 9), schedule("F3", seats: 1)]
            try await send(flights + ["a", "b", "c"].map { request($0, on: "F1") }, to: system)
            try await shell.type(backups["Dump"])

            let lost: [Command] = [
                request("d", on: "F1"), request("e", on: "F3"), request("f", on: "F2"),
                ("booking.cancel", #"{"request_id": "a"}"#), schedule("F1", day: 2, seats: 9),
                ("flight.cancel", #"{"flight_id": "F2"}"#),
            ]
            try await send(lost, to: system)
            try await system.command("forget c@example.com --force")
            let erasures = "2020-01-01T00:00:00Z b@example.com\n\(Timestamp.now) c@example.com --force\n"
            try erasures.write(toFile: shell.folder + "/erasures.txt", atomically: true, encoding: .utf8)
            try await log.expect(11)
            try await system.expectExactStatistics()

            try await shell.type(steps[steps.headings[0]])
            #expect(throws: (any Error).self) { _ = try RawChannel(shop.url) }
            try await system.withoutIntake { try await shell.type(backups["Restore", 1]) }
            try await eventually("the loss is noticed") { try await system.reports("went_back", in: "stats") }
            try await eventually("health names the loss") { try await system.health().text.contains("lost-data.md") }
            // A clerk who is unaware of the loss sells the only seat of F3 again.
            try await send([request("early", on: "F3")], to: system)
            let found = try await shell.type(steps[steps.headings[1]] + #"echo "$SINCE""#)
            #expect(found.contains("copy"))
            shell.variables["SINCE"] = found.split(separator: "\n").last.map(String.init)
            try await shell.type(steps[steps.headings[2]])
            try RawChannel(shop.url).close()
            try await send(lost, to: system)
            try await shell.type(steps[steps.headings[3]])
            let oversold = try await shell.type(steps[steps.headings[4]])
            #expect(oversold.filter { $0 != " " }.contains("F3|0|1|e\n"), "\(oversold)")
            try await shell.type(steps[steps.headings[5]])

            try await log.expect(20)
            #expect(try await system.bookings("status = 'confirmed'") == 4)
            #expect(try await system.bookings("status = 'cancelled' AND request_id IN ('a', 'f')") == 2)
            #expect(try await system.bookings("email IS NULL") == 1)
            #expect(try await system.bookings("email = 'c@example.com'") == 0)
            #expect(try await system.stored("SELECT count(*) FROM flights WHERE cancelled_at IS NOT NULL") == 1)
            try await system.expectExactStatistics()
            #expect(try await system.deadLetters().isEmpty)

            shell.variables["SINCE"] = Timestamp.now.advanced(bySeconds: -3_600).description
            try await shell.type(backups["When booking-intake must be told"])
            #expect(try await system.book().bookingNumber > 72_000_000)
        }
    }

    @Test("confirm the passengers of lost checkouts again, at the held fare")
    func checkouts() async throws {
        try await TestSystem.with(hasBrokerUsers: false) { system in
            let backups = try ManualPage("backups")
            let shell = try OperatorShell(system)
            let expireHolds = "UPDATE held_seats SET expires_at = now() RETURNING 1"
            let paid = "status = 'confirmed' AND request_id IN ('a', 'b', 'c')"
            try await send([schedule("F1", seats: 3), hold("dumped", seats: 3)], to: system)
            try await shell.type(backups["Dump"])

            let newFare = #"{"destination": "San Andrés", "base_fare": 50000000, "tax": 0, "pet_tax": 0}"#
            let partlyUsed = [hold("first", seats: 3), request("a", on: "F1", hold: "first")]
            let atHeldFare: [Command] = [
                hold("second", seats: 2), ("destination.set", newFare), request("b", on: "F1", hold: "second"),
                request("c", on: "F1", hold: "second"),
            ]
            try await send([release("dumped"), hold("abandoned", seats: 3), request("rejected", on: "F1")], to: system)
            _ = try await system.stored(expireHolds)
            try await send(partlyUsed, to: system)
            _ = try await system.stored(expireHolds)
            try await send(atHeldFare, to: system)
            try await eventually("the passengers are confirmed") { try await system.bookings(paid) == 3 }

            try await system.withoutIntake { try await shell.type(backups["Restore", 1]) }
            #expect(try await system.bookings(paid) == 0)
            let resent = [release("dumped")] + partlyUsed + [release("first")] + atHeldFare + [release("second")]
            try await send(resent, to: system)
            try await eventually("the passengers are confirmed again") { try await system.bookings(paid) == 3 }
        }
    }

    @Test("confirm lost bookings at their agreed prices, although the tariff's steps have moved on")
    func tariff() async throws {
        try await TestSystem.with(hasBrokerUsers: false) { system in
            let (backups, steps) = (try ManualPage("backups"), try ManualPage("lost-data"))
            let heading = steps.headings[2]
            var shell = try OperatorShell(system)
            let rules = """
                {"rules": [{"name": "VAT", "tax_percent": 19, "promotion": 12.5},
                {"name": "full", "load_above": 50, "percent": 33.33}]}
                """
            try await send([schedule("F1", seats: 4), ("tariff.set", rules)], to: system)
            try await shell.type(backups["Dump"])

            // The abandoned hold raises the first booking's price, and is not resent.
            var (dear, cheap) = (SampleRequest(id: "dear"), SampleRequest(id: "cheap"))
            (dear.hasPromotion, cheap.hasPet) = (true, true)
            (dear.more, cheap.more) = (#", "flight_id": "F1""#, #", "flight_id": "F1""#)
            try await send([hold("abandoned", seats: 2)], to: system)
            var agreed = [try await system.book(dear)]
            try await send([release("abandoned")], to: system)
            agreed.append(try await system.book(cheap))
            try #require(agreed.map(\.baseFare) == [42_665_600, 32_000_000])

            try await system.withoutIntake { try await shell.type(backups["Restore", 1]) }
            try await shell.type(steps[heading, 1])
            for (request, outcome) in zip([dear, cheap], agreed) {
                let amounts = ["FARE": outcome.baseFare, "TAX": outcome.tax, "PET_TAX": outcome.petTax]
                for (name, amount) in amounts { shell.variables[name] = "\(Double(amount ?? 0) / 100)" }
                shell.variables["PROMOTION"] = "12.5"
                try await shell.type(steps[heading, 2])
                let restored = try await system.book(request)
                #expect(restored.bookingNumber > outcome.bookingNumber && restored.totalPrice == outcome.totalPrice)
            }
            try await shell.type(steps[heading, 3])
            let flight = try await system.ask("query.flight", #"{"flight_id": "F1"}"#, as: Flight.self)
            #expect(flight.totalPrice == 42_665_600 + 2_560_000 + 8_106_464)
        }
    }

    @Test("recover the users, dead letters and events of a broker that has lost its data")
    func broker() async throws {
        try await PrivateServers.with("broker-loss", only: "rabbitmq") { privateServers in
            try await TestSystem.with(servers: privateServers.servers, hasBrokerUsers: false) { system in
                let page = try ManualPage("broker-loss")
                var shell = try OperatorShell(system, brokerFolder: privateServers.folder)
                let shop = try await system.addPublisher("shop")
                try await send([schedule("F1", seats: 9), request("old", on: "F1")], to: system)
                try await system.client.publish(ClientMessage("booking.request", Array("{".utf8)), timeout: .hang)
                try await eventually("a dead letter") { try await system.deadLetters().count == 1 }
                let log = try EventLog(system)
                shell.variables["SINCE"] = Timestamp.now.description
                let commands = [
                    request("new", on: "F1"), request("nowhere", on: "F9"), schedule("F1", day: 2, seats: 9),
                    ("booking.cancel", #"{"request_id": "old"}"#),
                ]
                try await send(commands, to: system)
                try await log.expect(5)
                let exported = try await shell.type(page["Keep"] + #"echo "$exported""#)
                shell.variables["exported"] = exported.split(separator: "\n").last.map(String.init)

                await system.endServices()
                try await system.broker("DELETE", "vhosts/\(system.name)")
                try await system.broker("DELETE", "users/\(shop.name)")
                try await shell.type(page["Bring back"])
                for service in TestSystem.services { try system.start(service) }
                try await system.ready()
                #expect(try await system.deadLetters().isEmpty)
                try await shell.type(page["Bring back", 1])
                try await shell.type(page["Publish events again"])

                try RawChannel(shop.url).close()
                #expect(try await system.deadLetters().count == 1)
                let again = try EventLog(system)
                try await again.expect(5)
                #expect(again.bodies == log.bodies)
                try await system.expectExactStatistics()
            }
        }
    }
}

extension SampleRequest {
    fileprivate init(id: String) {
        self.init()
        self.id = id
    }
}
