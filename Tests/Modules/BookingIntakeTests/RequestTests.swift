import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@Suite("Handler of requests", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct RequestTests {
    @Test("rejects an impossible request with a reason")
    func rejected() async throws {
        try await Intake.with { intake in
            var nowhere = SampleRequest()
            nowhere.destination = "san andrés"
            #expect(try await intake.book(nowhere).reason == .unknownDestination)
            var late = SampleRequest()
            late.more = #", "expires_at": "2020-01-01T00:00:00Z""#
            #expect(try await intake.book(late).reason == .expired)
            var invalid = SampleRequest()
            invalid.age = 131
            invalid.email = "nobody"
            let outcome = try await intake.book(invalid)
            #expect(outcome.reason == .invalidRequest)
            #expect(outcome.problems?.map(\.field) == ["passenger_age", "email"])
            #expect(outcome.passengerAge == nil && outcome.passengerName == invalid.name)
        }
    }

    @Test("rejects a request for a seat for the first reason that applies")
    func seats() async throws {
        try await Intake.with { intake in
            try await intake.schedule("elsewhere", to: "Cali", at: "2020-01-01T00:00:00Z", seats: 0)
            try await intake.schedule("gone", at: "2020-01-01T00:00:00Z", seats: 0)
            try await intake.schedule("full", seats: 0)
            let reasons: [String: BookingOutcome.Reason] = [
                "none": .unknownFlight, "elsewhere": .wrongDestination, "gone": .flightDeparted, "full": .flightFull,
            ]
            for (flight, reason) in reasons {
                #expect(try await intake.book(SampleRequest(flight: flight)).reason == reason)
            }
            #expect(try await intake.schedule("x", to: "Nowhere", seats: 1).answer().code == .unknownDestination)
        }
    }

    @Test("replies to a duplicate with the booking, and publishes nothing")
    func duplicate() async throws {
        try await Intake.with { intake in
            var request = SampleRequest()
            let first = try await intake.book(request)
            let again = try await intake.handle(request.message)
            #expect(try again.answer(as: BookingOutcome.self) == first && again.messages.isEmpty)
            request.age += 1
            #expect(try await intake.handle(request.message).answer().code == .requestIDReused)
            #expect(try await intake.selectInt("SELECT count(*) FROM bookings") == 1)
        }
    }

    @Test(
        "publishes each event once for duplicates within a batch, before the price, and after the outcome",
        arguments: ["San Andrés", "Nowhere"], [30, 131])
    func duplicateEvents(destination: String, age: Int) async throws {
        try await Intake.with { intake in
            var request = SampleRequest()
            (request.destination, request.age) = (destination, age)
            let batch = try await intake.handle([request.message, request.message])
            #expect(batch.map(\.messages.isEmpty) == [false, true])
            #expect(try await intake.handle(request.message).messages.isEmpty)
            try await intake.price(batch[0])
            #expect(try await intake.handle(request.message).messages.isEmpty)
        }
    }

    @Test("publishes the outcome of a redelivered request again")
    func redelivered() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            let first = try await intake.book(request)
            var message = request.message
            message.isRedelivered = true
            #expect(try await intake.handle(message).messages.bodies(RoutingKey.bookingConfirmed) == [first])
        }
    }

    @Test("replies to everyone who sent the request while it was pending")
    func replyAddresses() async throws {
        try await Intake.with { intake in
            let request = SampleRequest()
            let messages = [request.message, request.message, request.message]
            let dispositions = try await intake.handle(messages)
            #expect(dispositions.map(\.replies.count) == [0, 1, 1])
            #expect(
                try dispositions[1].answer(as: BookingStatus.self) == .pending(requestID: request.id, bookingNumber: 1))
            let replies = try await intake.price(dispositions[0]).flatMap(\.replies)
            #expect(Set(replies.map(\.correlationID)) == Set(messages.map(\.message.correlationID)))
            #expect(try replies.allSatisfy { try JSON.decode(BookingOutcome.self, from: $0.body).status == .confirmed })
        }
    }

    @Test("books at the fare with the highest revision")
    func fares() async throws {
        try await Intake.with { intake async throws in
            for (fare, revision, reply) in [(100, 2, CommandReply.done), (200, 1, .superseded)] {
                let command = DestinationSet(
                    destination: "Leticia", baseFare: fare, tax: 5, petTax: 7, revision: revision)
                #expect(
                    try await intake.handle(SampleMessage("destination.set", JSON.encode(command))).answer() == reply)
            }
            var request = SampleRequest()
            request.destination = "Leticia"
            #expect(try await intake.book(request).totalPrice == 105)
        }
    }

    @Test("keeps flights apart whose ids are different Unicode forms of é")
    func equivalentIDs() async throws {
        try await Intake.with { intake in
            let ids = ["Caf\u{e9}", "Cafe\u{301}"]
            for id in ids { try await intake.schedule(id, seats: 10) }
            let requests = (0..<20).map { SampleRequest(flight: ids[$0 % 2]) }
            for disposition in try await intake.handle(requests.map(\.message)) { try await intake.price(disposition) }
            for id in ids { #expect(try await intake.seatsTaken(id) == 10) }
            _ = try await intake.handle(requests.map(\.cancellation))
            for id in ids { #expect(try await intake.seatsTaken(id) == 0) }
        }
    }
}
