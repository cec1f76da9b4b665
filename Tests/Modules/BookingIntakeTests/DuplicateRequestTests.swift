import CarameloAMQP
import CarameloContract
import CarameloRuntime
import CarameloSupport
import Testing

@Suite("A request with a stored id", .enabled(if: TestEnvironment.hasDatabases, "\(TestEnvironment.databaseHint)"))
struct DuplicateRequestTests {
    private static let amounts = """
        , "confirmed_at": "2020-01-01T00:00:00Z", "base_fare": 100, "discount": 0, "tax": 5, "pet_tax": 0
        """

    private func request(_ id: String, _ more: String = "", name: String = #""passenger_name": "Ana", "#) -> String {
        #"{"request_id": "\#(id)", \#(name)"passenger_age": 30, "email": "a@b", "destination": "Cali"\#(more)}"#
    }

    private func group(_ more: String) -> String {
        #"{"group_id": "g", "requests": [\#(request("a", more)), \#(request("b"))]}"#
    }

    /// Stores a message as releases up to 0.3 did. The caller leaves out the fields that they did not read.
    private func storeAsBefore(_ key: String, _ body: String, in intake: Intake) async throws {
        try await intake.price(intake.handle(SampleMessage(key, body)))
        try await intake.execute("UPDATE bookings SET reads_spellings = NULL")
    }

