import CarameloAMQP
import CarameloContract
import Testing

@testable import CarameloDeadLetter
@testable import CarameloRuntime

@Suite struct LetterTests {
    /// Returns a message as a Caramelo service dead-letters it.
    private func failedMessage(
        _ body: String = "no JSON", id: String? = "m1", failedAt: String = "2026-11-21T10:00:00.123Z"
    )
        -> AMQPMessage
    {
        var message = AMQPMessage(body: Array(body.utf8))
        message.messageID = id
        message.headers = [
            FailureHeader.queue: .text("pricing.accepted"), FailureHeader.reason: .text("not_json_object"),
            FailureHeader.detail: .text("at byte 0"), FailureHeader.failedAt: .text(failedAt),
            FailureHeader.attempts: .int(6), FailureHeader.service: .text("pricing"),
            FailureHeader.exchange: .text("bookings"), FailureHeader.routingKey: .text("booking.accepted"),
            "theirs": .double(0.5),
        ]
        return message
    }

    private func letter(_ message: AMQPMessage) -> Letter {
        Letter(message, exchange: Exchange.deadLetters, routingKey: "pricing.accepted")
    }

    @Test func failureHeadersAreRead() {
        let letter = letter(failedMessage())
        #expect(letter.line.queue == "pricing.accepted")
        #expect(letter.line.reason == "not_json_object")
        #expect(letter.line.detail == "at byte 0")
        #expect(letter.line.at.description == "2026-11-21T10:00:00.123Z")
        #expect(letter.line.attempts == 6)
        #expect(letter.line.exchange == "bookings")
        #expect(letter.line.routingKey == "booking.accepted")
    }

