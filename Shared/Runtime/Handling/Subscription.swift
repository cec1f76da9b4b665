import CarameloContract

/// The thread on which a handler runs. Fewer thread hops mean lower latency, but a handler that waits blocks everything
/// else on its thread.
package enum HandlerThread: Sendable {
    /// Each worker has a dedicated thread.
    case own
    /// The publisher's thread, for handlers that only compute. The queue is also consumed there, so only one
    /// subscription of a service may use this thread.
    case publisher
    /// The thread of a publishing connection that no other subscription uses.
    case ownPublisher
    /// The thread of a connection that the handler waits for anyway, such as the database connection.
    case executor(any TaskExecutor)
}

/// A queue that a service consumes, with its handler and its limits for batches and prefetch.
package struct Subscription: Sendable {
    package let queue: String
    /// The prefetch under a backlog: how many messages the broker sends ahead of their acknowledgement.
    let prefetch: UInt16
    /// The prefetch without a backlog: see ``AdaptivePrefetch``.
    let minPrefetch: UInt16
    /// The maximum number of messages in a batch.
    let batchLimit: Int
    /// The number of concurrent batches. While one batch waits for its confirms, the next batch is handled.
    let workers: Int
    /// The minimum interval between batches. It does not apply after a full batch.
    let minBatchInterval: Duration
    /// The thread on which the handler runs.
    let thread: HandlerThread
    /// Whether the messages are queries. A query is dropped when it is too old, and is never retried or made a dead
    /// letter.
    let isQuery: Bool
    /// Whether the replica reads a backlog of queries ahead, and serves their publishers round-robin. This is false if
    /// the queue also has commands, or if the subscription prefetches no more messages than it has workers.
    let usesFairQueuing: Bool
    /// Called on the handler's thread before the first message.
    let begin: (@Sendable () async -> Void)?
    /// Set if one replica at a time consumes the queue: see ``SingleConsumer``.
    var lease: (any ConsumerLease)?
    /// Is told of the messages that go to a retry queue.
    var store: (any MessageStore)?
    /// Whether the handler needs the service's server. If not, consuming continues while that server is unreachable.
    var needsDependency = true
    /// Whether a message that fails repeatedly counts as a stall of the queue.
    package var failuresAreStalls = true
    /// Whether the broker prefers the queue's other consumers, unless they hold all that they can take.
    package var isLastResort = false
    /// Returns a disposition for each message of a batch, in order.
    package let handle: @Sendable ([Delivery]) async throws -> [Disposition]

    var isHealthQuery: Bool { HealthReporter.allCases.contains { QueueName.health(of: $0) == queue } }

    /// The batch limit with fair queuing. The replies of a batch are sent together, so each query waits for the other
    /// queries in its batch.
    private static let maxQueryBatch = 32
    private static let defaultMinPrefetch: UInt16 = 32

    /// Handles messages in batches.
    /// - Parameters:
    ///   - batchLimit: the maximum batch size. Choose a small limit if each message takes long, because the shutdown
    ///     waits for the batch.
    ///   - workers: the number of concurrent batches.
    ///   - prefetch: a fixed prefetch. By default the prefetch is small, and grows under a backlog to twice the number
    ///     of messages that the workers can handle at a time. With a `batchLimit` of 1, the default is one message per
    ///     worker, because another replica may be free to handle the next message.
    ///   - rest: the minimum interval between the starts of batches, for a handler whose cost hardly depends on the
    ///     batch size. It does not apply after a full batch.
    ///   - thread: the thread on which the handler runs.
    ///   - begin: is called on that thread before the first message, to open the resources that the handler needs.
    ///   - handle: returns a disposition for each message, in order. It throws ``DependencyUnavailable`` while a
    ///     dependency is unavailable. After any other error, the messages are handled one by one.
    package init(
        _ queue: String, batchLimit: Int = 256, workers: Int = 2, prefetch: Int? = nil,
        rest: Duration = .zero, thread: HandlerThread = .own, begin: (@Sendable () async -> Void)? = nil,
        handle: @escaping @Sendable ([Delivery]) async throws -> [Disposition]
    ) {
        self.queue = queue
        self.minBatchInterval = rest
        self.thread = thread
        isQuery = Topology.isForQueries(queue)
        self.begin = begin
        self.handle = handle
        let eventsAhead = batchLimit == 1 ? workers : 2 * workers * batchLimit
        // The prefetch counts AMQP messages, and one bundle holds many events.
        let defaultPrefetch = Topology.isBundled(queue) ? max(workers, eventsAhead / Bundle.mostParts) : eventsAhead
        let maxPrefetch = UInt16(prefetch ?? defaultPrefetch)
        minPrefetch =
            prefetch == nil && batchLimit > 1 ? min(maxPrefetch, Self.defaultMinPrefetch) : maxPrefetch
        // The prefetch of queries is fixed, because they are read ahead instead.
        self.prefetch = isQuery ? minPrefetch : maxPrefetch
        self.workers = workers
        let hasCommands = RouteTable.all.contains { $0.kind == .command && $0.leads(to: queue) }
        usesFairQueuing = isQuery && !hasCommands && minPrefetch > workers
        self.batchLimit = usesFairQueuing ? min(batchLimit, Self.maxQueryBatch) : batchLimit
    }

    /// Handles messages one at a time, without decoding them. The initializer for batches describes the other
    /// parameters.
    /// - Parameters:
    ///   - batchLimit: the maximum number of messages that are handled before the first of them is acknowledged.
    ///   - handle: returns the disposition. If it throws ``Unreadable``, the message becomes a dead letter. Other
    ///     errors have the same effect as for a batch.
    package init(
        each queue: String, batchLimit: Int = 256, workers: Int = 2, prefetch: Int? = nil,
        thread: HandlerThread = .own,
        handle: @escaping @Sendable (Delivery) async throws -> Disposition
    ) {
        self.init(
            queue, batchLimit: batchLimit, workers: workers, prefetch: prefetch, thread: thread
        ) { batch in
            var dispositions: [Disposition] = []
            for delivery in batch {
                do {
                    dispositions.append(try await handle(delivery))
                } catch let error as Unreadable {
                    dispositions.append(Disposition(failure: error))
                }
            }
            return dispositions
        }
    }
}
