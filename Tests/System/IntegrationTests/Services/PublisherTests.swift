import CarameloAMQP
import CarameloClient
import CarameloContract
import CarameloSupport
import Foundation
import Testing

@Suite("Publishers", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct PublisherTests {
    private func client(_ name: String, _ system: TestSystem) throws -> BookingClient {
        BookingClient(addresses: try AMQPAddress.list(system.amqpURL), name: name)
    }

    private func book(_ request: SampleRequest, by client: BookingClient) async throws -> BookingOutcome {
        let body = try await client.request(request.body, requestID: request.id, timeout: .hang)
        return try JSON.decode(BookingOutcome.self, from: body)
    }

    @Test("get their own outcomes, lists and reports, and no others")
    func ownData() async throws {
        try await TestSystem.with { system in
            let shop = try client("shop.7", system)
            let other = try client("shop-8", system)
            let stream = try await shop.outcomes(of: "shop-7")
            var child = SampleRequest()
            var second = SampleRequest()
            child.age = 5
            second.age = 6
            let outcome = try await book(child, by: shop)
            #expect(outcome.publisher == "shop-7" && outcome.status == .confirmed)
            #expect(try await book(SampleRequest(), by: other).publisher == "shop-8")
            #expect(try await system.cancel(child.id) == .done)
            var events = stream.makeAsyncIterator()
            var seen: [BookingOutcome] = []
            while seen.count < 2, let event = try await events.next() {
                seen.append(try event.outcome())
            }
            #expect(seen.map(\.requestID) == [child.id, child.id])
            #expect(Set(seen.map(\.status)) == [.confirmed, .cancelled])
            _ = try await book(second, by: shop)
            try await eventually("everything is counted") {
                let report = try await system.report()
                return report.bookingsConfirmed == 2 && report.bookingsCancelled == 1 && report.candies.count == 3
            }
            // The routing key selects the publisher, regardless of the body.
            for body in ["{}", #"{"publisher": "shop-8"}"#] {
                let report = try await system.ask("query.report.shop-7", body, as: Report.self)
                let counts: [Int] = [report.bookingsConfirmed, report.bookingsCancelled, report.candies.count]
                #expect(counts == [1, 1, 3])
                #expect(report.totalCollected == second.price && report.customers == nil)
                let list = try await system.ask("query.bookings.shop-7", body, as: BookingList.self)
                #expect(list.bookings.map(\.requestID) == [child.id, second.id])
                #expect(list.bookings.map(\.status) == [.cancelled, .confirmed])
            }
            #expect(try await system.report(ReportQuery(publisher: "shop-8")).bookingsConfirmed == 1)
            #expect(try await system.report(ReportQuery(publisher: "nobody")).bookingsConfirmed == 0)
            let rebuild = try await run(
                TestEnvironment.binaries + "/stats", ["rebuild"], environment: system.environment)
            #expect(rebuild.status == 0)
            let rebuilt = try await system.ask("query.report.shop-7", "{}", as: Report.self)
            let counts: [Int] = [rebuilt.bookingsConfirmed, rebuilt.bookingsCancelled, rebuilt.candies.count]
            #expect(counts == [1, 1, 3])
            await shop.close()
            await other.close()
        }
    }

    @Test("get lists of bookings in pages, by publisher, date and status")
    func bookings() async throws {
        try await TestSystem.with(["booking-intake", "pricing"]) { system in
            let requests = (0..<700).map { number in
                var request = SampleRequest()
                request.id = "r\(number)"
                request.age = number % 2 == 0 ? 30 : 200
                return ClientMessage("booking.request", request.body)
            }
            try await system.client.publish(requests, timeout: .hang)
            try await eventually("all are decided") {
                try await system.bookings("status <> 'pending'") == 700
            }
            let today = Day(of: .now)
            for (filter, count) in [
                ("", 700), (#", "status": "confirmed""#, 350), (#", "status": "pending""#, 0),
                (#", "publisher": "tests""#, 700), (#", "publisher": "nobody""#, 0),
                (#", "from": "\#(today.advanced(by: -1))", "to": "\#(today.advanced(by: 1))""#, 700),
                (#", "from": "2020-01-01", "to": "2020-12-31""#, 0),
                (#", "from": "2100-01-01", "to": "2100-12-31""#, 0),
            ] {
                var after: String? = nil
                var ids: [String] = []
                repeat {
                    let next = after.map { "\"\($0)\"" } ?? "null"
                    let page = try await system.ask(
                        "query.bookings", #"{"after": \#(next)\#(filter)}"#, as: BookingList.self)
                    ids += page.bookings.map(\.requestID)
                    after = page.next
                } while after != nil
                #expect(ids.count == count && Set(ids).count == count, "\(filter)")
            }
        }
    }

    @Test("get destinations in pages that fit in a message, and flights in order of departure")
    func destinationsAndFlights() async throws {
        try await TestSystem.with(["booking-intake"]) { system in
            let long = String(repeating: "ñ", count: 90)
            let destinations = (0..<400).map { number in
                let body = #"{"destination": "\#(long)\#(number)", "base_fare": 1, "tax": 0, "pet_tax": 0}"#
                return ClientMessage("destination.set", Array(body.utf8))
            }
            try await system.client.publish(destinations, timeout: .hang)
            try await eventually("all are stored") {
                try await system.stored("SELECT count(*) FROM destinations") == 407
            }
            var after: String? = ""
            var names: [String] = []
            while let cursor = after {
                let query = JSON.encode(DestinationsQuery(after: cursor))
                let reply = try await system.client.ask("query.destinations", query, timeout: .hang)
                #expect(reply.count <= 65_536)
                let page = try JSON.decode(DestinationList.self, from: reply)
                names += page.destinations.map(\.destination)
                after = page.next
            }
            #expect(names.count == 407 && Set(names).count == 407)
            for number in 0..<5 {
                let flight = """
                    {"flight_id": "F \(number)", "destination": "Cali", "seats": 9, \
                    "departs_at": "2100-01-0\(number % 2 + 1)T12:00:00Z"}
                    """
                #expect(try await system.ask("flight.schedule", flight) == .done)
            }
            let all = try await system.ask("query.flights", #"{"destination": "Cali"}"#, as: FlightList.self)
            #expect(all.flights.map(\.flightID) == ["F 0", "F 2", "F 4", "F 1", "F 3"])
            let cursor = "\(all.flights[2].departsAt.milliseconds) F 4"
            let rest = try await system.ask("query.flights", #"{"after": "\#(cursor)"}"#, as: FlightList.self)
            #expect(rest.flights.map(\.flightID) == ["F 1", "F 3"])
            let day = try await system.ask(
                "query.flights", #"{"from": "2100-01-02", "to": "2100-01-02"}"#, as: FlightList.self)
            #expect(day.flights.count == 2)
        }
    }

    /// Publishes a message, and throws if the broker refuses it. A refusal closes the channel, which makes the
    /// permitted binding that follows fail.
    private func tryPublishing(_ key: String, _ url: String, _ publisher: String) throws {
        var raw = try RawChannel(url)
        try raw.publish(Array("{}".utf8), key: key)
        try raw.bindOwnQueue(to: "booking_outcomes", key: publisher + ".*")
    }

    @Test("have exactly the permissions that `helm/publishers` grants")
    func permissions() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "stats"], hasBrokerUsers: false) { system in
            let user = try await system.addPublisher("shop")
            let other = try await system.addPublisher("other")
            let names = [user.name, other.name]
            let url = user.url
            let shop = BookingClient(addresses: try AMQPAddress.list(url), name: names[0])
            let request = SampleRequest()
            #expect(try await book(request, by: shop).publisher == names[0])
            for key in ["bookings", "report"] {
                _ = try await shop.ask("query.\(key).\(names[0])", Array("{}".utf8), timeout: .hang)
            }
            var outcomes = try RawChannel(url)
            try outcomes.consume(names[0] + ".outcomes")
            let outcome = try JSON.decode(BookingOutcome.self, from: try outcomes.take(1)[0].message.body)
            #expect(outcome.requestID == request.id)
            for key in [
                "destination.set", "flight.schedule", "booking.record", "query.customer", "query.bookings",
                "query.report", "query.report.\(names[1])", "query.bookings.\(names[1])", "dead-letter.list",
                "booking.cancel", "booking.cancel.\(names[1])", "query.booking", "query.passengers", "flight.cancel",
            ] {
                #expect(throws: (any Error).self, "\(key)") { try tryPublishing(key, url, names[0]) }
            }
            // Permitted keys succeed, which shows that the errors above are refusals by the broker.
            for key in ["query.flights", "booking.cancel.\(names[0])", "query.booking.\(names[0])"] {
                try tryPublishing(key, url, names[0])
            }
            for (exchange, key) in [
                ("booking_notifications", ""), ("customer_events", ""), ("dead-letters", "#"), ("bookings", "#"),
                ("booking_outcomes", "#"), ("booking_outcomes", "*.confirmed"), ("booking_outcomes", names[1] + ".*"),
                ("booking_outcomes", RoutingKey.forPublishers),
            ] {
                #expect(throws: (any Error).self, "\(exchange) \(key)") {
                    var raw = try RawChannel(url)
                    try raw.bindOwnQueue(to: exchange, key: key)
                }
            }
            #expect(throws: (any Error).self) {
                var raw = try RawChannel(url)
                try raw.consume(names[1] + ".outcomes")
            }
            await shop.close()
        }
    }

    @Test("can't turn a reply into a command by dead-lettering it")
    func reroutedReply() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "dead-letter"]) { system in
            let request = SampleRequest()
            _ = try await system.book(request)
            var raw = try RawChannel(system.amqpURL)
            _ = try raw.waiting(
                in: "moved",
                arguments: [
                    "x-dead-letter-exchange": .text("bookings"), "x-dead-letter-routing-key": .text("destination.set"),
                    "x-message-ttl": .int(0),
                ])
            // The booking has no pet, so the reply's `pet_tax` is 0. As a command, the reply would overwrite the
            // destination's pet tax.
            try raw.publish(Array(#"{"request_id": "\#(request.id)"}"#.utf8), key: "query.booking", replyTo: "moved")
            try await eventually("it is a dead letter") {
                try await system.deadLetters().contains { $0["reason"] as? String == "wrong_routing_key" }
            }
            let fare = try await system.ask(
                "query.destination", #"{"destination": "San Andrés"}"#, as: Destination.self)
            #expect(fare.petTax == 5_000_000)
        }
    }
}
