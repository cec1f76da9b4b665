import CarameloAMQP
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
            massTransit(#"{"requestId": "ours", \#(passenger), "hasPet": true}"#))
        #expect(request.message.valid?.requestID == "ours" && request.message.valid?.hasPet == true)
        let id = massTransit(#"{"requestId": "ours"}"#)
        #expect(try routes.bookingCancel.received(id).message.requestID == "ours")
        #expect(try routes.queryBooking.received(id).message.requestID == "ours")
        #expect(routes.bookingCancel.refusal(Array(massTransit("{}").utf8))?.deadLetterReason == "no_request_id")
    }

    @Test("an envelope is not mistaken for a message without required fields")
    func optionalFields() throws {
        let report = try routes.queryReport.received(#"{"pattern": "p", "data": {"destination": "Cali"}, "id": "1"}"#)
        #expect(report.message.destination == "Cali")
        let discard = try RouteTable.route(of: .discard).received(massTransit(#"{"queue": "q"}"#))
        #expect(discard.message.selection.queue == "q")
    }

    @Test("a command with its own fields is not treated as an envelope")
    func noEnvelope() throws {
        let body = #"{"request_id": "outer", "pattern": "p", "data": {"request_id": "inner"}}"#
        let refusal = try routes.bookingCancel.refusal(Array(body.utf8))?.answer()
        #expect(refusal?.problems?.map(\.field) == ["pattern", "data"])
    }

    @Test("a replayed command that is refused is a dead letter again, although it has a reply address")
    func refusedReplay() throws {
        var message = SampleMessage("booking.cancel", #"{"request_id": "a", "why": 1}"#)
        message.attempts = 1
        message.message.headers[FailureHeader.replay] = .text("r1")
        let disposition = Disposition.reply(
            message.delivery(from: QueueName.intakeAftersales), .failed(.flightDeparted))
        #expect(disposition.deadLetterReason == "flight_departed" && disposition.replies.count == 1)
    }

    @Test("an operation on dead letters refuses the fields of other operations")
    func letterOperations() throws {
        let body = Array(#"{"status": "open", "purge": true}"#.utf8)
        #expect(try RouteTable.route(of: .replay).refusal(body)?.answer().problems?.map(\.field) == ["purge"])
        #expect(RouteTable.route(of: .discard).refusal(body) == nil)
    }
}
