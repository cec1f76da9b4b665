import CarameloContract
import CarameloSupport
import Testing

@testable import CarameloRuntime

extension TypedRoute {
    /// The message that a handler gets for a body. Throws if the body is refused.
    func received(_ body: [UInt8]) throws -> Received<Message> {
        switch receive(SampleMessage(route.key, body).delivery(from: "queue"), publisher: nil, logins: nil) {
        case .valid(let received): return received
        case .refused(let disposition): throw TestFailure("\(disposition)")
        }
    }

    func received(_ text: String) throws -> Received<Message> { try received(Array(text.utf8)) }

    /// The disposition that refuses a body; `nil` if the body is valid.
    func refusal(_ body: [UInt8]) -> Disposition? {
        let result = receive(SampleMessage(route.key, body).delivery(from: "queue"), publisher: nil, logins: nil)
        if case .refused(let disposition) = result { return disposition }
        return nil
    }
}

@Suite("Validation of commands and queries")
struct ValidationTests {
    private let routes = RouteTable.routes
    private let passenger = #""passengerName": "Ana", "passengerAge": 34, "email": "a@b", "destination": "Cali""#

    private func massTransit(_ message: String) -> String {
        #"{"messageId": "1", "requestId": "theirs", "messageType": ["urn:message:Shop:X"], "message": \#(message)}"#
    }

    @Test("the message inside an envelope is used, and the envelope's requestId is ignored")
    func envelope() throws {
        let request = try routes.bookingRequest.received(
            massTransit(#"{"requestId": "ours", \#(passenger), "hasPet": true, "seat": "9A"}"#))
        #expect(request.message.valid?.requestID == "ours" && request.message.valid?.hasPet == true)
        #expect(request.ignored == ["seat"])
        let id = massTransit(#"{"requestId": "ours"}"#)
        #expect(try routes.bookingCancel.received(id).message.requestID == "ours")
        #expect(try routes.queryBooking.received(id).message.requestID == "ours")
        #expect(routes.bookingCancel.refusal(Array(massTransit("{}").utf8))?.deadLetterReason == "no_request_id")
    }

    @Test("an envelope is not mistaken for a message without required fields")
    func optionalFields() throws {
        let report = try routes.queryReport.received(#"{"pattern": "p", "data": {"destination": "Cali"}, "id": "1"}"#)
        #expect(report.message.destination == "Cali" && report.ignored.isEmpty)
        let discard = try RouteTable.route(of: .discard).received(massTransit(#"{"queue": "q"}"#))
        #expect(discard.message.selection.queue == "q" && discard.ignored.isEmpty)
    }

    @Test("a command with its own fields is not treated as an envelope")
    func noEnvelope() throws {
        let cancel = try routes.bookingCancel.received(
            #"{"request_id": "outer", "pattern": "p", "data": {"request_id": "inner"}}"#)
        #expect(cancel.message.requestID == "outer" && cancel.ignored == ["pattern", "data"])
    }

    @Test("unknown fields are found in every kind of message")
    func unknown() throws {
        #expect(try routes.queryBookings.received(#"{"email": "a@b", "Status": "pending"}"#).ignored == ["email"])
        #expect(try routes.queryQuote.received(#"{\#(passenger), "seat": 1}"#).ignored == ["seat"])
        #expect(try routes.queryAlike.received(#"{"rows": [{\#(passenger), "x": 1}]}"#).ignored == ["rows[0].x"])
        let group = """
            {"groupId": "g", "note": 1,
             "requests": [{"requestId": "a", \(passenger)}, {"requestId": "b", \(passenger), "seat": 1}]}
            """
        #expect(try routes.bookingGroup.received(group).ignored == ["note", "requests[1].seat"])
        let dryRun = #"{"status": "open", "dry_run": false}"#
        #expect(try RouteTable.route(of: .discard).received(dryRun).ignored == ["dry_run"])
        #expect(try RouteTable.route(of: .replay).received(dryRun).ignored.isEmpty)
    }

    @Test("successful replies to commands and queries list the ignored fields, and refusals do not")
    func replies() async throws {
        let handlers = [
            Handler(\.bookingCancel) { received in
                received.reply(received.message.requestID == "a" ? CommandReply.done : .failed(.notFound))
            },
            Handler(\.queryBooking) { $0.reply(CommandReply.done) },
        ]
        let batch = [("booking.cancel", "a"), ("booking.cancel", "b"), ("query.booking", "a")].map { key, id in
            SampleMessage(key, #"{"request_id": "\#(id)", "why": 1, "at": 2}"#).delivery(from: "queue")
        }
        let dispositions = try await Router(handlers: handlers, store: nil, storedKeys: [], logins: nil).handle(batch)
        let replies = try dispositions.map { try $0.answer(as: CommandReply.self) }
        #expect(replies.map(\.ignored) == [["at", "why"], nil, ["at", "why"]])
    }

    @Test("only names of our own fields become labels")
    func labels() {
        #expect(IgnoredFields.countsByLabel(["email", "ana@example.com", "x"]) == ["email": 1, "other": 2])
    }

    @Test("a change with the whole order ignores only what differs from the booking")
    func wholeOrder() throws {
        var booking = BookingOutcome(status: .confirmed, requestID: "a", bookingNumber: 1, occurredAt: .now)
        booking.passengerAge = 34
        booking.destination = "Cali"
        booking.hasPet = false
        booking.hasPromotion = false
        let same = #"{"requestId": "a", \#(passenger), "has_pet": false, "hasPromotion": null}"#
        func differences(_ change: Received<BookingChange>) -> [String] {
            BookingChange.differences(among: change.ignored, in: change.contents, from: booking)
        }
        #expect(try differences(routes.bookingChange.received(massTransit(same))).isEmpty)
        let other = #"{"request_id": "a", "email": "a@b", "PassengerAge": 4, "hasPet": "no", "seat": 1}"#
        #expect(try differences(routes.bookingChange.received(other)) == ["PassengerAge", "hasPet", "seat"])
    }
}
