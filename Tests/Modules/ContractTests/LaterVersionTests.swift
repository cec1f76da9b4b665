import CarameloContract
import CarameloSupport
import Testing

@Suite("Reasons and codes of later versions")
struct LaterVersionTests {
    /// Decodes a text, and checks that encoding the value reproduces the text.
    private func read<Value: Codable>(_ text: String, as type: Value.Type) throws -> Value {
        let value = try JSON.decode(type, from: body(text))
        #expect(json(value) == text)
        return value
    }

    @Test("are read in an outcome, and are not replaced by the reason group")
    func outcome() throws {
        var sent = BookingOutcome(status: .rejected, requestID: "r", bookingNumber: 1, occurredAt: .now)
        sent.reason = .expired
        sent.groupID = "g"
        sent.problems = [Problem(field: "email", problem: "is blocked", code: .malformed)]
        let text = json(sent).replacing("expired", with: "no_visa").replacing("malformed", with: "blocked")
        let outcome = try read(text, as: BookingOutcome.self)
        #expect(outcome.reason == "no_visa")
        #expect(outcome.problems?.map(\.code) == ["blocked"])
    }

    @Test("are read in a refusal, which is still decoded as a refusal")
    func refusal() throws {
        let text = #"{"ok":false,"code":"on_strike","detail":"until Monday"}"#
        let reply = try read(text, as: CommandReply.self)
        #expect(!reply.ok && reply.code == "on_strike")
        guard case .failed(reply) = try JSON.decode(Answer<Quote>.self, from: body(text)) else {
            throw TestFailure(text)
        }
    }

    @Test("never make a flight look bookable")
    func quote() throws {
        let price = Price.of(baseFare: 1, tax: 0, petTax: 0, hasPet: false, hasPromotion: false)
        let text = json(Quote(destination: "Cali", price: price, flightID: "F1", reason: .flightFull))
        let quote = try read(text.replacing("flight_full", with: "no_pets"), as: Quote.self)
        #expect(quote.reason == "no_pets")
    }

    @Test("are read in a change, a group's reply and a comment")
    func others() throws {
        let changed = BookingChanged(
            .sample(1), at: .now, departsAt: nil, change: 1, reason: .requested, before: .init())
        #expect(
            try read(json(changed).replacing("requested", with: "upgraded"), as: BookingChanged.self).reason
                == "upgraded")
        let group = #"{"group_id":"g","bookings":[{"request_id":"r","status":"rejected","reason":"no_visa"}]}"#
        #expect(try read(group, as: GroupAnswer.self).bookings.map(\.reason) == ["no_visa"])
        let line = CommentLine(
            requestID: "r", destination: "Cali", at: .now, text: "", rating: nil, sentiment: .neutral, topics: [.staff])
        let comment = try read(json(line).replacing(#"["staff"]"#, with: #"["wifi","staff"]"#), as: CommentLine.self)
        #expect(comment.topics == [.staff] && comment.rawTopics == ["wifi", "staff"])
    }
}
