import CarameloAMQP
import CarameloContract
import CarameloLocking
import CarameloRuntime

/// Performs the last step of `customer.forget`: runs a ``LetterErasure``, reports its completion to
/// booking-intake, and sends the reply.
///
/// A search reads the whole store, so it runs in the background on its own connection and does not delay other
/// operations. If the process exits during a search, no reply is sent and the sender repeats the command. An erasure
/// without `reply_to` instead stays in a durable queue until its search is complete.
final class ErasureSearch: Sendable {
    private typealias Request = (erasure: CustomerForgotten, delivery: Delivery)

    private let letters: LetterErasure
    private let waiting = Locked<[Request]>([])
    /// Whether the search is complete, for each erasure from the durable queue that has begun here, by message id.
    private let isComplete = Locked<[String?: Bool]>([:])
    private let arrivals = Signal()

    private static let maxWaiting = 1_000
    private static let unavailable = CommandReply.failed(
        .unavailable, "the bookings were processed, but the dead letters can't be purged now: try again")

    init(_ api: LetterAPI) {
        letters = LetterErasure(api: api, fetcher: RecordFetcher(addresses: api.service.settings.broker, log: api.log))
    }

    /// Handles the erasures whose senders wait for a reply.
    var handler: Handler {
        Handler(\.customerForgotten) { [self] received in
            let delivery = received.delivery
            if delivery.message.replyTo?.isEmpty != false || enqueue((received.message, delivery)) { return .done() }
            return Self.reply(Self.unavailable, to: delivery)
        }
    }

    /// Handles an erasure from the durable queue, to which the message returns until its search is complete.
    func handle(durable delivery: Delivery) throws -> Disposition {
        let erasure = try CustomerForgotten.read(delivery.body)
        let id = delivery.message.messageID
        return isComplete.withLock { isComplete in
            if isComplete[id] == true {
                isComplete[id] = nil
                return .done()
            }
            if isComplete[id] == nil, enqueue((erasure, delivery)) { isComplete[id] = false }
            return .setAside
        }
    }

    /// - Returns: false if too many requests are waiting.
    private func enqueue(_ request: Request) -> Bool {
        guard waiting.withLock({ $0.count }) < Self.maxWaiting else { return false }
        waiting.withLock { $0.append(request) }
        arrivals.wake()
        return true
    }

    /// Returns the background job that runs the searches. Each arriving request wakes the job.
    func job(_ broker: BrokerAccess) -> BackgroundJob {
        let idleInterval = Duration.seconds(60)
        return BackgroundJob("erasure search", retryDelay: idleInterval, wokenBy: arrivals) {
            await self.completeWaiting(broker)
            return .after(idleInterval)
        }
    }

    private func completeWaiting(_ broker: BrokerAccess) async {
        while let requests = takeNext() {
            let reply = try? await letters.complete(requests[0].erasure, broker)
            CrashPoints.pass("purged:erasure")
            // The report comes first, because nobody repeats a command that has succeeded.
            if let completion = reply?.completion {
                try? await broker.publish([Self.report(completion, causedBy: requests[0].delivery)])
                CrashPoints.pass("reported:erasure")
            }
            if Task.isCancelled { return }
            var dispositions: [(Delivery, Disposition)] = []
            for (_, delivery) in requests {
                if delivery.message.replyTo == nil {
                    isComplete.withLock { $0[delivery.message.messageID] = reply == nil ? nil : true }
                } else {
                    let disposition = reply.map { Self.reply($0, to: delivery) }
                    dispositions.append((delivery, disposition ?? Self.reply(Self.unavailable, to: delivery)))
                }
            }
            try? await broker.conclude(dispositions, from: QueueName.deadLetterOperations)
        }
    }

    /// Dequeues the oldest request, together with all requests for the same search. Such duplicates occur because a
    /// sender repeats its command until it receives a reply.
    private func takeNext() -> [Request]? {
        waiting.withLock { waiting in
            guard let first = waiting.first?.erasure else { return nil }
            func isSame(_ other: Request) -> Bool {
                other.erasure.email.utf8.elementsEqual(first.email.utf8) && other.erasure == first
            }
            let requests = waiting.filter(isSame)
            waiting.removeAll(where: isSame)
            return requests
        }
    }

    /// The report goes directly to its queue, so that a listener's full queue cannot refuse it.
    private static func report(_ completion: ErasureCompleted, causedBy delivery: Delivery) -> OutgoingMessage {
        let key = RoutingKey.erasureCompleted
        var message = OutgoingMessage.between(services: key, completion, causedBy: delivery).message
        message.headers[FailureHeader.exchange] = .text(Exchange.main)
        message.headers[FailureHeader.routingKey] = .text(key)
        return OutgoingMessage(to: "", routingKey: QueueName.intakeMails, message: message)
    }

    private static func reply(_ body: some Encodable, to delivery: Delivery) -> Disposition {
        .done(replies: Reply.to(delivery, body, asked: RoutingKey.customerForget))
    }
}
