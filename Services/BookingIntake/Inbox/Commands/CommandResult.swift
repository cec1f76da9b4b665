import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// The events and replies that an executed command must publish.
struct CommandResult: Sendable {
    /// The reply to the sender. A refusal becomes a dead letter if the command has no `reply_to`. Nil if the command is
    /// invalid, or if ``exchange``, ``erasure`` or ``failure`` determines the result.
    var reply: CommandReply?
    /// Whether a refusal needs no dead letter, because the command has nothing to do.
    var isHarmless = false
    /// Whether ``OfferReplies`` sends the reply later, because the command's offers are outdated.
    var awaitsOffers = false
    /// The bookings whose latest outcome is published.
    var outcomesToPublish: [StoredBooking] = []
    /// The subset of ``outcomesToPublish`` that this execution has cancelled, for the metrics.
    var cancelled: [StoredBooking] = []
    var changes: [BookingChanged] = []
    /// The bookings that the command has requested, whether accepted or rejected.
    var requested: [StoredBooking] = []
    /// The number of the booking whose mail is sent again.
    var resent: Int?
    /// The reply to an exchange. It is deferred while bookings in ``requested`` are waiting for their prices.
    var exchange: ExchangeAnswer?
    /// Replies to the senders of other commands. Like all replies they are best-effort, and are therefore not stored.
    var replies: [Reply] = []
    /// The result of `customer.forget`. It is sent to dead-letter, which purges the person's dead letters, and
    /// then replies to the sender.
    var erasure: CustomerForgotten?
    var failure: Failure?

    /// The reason why a valid command becomes a dead letter.
    struct Failure: Codable, Sendable {
        let reason: String
        let detail: String
    }

    init(_ reply: CommandReply? = nil) { self.reply = reply }

    /// Whether the command was not executed, because it was invalid.
    var isEmpty: Bool { reply == nil && exchange == nil && erasure == nil && failure == nil }

    init(failure reason: String, _ detail: String) {
        failure = Failure(reason: reason, detail: String(detail.filter { $0 != "\0" }.prefix(500)))
    }
}

/// A ``CommandResult`` in the form in which the column `inbox.result` stores it.
///
/// The column is written in the command's transaction, so the inbox also serves as the outbox of its commands. If the
/// process dies, another process publishes the same events. The property names are stored as JSON keys.
struct StoredResult: Codable, Sendable {
    private var reply: CommandReply?
    private var isHarmless = false
    private var awaitsOffers: Bool?
    /// The booking numbers of ``CommandResult/outcomesToPublish``.
    private var settled: [Int] = []
    private var changes: [ChangeID] = []
    private var requested: [Int]?
    private var resent: Int?
    private var exchange: ExchangeAnswer?
    private var erasure: CustomerForgotten?
    private var failure: CommandResult.Failure?

    init(_ result: CommandResult) {
        reply = result.reply
        isHarmless = result.isHarmless
        awaitsOffers = result.awaitsOffers ? true : nil
        settled = result.outcomesToPublish.map(\.number)
        changes = result.changes.map(ChangeID.init)
        requested = result.requested.isEmpty ? nil : result.requested.map(\.number)
        resent = result.resent
        exchange = result.exchange
        erasure = result.erasure
        failure = result.failure
    }

    init(json: String) {
        let unreadable = CommandResult(failure: DeadLetterReason.exhausted, "its stored result can't be read")
        self = (try? JSON.decode(Self.self, from: Array(json.utf8), limit: .max)) ?? Self(unreadable)
    }

    var isFailure: Bool { failure != nil }

    var json: String { String(decoding: JSON.encode(self), as: UTF8.self) }

    /// Reconstructs the result. Changes that have meanwhile been published from their own outbox are omitted.
    func load(from outbox: Outbox) async throws -> CommandResult {
        var result = CommandResult(reply)
        result.isHarmless = isHarmless
        result.awaitsOffers = awaitsOffers == true
        func bookings(_ numbers: [Int]) async throws -> [StoredBooking] {
            if numbers.isEmpty { return [] }
            return try await BookingRows.select(
                where: "number = ANY(\(numbers)::bigint[]) ORDER BY number", in: outbox.database)
        }
        result.outcomesToPublish = try await bookings(settled)
        if !changes.isEmpty { result.changes = try await outbox.changes(changes) }
        result.requested = try await bookings(requested ?? [])
        result.resent = resent
        result.exchange = exchange
        result.erasure = erasure
        result.failure = failure
        return result
    }
}

extension CommandResult {
    /// The messages and replies to publish for the command, or its dead letter.
    /// - Parameter delivery: the command, with its checked `reply_to`.
    func disposition(on delivery: Delivery, outbox: Outbox) async throws -> Disposition {
        if let failure { return .deadLetter(reason: failure.reason, detail: failure.detail) }
        if let reply, !reply.ok, !isHarmless { return .reply(delivery, reply) }
        let mails = TripMails(outcomesOf: outcomesToPublish, changes: changes, requested: requested)
        var messages = outbox.messages(for: changes, causedBy: delivery, mails: mails)
        messages += outcomesToPublish.flatMap { $0.latestEvents(causedBy: delivery, mails: mails) }
        messages += mails.messages(causedBy: delivery)
        messages += requested.filter { $0.status == .pending }.map { .event($0.accepted, causedBy: delivery) }
        if let resent {
            let bookings = try await BookingRows.select(where: "number = \(resent)", in: outbox.database)
            messages += bookings.compactMap { $0.mailRequest(causedBy: delivery) }
        }
        var replies = replies
        if let reply, !awaitsOffers { replies += Reply.to(delivery, reply) }
        if let exchange {
            let awaitsPrices = !requested.isEmpty && exchange.bookings.contains { $0.status == .pending }
            if !awaitsPrices { replies += Reply.to(delivery, exchange) }
        }
        if let erasure {
            let replyTo = ReplyAddress(delivery)
            let forwarded = OutgoingMessage.between(
                services: RoutingKey.customerForgotten, erasure, causedBy: delivery, replyTo: replyTo)
            // The usual queue drops old messages, and only a sender that waits for a reply would notice.
            let durable = OutgoingMessage(to: "", routingKey: QueueName.deadLetterReplays, message: forwarded.message)
            messages.append(replyTo == nil && erasure.isPreview != true ? durable : forwarded)
        }
        return .done(messages, replies: replies)
    }
}
