import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@testable import CarameloBookingIntake

@Suite("The message for a trip's mail", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct TripMailMessageTests {
    /// The request ids in each message that notifier has to mail, by the queue that receives it.
    private func mails(_ dispositions: Disposition...) throws -> [String: [[String]]] {
        var mails: [String: [[String]]] = [:]
        for message in dispositions.flatMap(\.messages) {
            if let mail = try TripMail.read(from: message.message.body) {
                let ids = mail.outcomes.map(\.requestID) + mail.changes.map(\.booking.requestID)
                mails[message.routingKey, default: []].append(ids.sorted())
            } else if message.exchange == Exchange.bookingNotifications {
                let copy = try JSON.decode(BookingOutcome.self, from: message.internalOnly.message.body)
                #expect(copy.event == RoutingKey.bookingChanged || copy.email == nil, "\(copy.eventID) is mailed twice")
            }
        }
        return mails
    }

    private func prices(of group: SampleMessage, _ intake: Intake) async throws -> [SampleMessage] {
        let accepted = try await intake.handle(group).messages.bodies(
            RoutingKey.bookingAccepted, as: BookingAccepted.self)
        return accepted.map { SampleMessage(BookingPriced($0, price: $0.price)) }
    }

    private func offerFlights(_ intake: Intake) async throws {
        try await intake.offer("out", day: 10)
        try await intake.offer("back", day: 20)
    }

    @Test("is published with the group's last price")
    func lastPrice() async throws {
        try await Intake.with { intake in
            try await offerFlights(intake)
            let prices = try await prices(of: Family.group, intake)
            for price in prices.dropLast() { #expect(try await mails(intake.handle(price)).isEmpty) }
            let last = try await intake.handle(prices[3])
            #expect(try mails(last) == [QueueName.notifierSettled: [Family.all.sorted()]] && last.replies.count == 1)
            let message = try #require(last.messages.last)
            #expect(try TripMail.read(from: message.message.body)?.isWholeTrip == true)
            #expect(try JSON.decode(BookingOutcome.self, from: message.message.body).email == "ana@example.com")

            let repeated = try #require(try await intake.handle(prices[0]).messages.first { $0.exchange.isEmpty })
            #expect(try TripMail.read(from: repeated.message.body)?.isWholeTrip == false)
        }
    }

    @Test("is published once if the members are confirmed concurrently")
    func concurrentPrices() async throws {
        try await Intake.with { intake in
            for round in 1...20 {
                let requests = (1...2).map { member in
                    var request = Family.request("ana-\(round)-\(member)", on: "")
                    request.flightID = nil
                    return request
                }
                let group = BookingGroup(groupID: "g\(round)", requests: requests)
                let prices = try await prices(of: SampleMessage("booking.group", JSON.encode(group)), intake)
                async let (first, second) = (intake.handle(prices[0]), intake.handle(prices[1]))
                #expect(try await mails(first, second) == [QueueName.notifierSettled: [requests.map(\.requestID)]])
            }
        }
    }

    @Test("is separate for each address")
    func addresses() async throws {
        try await Intake.with { intake in
            try await offerFlights(intake)
            var requests = Family.outward.map { Family.request($0, on: "out") }
            requests[1].email = "teo@example.com"
            let group = SampleMessage("booking.group", JSON.encode(BookingGroup(groupID: "g", requests: requests)))
            for (price, id) in zip(try await prices(of: group, intake), Family.outward) {
                #expect(try await mails(intake.handle(price)) == [QueueName.notifierSettled: [[id]]])
            }
        }
    }

    @Test("announces an exchange together with the replaced bookings")
    func exchange() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            try await intake.offer("later", day: 11)
            let exchanged = try await intake.handle(Family.exchange(Family.outward, to: "later"))
            #expect(try mails(exchanged).isEmpty)
            let priced = try await intake.price(exchanged)
            let ids = ["ana-out", "ana-out2", "teo-out", "teo-out2"]
            #expect(try mails(priced[0], priced[1]) == [QueueName.notifierSettled: [ids]])
        }
    }

    @Test("goes to the queue for its urgency")
    func urgency() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            let rescheduled = try await intake.schedule("back", at: "2100-01-20T05:00:00Z", seats: 9)
            #expect(try mails(rescheduled) == [QueueName.notifierResends: [Family.homeward]])
            let cancelled = try await intake.handle(SampleMessage(cancelling: Family.outward))
            #expect(try mails(cancelled) == [QueueName.notifierSettled: [Family.outward]])
        }
    }

    @Test("is checked with one query for many bookings")
    func batchedLookups() async throws {
        try await Intake.with { intake in
            try await intake.bookFamily()
            var query = BookingQuery(requestID: "ana-out")
            query.batch = [BookingLookup("teo-back"), BookingLookup("nobody"), BookingLookup("ana-out", tripAt: .now)]
            let reply = try await intake.handle(SampleMessage("query.booking", JSON.encode(query)))
            let bookings = try reply.answer(as: BookingLookupResults.self).results.map(\.booking)
            #expect(bookings.map { $0?.requestID } == ["teo-back", nil, "ana-out"])
            #expect(bookings.map { $0?.trip?.count } == [nil, nil, 4])

            let foreign = try await intake.handle(SampleMessage("query.booking.other", JSON.encode(query)))
            #expect(try foreign.answer().code == .notFound)
        }
    }
}
