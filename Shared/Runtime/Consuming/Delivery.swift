import CarameloAMQP
import CarameloContract
import Tracing

/// A message as a handler gets it. It is a class because copying so many properties for each step would be slow.
@usableFromInline package final class Delivery: Sendable {
    /// The queue it came from.
    package let queue: String
    /// The exchange it was first published to. Retries don't change it.
    package let exchange: String
    /// The routing key it was first published with. Retries don't change it.
    package let routingKey: String
    /// What the broker delivered.
    @usableFromInline let delivery: AMQPDelivery
    /// Whether the broker may have delivered it before.
    package let isRedelivered: Bool
    /// How many attempts have failed before.
    package let attempts: Int
    /// Whether it may have been handled before: it was redelivered, retried or replayed.
    package let isRepeat: Bool
    /// How often it was requeued without an acknowledgement, for any reason. The broker's count may have been reset.
    let requeueCount: Int
    /// How often its handling has started in quarantine, this time included; 0 outside of quarantine.
    let starts: Int
    /// The id of the replay that sent it back from the dead letters; `nil` for other messages.
    let replayID: String?
    /// The ``ConsumerStateMachine/generation`` of the channel that delivered it.
    let generation: Int
    /// Its position among this channel's deliveries, counting each event of a bundle. Without bundles it equals the
    /// delivery tag.
    let position: Int
    /// The term of the ``ConsumerLease`` in which it was delivered; `nil` for a queue without a lease.
    package let term: Int?
    let arrival: ContinuousClock.Instant
    /// The span of its handling; `nil` without tracing.
    private let span: TracedSpan?

    /// A delivery from the broker to the consumer of `queue`.
    package init(
        _ delivery: AMQPDelivery, from queue: String, epoch generation: Int, position: Int? = nil, term: Int? = nil,
        arrival: ContinuousClock.Instant = .now
    ) {
        self.queue = queue
        self.generation = generation
        self.term = term
        self.position = position ?? Int(delivery.tag)
        let isRenewed = delivery.message.headers[FailureHeader.renewed] != nil && !Topology.isGuarded(queue)
        self.delivery = isRenewed ? delivery.changed { $0.headers[FailureHeader.renewed] = nil } : delivery
        isRedelivered = delivery.isRedelivered || isRenewed
        self.arrival = arrival
        span = nil
        // Trust these headers only from the default exchange, which only our retries and replays use.
        let headers = delivery.exchange.isEmpty ? delivery.message.headers : [:]
        attempts = headers[FailureHeader.attempts].count
        exchange = headers[FailureHeader.exchange]?.text ?? delivery.exchange
        routingKey = headers[FailureHeader.routingKey]?.text ?? delivery.routingKey
        starts = headers[FailureHeader.starts].count
        replayID = headers[FailureHeader.replay]?.text.flatMap { Topology.isGuarded(queue) ? $0 : nil }
        let count = delivery.message.headers["x-delivery-count"]?.int ?? 1
        requeueCount = delivery.isRedelivered ? max(1, count) : 0
        isRepeat = isRedelivered || attempts > 0 || starts > 0 || replayID != nil
    }

    private init(_ original: Delivery, isRepeat: Bool, span: TracedSpan?, as other: AMQPDelivery? = nil) {
        queue = original.queue
        exchange = original.exchange
        routingKey = original.routingKey
        delivery = other ?? original.delivery
        isRedelivered = original.isRedelivered
        attempts = original.attempts
        self.isRepeat = isRepeat
        self.span = span
        requeueCount = original.requeueCount
        starts = original.starts
        replayID = original.replayID
        generation = original.generation
        position = original.position
        term = original.term
        arrival = original.arrival
    }

    /// The same message, marked as a repeat: the failed handler may have stored its effect.
    var asRepeat: Delivery { Delivery(self, isRepeat: true, span: span) }
    /// The same message with the span of its handling.
    func traced(by span: TracedSpan) -> Delivery { Delivery(self, isRepeat: isRepeat, span: span) }
    /// The same message without its `reply_to`.
    package var withoutReply: Delivery {
        Delivery(self, isRepeat: isRepeat, span: span, as: delivery.changed { $0.replyTo = nil })
    }
    /// The message. Inlining spares a caller that reads one property a copy of all properties.
    @inlinable package var message: AMQPMessage { delivery.message }
    /// Whether it came through the default exchange, as retries and replays do.
    package var isFromOurselves: Bool { delivery.exchange.isEmpty }
    /// The delivery tag, which all events of a bundle share.
    var tag: UInt64 { delivery.tag }
    /// Identifies it within its batch.
    package var id: Int { position }
    /// The time since it arrived in this process. The broker closes the channel after 30 minutes.
    package var wait: Duration { .now - arrival }
    package var body: [UInt8] { delivery.message.body }
    /// Who published it: the login if it is known, otherwise the program's name.
    package var publisher: String { login ?? Self.publisher(message.appID) }

    /// The publisher whose turn the message takes. A name in the routing key comes first: the broker has checked it.
    package var fairQueuingKey: String { RouteTable.find(routingKey)?.publisher.map(Self.publisher) ?? publisher }

    /// The publisher's login, as verified by the broker; `nil` if it is unknown. Retries keep it in a header.
    package var login: String? {
        let kept = isFromOurselves ? message.headers[FailureHeader.userID]?.text : nil
        let login = message.userID?.isEmpty == false ? message.userID : kept
        return login?.isEmpty == false ? Self.publisher(login) : nil
    }

    /// A name that is safe in a routing key: 1 to 64 of the characters allowed in a `request_id`, without dots.
    package static func publisher(_ name: String?) -> String {
        guard let name, !name.isEmpty else { return "unknown" }
        return String(
            decoding: name.unicodeScalars.prefix(64).map { scalar in
                scalar.isASCII && scalar != "." && Contract.isOfID(UInt8(scalar.value))
                    ? UInt8(scalar.value) : UInt8(ascii: "-")
            }, as: UTF8.self)
    }
    /// The W3C trace context for the messages that it causes. This is its handling span if it is traced, otherwise the
    /// context that it arrived with, if valid.
    package var traceparent: AMQPValue? {
        if let context = span?.context.traceContext { return .text(context.traceparent) }
        guard let value = message.headers["traceparent"], let text = value.text, text.utf8.count <= 128 else {
            return nil
        }
        return value
    }
}

extension AMQPDelivery {
    fileprivate func changed(_ change: (inout AMQPMessage) -> Void) -> AMQPDelivery {
        var message = message
        change(&message)
        return AMQPDelivery(
            channel: channel, tag: tag, isRedelivered: isRedelivered, exchange: exchange, routingKey: routingKey,
            message: message)
    }
}

extension AMQPValue? {
    /// The header as a small count. It is clamped, because a publisher could have written any value.
    fileprivate var count: Int { min(max(0, self?.int ?? 0), 1_000) }
}
