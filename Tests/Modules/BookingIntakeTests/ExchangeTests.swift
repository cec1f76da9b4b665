import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("trip.exchange", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct ExchangeTests {
    @Test("the new bookings join the trip at the held price, and the old bookings are cancelled as exchanged")
    func moreExpensiveDate() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.offer("friday", day: 11, seats: 2, #""base_fare": 40000000"#)
            try await intake.hold("cart", ["friday": 2])
            let exchange = Family.exchange(Family.outward, to: "friday") { $0.holdID = "cart" }
            let accepted = try await intake.handle(exchange)
            #expect(accepted.replies.isEmpty)
            let cancelled: [BookingOutcome] = try accepted.messages.bodies("booking.cancelled")
            #expect(cancelled.map(\.reason) == ["exchanged", "exchanged"])
            #expect(cancelled.allSatisfy { $0.replacedBy == $0.requestID + "2" })

            let reply = try await intake.price(accepted)[0].answer(as: ExchangeAnswer.self)
            #expect(reply.groupID == "g" && reply.bookings.allSatisfy { $0.totalPrice == 40_000_000 + usualTax })
            #expect(try await intake.trip().suffix(2).map(\.replaces) == Family.outward)
            #expect(try await [intake.seatsTaken("out"), intake.seatsTaken("friday")] == [0, 2])

            let duplicate = try await intake.handle(exchange)
            #expect(try duplicate.messages.isEmpty && duplicate.answer(as: ExchangeAnswer.self) == reply)
            #expect(try await intake.handle(Family.group).answer(as: GroupAnswer.self).bookings.count == 4)
            #expect(try await intake.ask("booking.group_cancel", #"{"group_id": "g"}"#).ok)
            #expect(try await intake.familyFlights().isEmpty)
        }
    }

    @Test("the seats of the replaced bookings are free for the exchange")
    func sameFlight() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            let reply = try await intake.exchange(Family.exchange(["ana-out"], to: "out") { $0.hasPet = true })
            #expect(reply.bookings.map(\.status) == [.confirmed])
            #expect(try await intake.seatsTaken("out") == 2)
        }
    }

    @Test("a rejected exchange does not change the trip, the seats or the points, and is not mailed")
    func rejected() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.offer("small", day: 11, seats: 1)
            let (trip, points) = (try await intake.trip(), try await intake.selectInt("SELECT points FROM customers"))
            let table = [
                (Family.exchange(Family.outward, to: "small"), ["group", "flight_full"]),
                (Family.exchange(["ana-out"], to: "small", suffix: "3") { $0.expectedTotal = 1 }, ["price_changed"]),
                (Family.exchange(["ana-out"], to: "small", suffix: "4") { $0.passengerAge = 200 }, ["invalid_request"]),
            ]
            for (exchange, reasons) in table {
                let reply = try await intake.exchange(exchange)
                #expect(reply.groupID == "g" && reply.bookings.map(\.reason?.rawValue) == reasons)
                #expect(try await intake.exchange(exchange) == reply)
            }
            #expect(try await intake.trip() == trip)
            #expect(try await intake.selectInt("SELECT points FROM customers") == points)
            #expect(try await [intake.seatsTaken("out"), intake.seatsTaken("small")] == [2, 0])
            #expect(try await intake.selectInt("SELECT count(*) FROM bookings WHERE is_unmailed") == 4)
        }
    }

    @Test("a refused exchange stores nothing")
    func refused() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.exchange(Family.exchange(Family.homeward, to: "back"))
            try await intake.depart("out")
            let foreign = Family.exchange(["ana-back2"], to: "back").message.body
            let table = [
                (Family.exchange(["ana-back"], to: "back"), "request_id_reused"),
                (Family.exchange(Family.homeward, to: "back") { $0.hasPet = true }, "request_id_reused"),
                (Family.exchange(["ana-back2", "teo-back2"], to: "back") { $0.requestID = "x" }, "request_id_reused"),
                (Family.exchange(["ana-back2", "ana-back2"], to: "back"), "invalid_request"),
                (Family.exchange(["ana-back"], to: "back", suffix: "3"), "not_confirmed"),
                (Family.exchange(["ana-back2", "ana-out"], to: "back"), "flight_departed"),
                (SampleMessage("trip.exchange.other", foreign), "not_found"),
            ]
            for (exchange, code) in table { #expect(try await intake.handle(exchange).code == code) }
            #expect(try await intake.selectInt("SELECT count(*) FROM bookings") == 6)
        }
    }

    @Test("a booking without a group keeps its trip and its publisher through a clerk's exchanges")
    func withoutGroup() async throws {
        try await Intake.with { intake in
            try await intake.offer("F")
            try await intake.price(
                intake.handle(SampleMessage("booking.request", JSON.encode(Family.request("ana", on: "F")))))
            for id in ["ana", "ana2"] {
                var exchange = SampleMessage("trip.exchange", Family.exchange([id], to: "F").message.body)
                exchange.message.appID = "clerk"
                #expect(try await intake.exchange(exchange).groupID == nil)
            }
            let ids = ["ana", "ana2", "ana22"]
            for id in ids { #expect(try await intake.trip(TripQuery(requestID: id)).map(\.requestID) == ids) }
            for (legs, code) in [(ids, "not_confirmed"), (["ana22"], "ok")] {
                #expect(try await intake.handle(SampleMessage(cancelling: legs, key: "trip.cancel.tests")).code == code)
            }
            #expect(try await intake.seatsTaken("F") == 0)
            #expect(try await intake.ask("query.trip.clerk", #"{"request_id": "ana2"}"#).code == .notFound)
        }
    }

    @Test("a replacement keeps the position of its leg in the trip")
    func outOfOrder() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            for (id, day) in [("late", 25), ("later", 28)] { try await intake.offer(id, day: day) }
            let broken = try await intake.exchange(Family.exchange(Family.outward, to: "late")).brokenTrips
            #expect(broken == [BrokenTrip(groupID: "g", flights: ["back"])])
            #expect(try await intake.exchange(Family.exchange(Family.homeward, to: "later")).brokenTrips == nil)
        }
    }

    @Test("commands that follow an exchange act on its new bookings")
    func order() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.deliver([
                Family.exchange(["ana-out"], to: "out"),
                SampleMessage(TripChange(requestIDs: ["teo-out", "ana-out2"], email: "new@example.com")),
                SampleMessage("booking.group_cancel.tests", #"{"group_id": "g"}"#),
            ])
            let executed = try await intake.executeInbox()
            try #require(executed.count == 1)
            try await intake.price(executed[0].disposition)
            #expect(try await intake.inboxReplies() == [.done, .done])
            #expect(try await intake.trip().last?.email == "new@example.com")
            #expect(try await intake.seatsTaken("out") == 0)
        }
    }

    @Test("after a crash that follows the commit, another executor publishes the same events")
    func crash() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.deliver([Family.exchange(Family.outward, to: "out")])
            let lost = try await intake.executeInbox(InboxBroker(isPublishing: false))[0].disposition
            try await intake.execute("UPDATE inbox SET claimed_until = NULL")
            let again = try await intake.replica.executeInbox()[0].disposition
            #expect(Set(again.messages.map(\.message.body)) == Set(lost.messages.map(\.message.body)))
            #expect(try await intake.price(again)[0].answer(as: ExchangeAnswer.self).bookings.count == 2)
        }
    }

    @Test("a trip that does not fit into a message comes in pages")
    func pages() async throws {
        try await Intake.with { intake in
            try await intake.offer("F", seats: 50)
            let ids = (0..<50).map { "p\($0)" }
            let group = BookingGroup(groupID: "g", requests: ids.map { Family.request($0, on: "F") })
            try await intake.price(intake.handle(SampleMessage("booking.group", JSON.encode(group))))
            try await intake.exchange(Family.exchange(ids, to: "F", suffix: "x"))
            var query = TripQuery(bookingNumber: 1)
            var counts: [Int] = []
            repeat {
                let page = try await intake.handle(SampleMessage("query.trip", JSON.encode(query))).answer(
                    as: TripBookings.self)
                counts.append(page.bookings.count)
                query.after = page.next
            } while query.after != nil
            #expect(counts.count > 1 && counts.reduce(0, +) == 100)
        }
    }
}