    @Test("is a duplicate if an earlier release has stored it without its fields in other spellings")
    func earlierRequests() async throws {
        try await Intake.with { intake in
            let key = RoutingKey.bookingRequest
            try await storeAsBefore(key, request("pet"), in: intake)
            let pet = request("pet", #", "hasPet": true, "flightId": "F""#)
            let confirmed = try await intake.ask(key, pet, as: BookingOutcome.self)
            #expect(confirmed.status == .confirmed && confirmed.hasPet == false)

            try await storeAsBefore(key, request("name", name: ""), in: intake)
            let name = request("name", name: #""passengerName": "Ana", "#)
            #expect(try await intake.ask(key, name, as: BookingOutcome.self).reason == .invalidRequest)
            #expect(try await intake.selectInt("SELECT count(*) FROM bookings") == 2)
        }
    }

    @Test("groups and records stored by an earlier release are duplicates too, even with an invalid alias field")
    func earlierGroupsAndRecords() async throws {
        try await Intake.with { intake in
            try await storeAsBefore(RoutingKey.bookingGroup, group(""), in: intake)
            let again = try await intake.ask(
                RoutingKey.bookingGroup, group(#", "hasPet": true"#), as: GroupAnswer.self)
            #expect(again.bookings.map(\.requestID) == ["a", "b"])

            let key = RoutingKey.bookingRecord
            try await storeAsBefore(key, request("r", Self.amounts), in: intake)
            for pet in ["true", #""yes""#] {
                #expect(try await intake.ask(key, request("r", Self.amounts + #", "hasPet": \#(pet)"#)) == .done)
            }
            let new = try await intake.ask(key, request("new", Self.amounts + #", "hasPet": "yes""#))
            #expect(new.problems?.map(\.field) == ["has_pet"])
            #expect(try await intake.selectInt("SELECT count(*) FROM bookings") == 3)
        }
    }

    @Test("is a duplicate with any deadline, also after a change", arguments: [false, true])
    func deadlines(isStoredBy04: Bool) async throws {
        let first = #", "expires_at": "2100-01-01T00:00:00Z""#
        func messages(_ more: String) -> [SampleMessage] {
            let all = [
                SampleMessage("booking.request", request("x", more)), SampleMessage("booking.group", group(more)),
                SampleMessage("booking.record", request("r", Self.amounts + more)),
                SampleMessage("booking.request", request("invalid", more, name: "")),
            ]
            return isStoredBy04 && more != first ? Array(all.prefix(2)) : all
        }
        try await Intake.with { intake in
            for message in messages(first) { try await intake.price(intake.handle(message)) }
            // The previous release compares this hash.
            let hash = try BookingRequest.read(Array(request("x", first).utf8)).contentHash
            #expect(try await intake.selectInt("SELECT content_hash FROM bookings WHERE request_id = 'x'") == hash)
            if isStoredBy04 { try await intake.execute("UPDATE bookings SET expires_ms = NULL") }
            try await intake.schedule("F", to: "Cali", seats: 1)
            let change = #"{"request_id": "x", "passenger_name": "Eva", "email": "e@example.com", "flight_id": "F"}"#
            #expect(try await intake.ask("booking.change", change) == .done)
            for deadline in [first, "", #", "expiresAt": "2020-01-01T00:00:00Z""#] {
                for message in messages(deadline) { #expect(try await isDuplicate(message, in: intake), "\(deadline)") }
                for message in messages(deadline + #", "flight_id": "F""#) {
                    #expect(try await intake.handle(message).answer().code == .requestIDReused)
                }
            }
        }
    }

    @Test("is a duplicate if only an invalid deadline differs", arguments: ["", #", "has_pet": 1"#])
    func invalidDeadline(more: String) async throws {
        try await Intake.with { intake in
            try await intake.handle(SampleMessage("booking.request", request("x", more + #", "expires_at": "soon""#)))
            let again = request("x", more)
            #expect(try await isDuplicate(SampleMessage("booking.request", again), in: intake))
            for (old, new) in [("Ana", "Eva"), ("a@b", "e@b"), ("30", "31"), ("Cali", "Leticia")] {
                #expect(
                    try await intake.ask("booking.request", again.replacing(old, with: new)).code == .requestIDReused)
            }
        }
    }

    @Test(
        "is not a duplicate of another publisher's booking if the owner is a login or the booking is erased",
        arguments: [false, true])
    func publishers(isErased: Bool) async throws {
        let messages = [
            SampleMessage("booking.request", request("x")), SampleMessage("booking.group", group("")),
            SampleMessage("booking.record", request("r", Self.amounts)),
        ]
        try await Intake.with { intake in
            for message in messages { try await intake.price(intake.handle(message)) }
            var copies = messages
            for index in copies.indices { copies[index].message.appID = "other" }
            for copy in copies { #expect(try await isDuplicate(copy, in: intake)) }
            if isErased { try await intake.handle(SampleMessage("customer.forget", #"{"email": "a@b"}"#)) }
            for var own in messages {
                if !isErased { own.message.userID = "tests" }
                #expect(try await isDuplicate(own, in: intake))
            }
            for copy in copies + [SampleMessage("booking.request", request("x", #", "flight_id": "F""#))] {
                #expect(try await intake.handle(copy).answer().code == .requestIDReused)
            }
        }
    }

    private func isDuplicate(_ message: SampleMessage, in intake: Intake) async throws -> Bool {
        let disposition = try await intake.handle(message)
        let reply = try JSON.object(try #require(disposition.replies.first).body)
        return disposition.messages.isEmpty && reply["code"] == nil
    }

    @Test("is a dead letter at once if it has other contents and no reply_to")
    func reused() async throws {
        let pet = #", "hasPet": true"#
        let pairs = [
            (RoutingKey.bookingRequest, request("x"), request("x", pet)),
            (RoutingKey.bookingGroup, group(""), group(pet)),
            (RoutingKey.bookingRecord, request("r", Self.amounts), request("r", Self.amounts + pet)),
        ]
        try await Intake.with { intake in
            for (key, first, second) in pairs {
                try await intake.handle(SampleMessage(key, first))
                var other = SampleMessage(key, second)
                let answered = try await intake.handle(other)
                #expect(try answered.answer().code == .requestIDReused && answered.deadLetterReason == nil)
                other.message.replyTo = nil
                #expect(try await intake.handle(other).deadLetterReason == "request_id_reused")
            }
        }
    }
}