    @Test func aRepeatedLetterHasTheSameID() {
        let first = letter(failedMessage())
        #expect(first.line.id.count == 16)
        // The message is dead-lettered again, because the first delivery was not acknowledged.
        #expect(letter(failedMessage(failedAt: "2026-11-21T10:00:07.000Z")).id == first.id)
        #expect(letter(failedMessage("other")).id != first.id)
        #expect(letter(failedMessage(id: "m2")).id != first.id)
        #expect(
            letter(failedMessage(id: nil)).id != letter(failedMessage(id: nil, failedAt: "2026-11-21T10:00:07.000Z")).id
        )
        // Existing stores contain such ids, so the hash must never change.
        #expect(first.line.id == "fe7fad6907ecc6a6")
    }

    @Test func aStoredLetterIsReadBackUnchanged() {
        let first = letter(failedMessage())
        let again = Letter(first.stored, exchange: "", routingKey: QueueName.deadLetterStore)
        #expect(again.id == first.id)
        #expect(again.line.queue == first.line.queue)
        #expect(again.line.at == first.line.at)
        #expect(again.message.body == first.message.body)
        #expect(again.message.headers["theirs"] == .double(0.5))
        #expect(again.stored == first.stored)
    }

    @Test func lettersFromTheBrokerAreReadFromXDeath() {
        var message = AMQPMessage(body: [0xff])
        message.headers["x-death"] = .array([
            .table([
                "queue": .text("foreign"), "reason": .text("expired"), "count": .int(2),
                "time": .timestamp(1_700_000_000), "exchange": .text("shop"), "routing-keys": .array([.text("order")]),
            ])
        ])
        let letter = Letter(message, exchange: Exchange.deadLetters, routingKey: "order")
        #expect(letter.line.queue == "foreign")
        #expect(letter.line.reason == "expired")
        #expect(letter.line.attempts == 2)
        #expect(letter.line.at.description == "2023-11-14T22:13:20.000Z")
        #expect(letter.line.exchange == "shop")
        #expect(letter.line.routingKey == "order")
    }

    /// A message in the queue `dead-letters`.
    private func arrived(_ headers: AMQPTable, exchange: String = "dead-letters", key: String) -> Delivery {
        var message = AMQPMessage(body: Array(#"{"request_id":"r"}"#.utf8))
        message.headers = headers
        let amqp = AMQPDelivery(
            channel: 2, tag: 1, isRedelivered: false, exchange: exchange, routingKey: key, message: message)
        return Delivery(amqp, from: QueueName.deadLetters, epoch: 1)
    }

    private func death(queue: String, exchange: String) -> AMQPValue {
        .array([
            .table([
                "queue": .text(queue), "exchange": .text(exchange), "reason": .text("expired"), "count": .int(9),
                "routing-keys": .array([.text("destination.set")]),
            ])
        ])
    }

    @Test(
        "forged x-death and failure headers can't attribute a letter to another queue",
        arguments: ["", "bookings", "?"])
    func forgedOrigin(exchange: String) {
        let forged: AMQPTable = [
            FailureHeader.queue: .text(QueueName.intakeChanges), FailureHeader.exchange: .text(""),
            FailureHeader.routingKey: .text("destination.set"), FailureHeader.letter: .text("0123456789abcdef"),
            "theirs": .bool(true),
        ]
        for (queue, origin) in [
            (QueueName.intakeRequests, QueueName.intakeRequests), (QueueName.intakeChanges, "booking.request"),
        ] {
            let headers = forged.merging(["x-death": death(queue: queue, exchange: exchange)]) { $1 }
            let delivery = arrived(headers, key: "booking.request")
            let letter = Letter(delivery.trusted, exchange: "dead-letters", routingKey: "booking.request")
            #expect(letter.line.queue == origin)
            #expect(letter.line.exchange == (queue == origin ? "bookings" : "dead-letters"))
            #expect(letter.line.routingKey == "booking.request")
            #expect(letter.line.id != "0123456789abcdef")
            #expect(letter.message.headers["theirs"] == .bool(true))
        }
    }

    @Test("the headers of retried messages, and of messages that Caramelo dead-lettered, are trusted")
    func trueOrigin() {
        let ours: AMQPTable = [FailureHeader.attempts: .int(2), FailureHeader.routingKey: .text("booking.request")]
        let delayed = ours.merging(["x-death": death(queue: QueueName.intakeRequests, exchange: "")]) { $1 }
        #expect(arrived(delayed, key: QueueName.intakeRequests).trusted.headers == delayed)
        #expect(arrived(delayed, exchange: "", key: QueueName.deadLetters).trusted.headers == delayed)
        #expect(arrived(ours, key: "elsewhere").trusted.headers == ours)
    }

    @Test("the error describes the body's packaging exactly once")
    func withPackagingHint() {
        var message = failedMessage(#""{\"request_id\": \"r\"}""#)
        message.headers[FailureHeader.routingKey] = .text("booking.request")
        let letter = letter(message).withPackagingHint
        #expect(letter.line.detail == "at byte 0; the body is JSON within a JSON text: it was encoded twice")
        #expect(letter.withPackagingHint.line.detail == letter.line.detail && letter.id == self.letter(message).id)
        #expect(self.letter(failedMessage()).withPackagingHint.line.detail == "at byte 0")
    }

    @Test func invalidHeadersAreIgnored() {
        var message = AMQPMessage(body: [1, 2])
        message.headers = [
            FailureHeader.attempts: .text("x"), FailureHeader.failedAt: .int(3), FailureHeader.queue: .void,
            FailureHeader.letter: .text("?"), "x-death": .array([.text("?")]),
            "CC": .array([.text("booking-intake.requests")]),
        ]
        let letter = Letter(message, exchange: Exchange.deadLetters, routingKey: "by hand")
        #expect(letter.line.queue == "by hand")
        #expect(letter.line.reason == "unknown")
        #expect(letter.line.attempts == 0)
        // With this header, the broker would also deliver the letter to that queue.
        #expect(letter.stored.headers["CC"] == nil)
        let again = Letter(letter.stored, exchange: "", routingKey: QueueName.deadLetterStore)
        #expect(again.message.headers["caramelo-cc"] == .array([.text("booking-intake.requests")]))
        #expect(again.stored == letter.stored)
    }

    @Test func equalLettersWithoutAMessageIDGetDifferentIDs() {
        let message = failedMessage(id: nil)
        let first = Letter(message, exchange: Exchange.deadLetters, routingKey: "q")
        let second = first.withRandomID
        #expect(first.id != second.id && second.line.at == first.line.at)
        #expect(Letter(second.stored, exchange: "", routingKey: "").id == second.id)
    }

    @Test func expirationAndUserIDAreKeptInHeaders() {
        var message = failedMessage()
        message.expiration = "5000"
        message.userID = "upstream"
        let stored = letter(message).stored
        #expect(stored.headers["caramelo-expiration"] == .text("5000"))
        #expect(stored.headers["caramelo-user-id"] == .text("upstream"))
    }

    @Test(
        arguments: [
            ("at byte 17: expected a value", "at byte #: expected a value"),
            ("the body is not valid UTF-8", "the body is not valid UTF-8"),
            ("flight AV9301-2026-12-01 of AV93", "flight # of AV#"),
            ("no 3f0c1c5e-1a2b-4c3d-8e9f-001122334455 here", "no # here"), ("plain words", "plain words"), ("", ""),
            (
                "request_id must be 1 to 64 characters out of A-Z a-z 0-9 . _ -",
                "request_id must be 1 to 64 characters out of A-Z a-z 0-9 . _ -"
            ),
            (
                "passenger_age must be an integer from 0 to 130 (it was 900)",
                "passenger_age must be an integer from 0 to 130 (it was #)"
            ),
            ("text of 1 to 200 characters, none of them U+0000", "text of 1 to 200 characters, none of them U+0000"),
            ("70123 bytes, 65536 are allowed", "# bytes, 65536 are allowed"),
            ("an e-mail address: at most 254 characters", "an e-mail address: at most 254 characters"),
            (
                "must be an RFC 3339 time like 2026-11-21T10:00:00Z",
                "must be an RFC 3339 time like 2026-11-21T10:00:00Z"
            ),
            ("550 5.1.1 <ana.gomez@example.com>: no such user", "# #.#.# <#>: no such user"),
            ("it waited 17 s for letter 12\nof 300", "it waited # s for letter # of #"),
        ])
    func errorsOfOneKindHaveOneSignature(error: String, signature: String) {
        #expect(ErrorSignature.of(error) == signature)
    }

    @Test("the signatures of errors stay the same, since the ids of groups depend on them")
    func kinds() {
        #expect(
            ErrorSignature.kind(of: "request_id must be 1 to 64 characters") == "request_id must be # to # characters")
        #expect(ErrorSignature.kind(of: "at byte 17:\nexpected  0-9") == "at byte #: expected  #-#")
    }
}
