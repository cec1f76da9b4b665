import CarameloAMQP
import CarameloContract
import CarameloLocking
import CarameloRuntime

/// Performs the last step of `customer.forget`: replies with the letters that contain the person's address, or that
/// mention a booking whose personal data was erased.
///
/// A search reads the whole store, so it runs in the background on its own connection and does not delay other
/// operations. If the process exits during a search, no reply is sent and the sender repeats the command.
final class ErasureSearch: Sendable {
    private let api: LetterAPI
    private let fetcher: RecordFetcher
    private let waiting = Locked<[Received<CustomerForgotten>]>([])
    private let arrivals = Signal()

    private static let maxWaiting = 1_000
    /// How long a search waits while the store is unavailable, for example during a compaction.
    private static let storeTimeout = Duration.seconds(120)
    private static let unavailable = CommandReply.failed(
        .unavailable, "the bookings were processed, but the dead letters can't be searched now: try again")

    init(_ api: LetterAPI) {
        self.api = api
        fetcher = RecordFetcher(addresses: api.service.settings.broker, log: api.log)
    }

    var handler: Handler { Handler(\.customerForgotten) { [self] received in enqueue(received) } }

    private func enqueue(_ received: Received<CustomerForgotten>) -> Disposition {
        guard received.delivery.message.replyTo?.isEmpty == false else { return .done() }
        guard waiting.withLock({ $0.count }) < Self.maxWaiting else {
            return Self.reply(Self.unavailable, to: received)
        }
        waiting.withLock { $0.append(received) }
        arrivals.wake()
        return .done()
    }

    /// Returns the background job that runs the searches. Each arriving request wakes the job.
    func job(_ broker: some StoreBroker) -> BackgroundJob {
        let idleInterval = Duration.seconds(60)
        return BackgroundJob("erasure search", retryDelay: idleInterval, wokenBy: arrivals) {
            await self.replyToWaiting(broker)
            return .after(idleInterval)
        }
    }

    private func replyToWaiting(_ broker: some StoreBroker) async {
        while let requests = takeNext() {
            let person = requests[0].message
            let letters = try? await letters(about: PersonMatcher(person.email, bookings: person.emptied ?? []))
            if Task.isCancelled { return }
            let dispositions = requests.map { request -> (Delivery, Disposition) in
                guard let letters else { return (request.delivery, Self.reply(Self.unavailable, to: request)) }
                return (request.delivery, Self.reply(ErasureReply(request.message, letters: letters), to: request))
            }
            try? await broker.conclude(dispositions, from: QueueName.letterOperations)
        }
    }

    /// Dequeues the oldest request, together with all requests for the same search. Such duplicates occur because a
    /// sender repeats its command until it receives a reply.
    private func takeNext() -> [Received<CustomerForgotten>]? {
        waiting.withLock { waiting in
            guard let first = waiting.first?.message else { return nil }
            func isSame(_ other: Received<CustomerForgotten>) -> Bool {
                other.message.email.utf8.elementsEqual(first.email.utf8) && other.message.emptied == first.emptied
            }
            let requests = waiting.filter(isSame)
            waiting.removeAll(where: isSame)
            return requests
        }
    }

    private static func reply(_ body: some Encodable, to received: Received<CustomerForgotten>) -> Disposition {
        .done(replies: Reply.to(received.delivery, body, asked: RoutingKey.customerForget))
    }

    /// Returns the letters that mention a person, oldest first. The search stops once it has found more letters than
    /// fit into a reply.
    private func letters(about person: PersonMatcher) async throws -> [LetterID] {
        try await retryingWhileUnavailable { try await api.catchUp() }
        var found: [LetterID] = []
        var next: Int? = 0
        while let position = next, found.count <= ErasureReply.maxLetters {
            let (letters, messages, following) = try await retryingWhileUnavailable {
                let chunk = try api.log.withState { $0.versions(from: position) }
                let messages = try await fetcher.messages(at: chunk.letters.flatMap(\.records))
                return (chunk.letters, messages, chunk.next)
            }
            for letter in letters {
                let matches =
                    letter.texts.contains { person.occurs(in: Array($0.utf8)) }
                    || letter.records.compactMap { messages[$0] }.contains { person.occurs(in: $0) }
                if matches { found.append(letter.id) }
                await Task.yield()
            }
            next = following
        }
        return found
    }

    private func retryingWhileUnavailable<Value>(_ read: () async throws -> Value) async throws -> Value {
        let deadline = ContinuousClock.now + Self.storeTimeout
        while true {
            try Task.checkCancellation()
            do {
                return try await read()
            } catch is DependencyUnavailable where .now < deadline {
                try await Task.sleep(for: .milliseconds(500))
            }
        }
    }
}
