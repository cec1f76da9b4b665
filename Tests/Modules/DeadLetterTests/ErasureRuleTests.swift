import CarameloAMQP
import CarameloContract
import Testing

@testable import CarameloDeadLetter

/// Ana's bookings `a1` and `a0` are erased, and her booking `up` has an upcoming flight. `l1` belongs to Luis.
@Suite("What an erasure does with a dead letter")
struct ErasureRuleTests {
    private static let failedAt = Timestamp(milliseconds: 1_790_000_000_000)

    private func verdict(_ key: String, _ bodies: String..., edit: (inout CustomerForgotten) -> Void = { _ in })
        -> ErasureRules.Verdict
    {
        var erasure = CustomerForgotten(email: "ana+x@example.com", bookings: 1)
        (erasure.emptied, erasure.erasedBefore, erasure.upcoming) = (["a1"], ["a0"], ["up"])
        edit(&erasure)
        let versions = bodies.map { AMQPMessage(body: Array($0.replacing("ANA", with: "ana+x@example.com").utf8)) }
        return ErasureRules(erasure).verdict(on: versions, texts: [], routingKey: key, failedAt: Self.failedAt)
    }

    @Test(
        "purges what is only the person's",
        arguments: [
            ("booking.request", #"{"request_id": "never-stored", "email": "ANA"}"#),
            ("booking.request", #"{"email": "Ana\u002Bx@example.com", "@type": "request"}"#),
            ("booking.request", "email=ana%2Bx%40example.com"),
            ("booking.group", #"{"requests": [{"request_id": "n1", "email": "ANA"}, {"email": "ANA"}]}"#),
            ("booking.change", #"{"request_id": "typo", "email": "ANA"}"#),
            ("booking.change", #"{"request_id": "a1", "email": "new@example.com"}"#),
            ("booking.confirmed", #"{"request_id": "a1", "replaces": "a0", "email": "former@example.com"}"#),
            ("trip.cancel", #"{"request_ids": ["a0", "a1"]}"#),
        ])
    func own(key: String, body: String) { #expect(verdict(key, body) == .purge) }

    @Test(
        "reports what also concerns other people",
        arguments: [
            ("booking.group", #"{"requests": [{"email": "ANA"}, {"email": "luis@example.com"}]}"#),
            ("booking.group", #"{"requests": [{"email": "ANA"}, {"email": "luis@gmail,com"}]}"#),
            ("booking.group", #"{"requests": [{"email": "ANA"}, {"email": "juliana\u002Bx@example.com"}]}"#),
            ("booking.request", #"{"request_id": "a1", "email": "luis@example.com"}"#),
            ("booking.confirmed", #"{"request_id": "l1", "passenger_name": "Luis", "email": "ANA"}"#),
            ("trip.cancel", #"{"request_ids": ["a1", "l1"]}"#), ("", "Ana,ANA\nLuis,luis@example.com"),
        ])
    func shared(key: String, body: String) { #expect(verdict(key, body) == .report) }

    @Test("considers every version of the body")
    func versions() {
        #expect(verdict("booking.request", #"{"email": "ANA"}"#, "{}") == .purge)
        #expect(verdict("booking.request", #"{"email": "ANA"}"#, #"{"email": "luis@example.com"}"#) == .report)
    }

    @Test("keeps the letters of an upcoming booking, unless the erasure is forced")
    func upcoming() {
        let body = #"{"request_id": "up", "email": "ANA"}"#
        #expect(verdict("booking.confirmed", body) == .ignore)
        #expect(verdict("booking.confirmed", body) { ($0.isForced, $0.emptied) = (true, ["a1", "up"]) } == .purge)
    }

    @Test(
        "does not take a shared address for the person's own",
        arguments: [
            ("booking.confirmed", #"{"request_id": "a1", "email": "ANA"}"#, .purge),
            ("booking.confirmed", #"{"request_id": "l1", "email": "ANA"}"#, .ignore),
            ("booking.request", #"{"request_id": "never-stored", "email": "ANA"}"#, .report),
            ("booking.request", #"{"request_id": "a1", "email": "ANA"}"#, .report),
            ("booking.request", #"{"email": "ANA"}"#, .report),
        ] as [(String, String, ErasureRules.Verdict)])
    func sharedAddress(key: String, body: String, expected: ErasureRules.Verdict) {
        #expect(verdict(key, body) { $0.isAddressShared = true } == expected)
    }

    @Test(
        "reports what has only the hashed former address of an erased booking",
        arguments: [
            ("booking.request", #"{"email": "Old@example.com"}"#, .report),
            ("booking.request", "email=old%40example.com", .report),
            ("booking.request", #"{"email": "harold@example.com"}"#, .ignore),
            ("booking.request", #"{"email": "old@example.com.co"}"#, .ignore),
            ("booking.confirmed", #"{"request_id": "l1", "email": "old@example.com"}"#, .ignore),
            ("booking.confirmed", #"{"request_id": "a1", "email": "old@example.com"}"#, .purge),
        ] as [(String, String, ErasureRules.Verdict)])
    func formerAddress(key: String, body: String, expected: ErasureRules.Verdict) {
        #expect(verdict(key, body) { $0.addresses = [AddressHash(of: "old@example.com")] } == expected)
    }

    @Test("purges nothing that first failed after the decision")
    func later() {
        for body in [#"{"email": "ANA"}"#, #"{"request_id": "a1", "email": "ANA"}"#] {
            #expect(verdict("booking.change", body) { $0.decidedAt = Self.failedAt } == .purge)
            #expect(verdict("booking.change", body) { $0.decidedAt = Self.failedAt.advanced(bySeconds: -1) } == .report)
        }
    }

    @Test("reports the completion only if nothing remains")
    func completion() {
        func completion(letters: [LetterID] = [], _ edit: (inout CustomerForgotten) -> Void) -> ErasureCompleted? {
            var erasure = CustomerForgotten(email: "ana@example.com", bookings: 0)
            erasure.erasure = "e"
            edit(&erasure)
            return ErasureReply(erasure, purged: 2, letters: letters).completion
        }
        #expect(completion { $0.firstBooking = 7 } == ErasureCompleted(erasure: "e", purged: 2, firstBooking: 7))
        #expect(completion { ($0.upcoming, $0.isForced) = (["up"], true) } != nil)
        #expect(completion(letters: [LetterID(bits: 1)]) { _ in } == nil)
        let edits: [(inout CustomerForgotten) -> Void] = [
            { $0.upcoming = ["up"] }, { $0.pending = ["p"] }, { $0.related = ["r"] }, { $0.isPreview = true },
            { $0.purged = 2 }, { $0.erasure = nil },
        ]
        #expect(edits.compactMap { completion($0) } == [])
    }
}
