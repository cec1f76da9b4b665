import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// What an executed command has to publish.
struct CommandResult: Sendable {
    /// Without a `reply_to`, a refusal becomes a dead letter. `nil` if there is nothing to say, or it is invalid.
    var reply: CommandReply?
    /// Whether a refusal leaves nothing to do, so that it needs no dead letter.
    var isHarmless = false
    /// The bookings whose latest outcome is published.
    var outcomesToPublish: [StoredBooking] = []
    /// Those of them that this execution has cancelled, for the metrics.
    var cancelled: [StoredBooking] = []
    var changes: [BookingChanged] = []
    /// The bookings that the command has requested, whether accepted or rejected.
    var requested: [StoredBooking] = []
    /// The state of an exchange. It is the reply, unless that has to wait for the prices of ``requested``.
    var exchange: ExchangeAnswer?
    /// For others than its sender. Like all replies they are best effort, so they are not stored.
    var replies: [Reply] = []
    /// dead-letter replies to `customer.forget`, and adds the letters that contain the address.
    var erasure: CustomerForgotten?
    var failure: Failure?

    /// Why a command becomes a dead letter although it is valid.
    struct Failure: Codable, Sendable {
        let reason: String
        let detail: String
    }

    init(_ reply: CommandReply? = nil) { self.reply = reply }

    init(failure reason: String, _ detail: String) {
        failure = Failure(reason: reason, detail: String(detail.filter { $0 != "\0" }.prefix(500)))
    }
}

/// The column `result`. It is written in the command's transaction, so the inbox is also the outbox of its commands:
/// if the process dies, another one publishes the same events.
struct StoredResult: Codable, Sendable {
    private var reply: CommandReply?
    private var isHarmless = false
    private var settled: [Int] = []
    private var changes: [ChangeID] = []
    private var requested: [Int]?
    private var exchange: ExchangeAnswer?
    private var erasure: CustomerForgotten?
    private var failure: CommandResult.Failure?

    init(_ result: CommandResult) {
        reply = result.reply
        isHarmless = result.isHarmless
        settled = result.outcomesToPublish.map(\.number)
        changes = result.changes.map(ChangeID.init)
        requested = result.requested.isEmpty ? nil : result.requested.map(\.number)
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

    /// The result again. Changes that have left their own outbox meanwhile are not published twice.
    func load(from store: BookingStore) async throws -> CommandResult {
        var result = CommandResult(reply)
        result.isHarmless = isHarmless
        if !settled.isEmpty {
            result.outcomesToPublish = try await store.bookings(
                where: "number = ANY(\(settled)::bigint[]) ORDER BY number")
        }
        if !changes.isEmpty { result.changes = try await store.changesInOutbox(changes) }
        if let requested {
            result.requested = try await store.bookings(where: "number = ANY(\(requested)::bigint[]) ORDER BY number")
        }
        result.exchange = exchange
        result.erasure = erasure
        result.failure = failure
        return result
    }
}

extension CommandResult {
    /// What to publish and reply.
    /// - Parameter delivery: the command, with its vetted `reply_to`.
    func disposition(on delivery: Delivery, store: BookingStore) -> Disposition {
        if let failure { return .deadLetter(reason: failure.reason, detail: failure.detail) }
        if let reply, !reply.ok, !isHarmless { return .answer(delivery, reply) }
        var messages = store.messages(for: changes, causedBy: delivery)
        messages += outcomesToPublish.flatMap { $0.latestEvents(causedBy: delivery) }
        messages += requested.filter { $0.status == .pending }.map { .event($0.accepted, causedBy: delivery) }
        var replies = replies + (reply.map { Reply.to(delivery, $0) } ?? [])
        if let exchange {
            let awaitsPrices = !requested.isEmpty && exchange.bookings.contains { $0.status == .pending }
            if !awaitsPrices { replies += Reply.to(delivery, exchange) }
        }
        if let erasure {
            let replyTo = ReplyAddress(delivery)
            messages.append(
                .between(services: RoutingKey.customerForgotten, erasure, causedBy: delivery, replyTo: replyTo))
        }
        return .done(messages, replies: replies)
    }
}
