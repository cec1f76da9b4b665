import CarameloContract

/// The thread on which a handler runs. Fewer thread hops mean lower latency, but a handler that waits blocks everything
/// else on its thread.
package enum HandlerThread: Sendable {
    /// Threads of their own.
    case own
    /// The publisher's thread, for handlers that only compute. The queue is also consumed there, so only one
    /// subscription of a service may use this thread.
    case publisher
    /// The thread of a publishing connection that no other subscription uses.
    case ownPublisher
    /// The thread of a connection that the handler waits for anyway, such as that to the database.
    case executor(any TaskExecutor)
}

/// A queue to consume, and how.
package struct Subscription: Sendable {
    package let queue: String
    /// The prefetch under a backlog: how many messages the broker sends ahead of their acknowledgement.
    let prefetch: UInt16
    /// The prefetch without a backlog: see ``AdaptivePrefetch``.
    let minPrefetch: UInt16
    /// The most messages handled together.
    let batchLimit: Int
    /// How many batches are handled at a time. While one waits for its confirms, the next is handled.
    let workers: Int
    /// The minimum interval between batches. It does not apply after a full batch.
    let minBatchInterval: Duration
    /// Where its handler works.
    let thread: HandlerThread
    /// Whether its messages are queries: dropped when too old, never retried, never dead letters.
    let isQuery: Bool
    /// Whether the replica reads a backlog of queries ahead, and serves their publishers in turn. It does not if the
    /// queue also has commands, or if the subscription prefetches nothing.
    let usesFairQueuing: Bool
    /// Called on the handler's thread before the first message.
    let begin: (@Sendable () async -> Void)?
    /// Set if one replica at a time consumes the queue: see ``SingleConsumer``.
    var lease: (any ConsumerLease)?
    /// Whether its handler needs the service's server. If not, it goes on while the replica can't reach that.
    var needsDependency = true
    /// Whether a message that fails repeatedly counts as a stall of the queue.
    package var failuresAreStalls = true
    /// Returns a disposition for each message of a batch, in order.
    package let handle: @Sendable ([Delivery]) async throws -> [Disposition]

    /// The replies of a batch are sent together, so each query waits for the other queries in its batch.
    private static let maxQueryBatch = 32

    /// Handles messages in batches.
    /// - Parameters:
    ///   - batchLimit: the maximum batch size. Choose a small one if each message takes long, because shutdown waits
    ///     for the batch.
    ///   - workers: how many batches are handled at a time.
    ///   - prefetch: a fixed number of unacknowledged messages that the broker sends. By default they are few, and
    ///     under a backlog twice as many as can be handled at a time. If each message is a batch, none is prefetched,
    ///     because another replica may be free for it.
    ///   - rest: the minimum interval between the starts of batches, for a handler that takes little longer for many
    ///     messages than for one. It does not apply after a full batch.
    ///   - thread: where the handler runs.
    ///   - begin: called on that thread before the first message, to open what the handler needs.
    ///   - handle: returns a disposition for each message, in order. It throws ``DependencyUnavailable`` while a dependency
    ///     is unavailable. After any other error the messages are handled one by one.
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
        let defaultPrefetch = Topology.isBundled(queue) ? max(workers, eventsAhead / Bundle.mostParts) : eventsAhead
        let maxPrefetch = UInt16(prefetch ?? defaultPrefetch)
        minPrefetch =
            prefetch == nil && batchLimit > 1 ? min(maxPrefetch, AdaptivePrefetch.defaultMinimum) : maxPrefetch
        // The prefetch of queries is fixed, because they are read ahead instead.
        self.prefetch = isQuery ? minPrefetch : maxPrefetch
        self.workers = workers
        let hasCommands = RouteTable.all.contains { $0.kind == .command && $0.leads(to: queue) }
        usesFairQueuing = isQuery && !hasCommands && minPrefetch > workers
        self.batchLimit = usesFairQueuing ? min(batchLimit, Self.maxQueryBatch) : batchLimit
    }

    /// Handles messages one after the other, without decoding them.
    /// - Parameters:
    ///   - batchLimit: the maximum number of messages handled before the first of them is acknowledged.
    ///   - workers: how many batches are in work at a time.
    ///   - prefetch: as above.
    ///   - thread: where the handler works.
    ///   - handle: returns the disposition. It may throw ``Unreadable``, and other errors as above.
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
