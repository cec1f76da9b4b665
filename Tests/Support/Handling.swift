import CarameloAMQP
import CarameloContract
import CarameloLocking
import CarameloRuntime
import Foundation

/// A message for a handler that is called without a broker.
package struct SampleMessage: Sendable {
    package let key: String
    package var message: AMQPMessage
    package var exchange = Exchange.bookings
    package var isRedelivered = false
    /// The number of failed attempts. If it is positive, the message arrives as if from a retry queue.
    package var attempts = 0

    /// Creates a message with a `reply_to`.
    package init(_ key: String, _ body: [UInt8]) {
        self.key = key
        message = AMQPMessage(json: body, type: key, id: UUID().uuidString, time: Timestamp.now.unixSeconds)
        message.replyTo = "answers"
        message.correlationID = UUID().uuidString
        message.appID = "tests"
    }

    package init(_ key: String, _ json: String) { self.init(key, Array(json.utf8)) }

    package init(_ event: some Event) { self.init(event.event, JSON.encode(event)) }

    /// - Parameter place: identifies the delivery within its batch.
    package func delivery(from queue: String, place: Int = 1, term: Int? = nil) -> Delivery {
        var message = message
        if attempts > 0 {
            message.headers[FailureHeader.attempts] = .int(Int64(attempts))
            message.headers[FailureHeader.routingKey] = .text(key)
        }
        let delivery = AMQPDelivery(
            channel: 1, tag: UInt64(place), isRedelivered: isRedelivered,
            exchange: attempts > 0 ? "" : exchange,
            routingKey: key, message: message)
        return Delivery(delivery, from: queue, epoch: 1, term: term)
    }
}

extension Disposition {
    /// The messages to publish.
    package var messages: [OutgoingMessage] { if case .done(let messages, _) = self { messages } else { [] } }

    package var replies: [Reply] {
        switch self {
        case .done(_, let replies), .deadLetter(_, _, let replies): replies
        case .retry, .retryForDays, .requeue, .setAside, .stored: []
        }
    }

    package var isSetAside: Bool { if case .setAside = self { true } else { false } }

    package var isRetry: Bool { if case .retry = self { true } else { false } }

    /// The reason code of the dead letter; `nil` for other dispositions.
    package var deadLetterReason: String? { if case .deadLetter(let reason, _, _) = self { reason } else { nil } }

    /// Decodes the reply, and throws unless there is exactly one reply.
    package func answer<Value: Decodable>(as type: Value.Type = CommandReply.self) throws -> Value {
        guard replies.count == 1 else { throw TestFailure("\(replies.count) replies in \(self)") }
        return try JSON.decode(type, from: replies[0].body)
    }
}

extension [OutgoingMessage] {
    /// The bodies of the messages with a routing key.
    package func bodies<Value: Decodable>(_ key: String, as type: Value.Type = BookingOutcome.self) throws -> [Value] {
        try filter { $0.routingKey == key }.map { try JSON.decode(type, from: $0.message.body) }
    }
}

/// An in-memory broker that records the messages that one run of a background job publishes.
package final class RecordingBroker: BackgroundBroker {
    private let published = Locked<[OutgoingMessage]>([])
    private let backlogs: [String: Int?]

    /// - Parameter backlogs: the number of ready messages by queue, or `nil` for an unknown number. Other queues are
    ///   idle.
    package init(backlogs: [String: Int?] = [:]) { self.backlogs = backlogs }

    package var messages: [OutgoingMessage] { published.withLock { $0 } }

    package func publish(_ messages: [OutgoingMessage]) async {
        published.withLock { $0 += messages }
        for message in messages { await message.afterConfirm?() }
    }

    package func waiting(in queue: String) -> Int? { backlogs[queue] ?? 0 }

    package func hasRoom(in queue: String, limit: Int) -> Bool { waiting(in: queue) ?? .max < limit }

    package func isIdle(_ queue: String) -> Bool { waiting(in: queue) == 0 }
}

/// Lists all orderings in which each item occurs twice. Three items have 90 such orderings.
package func ordersWithDuplicates<Item>(_ items: [Item]) -> [[Item]] {
    func extend(_ rest: [(item: Item, left: Int)]) -> [[Item]] {
        if rest.allSatisfy({ $0.left == 0 }) { return [[]] }
        return rest.indices.filter { rest[$0].left > 0 }.flatMap { index in
            var next = rest
            next[index].left -= 1
            return extend(next).map { [rest[index].item] + $0 }
        }
    }
    return extend(items.map { ($0, 2) })
}
