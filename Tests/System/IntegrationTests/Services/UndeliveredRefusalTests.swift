import CarameloAMQP
import CarameloContract
import CarameloSupport
import Testing

@Suite("Replies that reach nobody", .enabled(if: TestEnvironment.hasServers, "\(TestEnvironment.hint)"))
struct UndeliveredRefusalTests {
    private func fare(_ amount: Int) -> String {
        #"{"destination": "Cali", "base_fare": \#(amount), "tax": 0, "pet_tax": 0}"#
    }

    @Test("a refusal becomes exactly one dead letter, but a delivered refusal and a success become none")
    func deadLetters() async throws {
        try await TestSystem.with(["booking-intake", "pricing", "dead-letter"]) { system in
            var raw = try RawChannel(system.amqpURL)
            try raw.listen("answers")
            var reused = SampleRequest()
            #expect(try await system.book(reused).status == .confirmed)
            reused.name = "Somebody Else"
            let refused: [(key: String, body: String, code: String)] = [
                ("destination.set", fare(-1), "invalid_request"),
                ("booking.change", #"{"request_id": "\#(reused.id)", "flight_id": "none"}"#, "unknown_flight"),
                ("booking.request", String(decoding: reused.body, as: UTF8.self), "request_id_reused"),
            ]

            for command in refused { try raw.publish(Array(command.body.utf8), key: command.key, replyTo: "answers") }
            let codes = try raw.take(refused.count).map {
                try JSON.decode(CommandReply.self, from: $0.message.body).code
            }
            #expect(Set(codes.map { $0?.rawValue }) == Set(refused.map(\.code)))
            try raw.publish(Array(fare(1).utf8), key: "destination.set", replyTo: "gone")
            for command in refused { try raw.publish(Array(command.body.utf8), key: command.key, replyTo: "gone") }
            try await eventually("the dead letters arrive") { try await system.deadLetters().count >= refused.count }

            // Replies to one address are sent in order, so this letter follows all that the others can cause.
            try raw.publish(Array(fare(-2).utf8), key: "destination.set", replyTo: "gone")
            var letters: [String] = []
            try await eventually("the last dead letter arrives") {
                letters = try await system.deadLetters().map { "\($0["reason"] ?? ""): \($0["body"] ?? "")" }
                return letters.contains("invalid_request: \(fare(-2))")
            }
            let expected = refused.map { "\($0.code): \($0.body)" } + ["invalid_request: \(fare(-2))"]
            #expect(letters.sorted() == expected.sorted())
            #expect(try await system.stored("SELECT base_fare FROM destinations WHERE destination = 'Cali'") == 1)
        }
    }
}
