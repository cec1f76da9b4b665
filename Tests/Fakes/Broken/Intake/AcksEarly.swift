import CarameloAMQP
import CarameloContract
import CarameloLocking
import CarameloRuntime

/// Replaces the runtime's `Subscription` in booking-intake. Requests are acknowledged at once and stored up to 250 ms
/// later, so a kill in between loses them. The chaos command must notice.
struct Subscription {
    fileprivate let real: CarameloRuntime.Subscription

    static let leaseWindow = CarameloRuntime.Subscription.leaseWindow

    init(
        healthOf reporter: HealthReporter, _ service: ServiceContext, dependency: String,
        check: @escaping @Sendable (inout ServiceHealth) async throws -> Void
    ) {
        real = CarameloRuntime.Subscription(healthOf: reporter, service, dependency: dependency, check: check)
    }

    init(inOrder queue: String, store: some MessageStore & ConsumerLease, logins: any KnownLogins) {
        real = CarameloRuntime.Subscription(inOrder: queue, store: store, logins: logins)
    }

    init<Message>(
        batches queue: String, reading read: @escaping @Sendable (Delivery) throws -> Message, thread: HandlerThread,
        begin: @escaping @Sendable () async -> Void,
        handle: @escaping @Sendable ([ReceivedEvent<Message>]) async throws -> [Disposition]
    ) {
        real = CarameloRuntime.Subscription(batches: queue, reading: read, thread: thread, begin: begin, handle: handle)
    }

    init(
        _ queue: String, handlers: [Handler], store: (any MessageStore)? = nil, logins: (any KnownLogins)? = nil,
        batchLimit: Int = 256, prefetch: Int? = nil, thread: HandlerThread = .own,
        begin: (@Sendable () async -> Void)? = nil
    ) {
        let right = CarameloRuntime.Subscription(
            queue, handlers: handlers, store: store, logins: logins, batchLimit: batchLimit, prefetch: prefetch,
            thread: thread,
            begin: begin)
        guard queue == QueueName.intakeRequests else {
            real = right
            return
        }
        real = CarameloRuntime.Subscription(queue) { batch in
            let requests = batch.filter(\.isPlainRequest)
            unstored.withLock { $0.append { try await right.handle(requests) } }
            let others = batch.filter { !$0.isPlainRequest }
            let dispositions = others.isEmpty ? [] : try await right.handle(others)
            let byID = Dictionary(uniqueKeysWithValues: zip(others.map(\.id), dispositions))
            return batch.map { byID[$0.id] ?? .done() }
        }
    }
}

extension ServicePlan {
    init(
        _ subscriptions: [Subscription], prepare: @escaping @Sendable () async throws -> Void = {},
        probe: ServerProbe? = nil, jobs: @escaping @Sendable (BrokerAccess) -> [BackgroundJob],
        finish: @escaping @Sendable (BrokerAccess) async -> Void
    ) {
        let both: @Sendable (BrokerAccess) -> [BackgroundJob] = { broker in
            jobs(broker) + [BackgroundJob("late requests", every: .milliseconds(250)) { await storeLate(broker) }]
        }
        self.init(subscriptions.map(\.real), prepare: prepare, probe: probe, jobs: both, finish: finish)
    }
}

private let unstored = Locked<[@Sendable () async throws -> [CarameloRuntime.Disposition]]>([])

private func storeLate(_ broker: BrokerAccess) async {
    let work = unstored.withLock { unstored in
        defer { unstored = [] }
        return unstored
    }
    for store in work {
        for case .done(let messages, _) in (try? await store()) ?? [] { try? await broker.publish(messages) }
    }
}

extension Delivery {
    /// The request leads only to a booking, and neither to a reply nor to a dead letter.
    fileprivate var isPlainRequest: Bool {
        routingKey == RoutingKey.bookingRequest && message.replyTo == nil && (try? BookingRequest.read(body)) != nil
    }
}
