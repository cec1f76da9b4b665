import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Establishes that all messages which were published to a queue before a certain time have been handled. Only then can
/// a booking be reported as `not_found`. A timeout would not suffice, because the request may still be in a backlog or
/// in a frozen replica.
///
/// 1. A replica finds no ready message in the queue, and stores the time and the number of live consumers.
/// 2. Each replica that was already consuming at that time handles the messages that it holds, and then confirms.
/// 3. When the number of confirmations reaches the number of consumers, the queue has drained up to that time.
///
/// A dead or frozen replica does not confirm, and no replica confirms while a message is in a retry queue. The check
/// then times out and begins again.
struct QueueDrain: Sendable {
    /// The queues whose messages can create a booking.
    static let requestQueues = [QueueName.intakeRequests, QueueName.intakeGroups, QueueName.intakeRecords]

    let database: Database
    let failoverTime: Duration
    private let replica = MessageID.random()

    /// Whether the check in `drains d` is in progress. All replicas have 3 s to confirm it.
    private static let isOpen: PostgresStatement = "d.empty_at BETWEEN now() - interval '3 seconds' AND now()"
    /// Selects the request queues whose check is in progress.
    static var openChecks: PostgresStatement {
        "SELECT queue FROM drains d WHERE queue = ANY(\(requestQueues)::text[]) AND \(isOpen)"
    }

    /// The time in `drains d` by which the retried messages are back. A time beyond every retry delay precedes a change
    /// of the clock.
    private static let retriesDueAt: PostgresStatement =
        "CASE WHEN d.retries_due_at < now() + interval '15 minutes' THEN d.retries_due_at END"

    /// Keeps a queue from counting as drained until a message is back from a retry queue. The broker is allowed 5 s
    /// beyond the delay to move the message.
    static func postpone(_ queue: String, by delay: Duration) -> PostgresStatement {
        let milliseconds = Int((delay + .seconds(5)) / .milliseconds(1))
        return """
            INSERT INTO drains AS d (queue, consumers, confirmed_by, retries_due_at)
            VALUES (\(queue), 0, '{}', now() + \(milliseconds)::bigint * interval '1 millisecond')
            ON CONFLICT (queue) DO UPDATE SET retries_due_at = greatest(excluded.retries_due_at, \(retriesDueAt))
            """
    }

    /// Opens or confirms a check for each queue.
    func check(_ queues: [String], _ broker: any StoreBroker) async throws {
        for queue in queues {
            guard let emptyAt = try await openCheck(of: queue, broker), let consuming = await broker.flush(queue) else {
                continue
            }
            try await confirm(queue, emptyAt: emptyAt, consumingFor: consuming)
        }
    }

    /// Opens a check if none is in progress and the queue is empty.
    /// - Returns: the time at which the current check found the queue empty; nil if this call neither found nor opened
    ///   a check.
    private func openCheck(of queue: String, _ broker: any StoreBroker) async throws -> Timestamp? {
        let row = try await database.run(
            """
            SELECT floor(date_part('epoch', now()) * 1000)::bigint AS now_ms,
                (SELECT (date_part('epoch', empty_at) * 1000)::bigint FROM drains d
                    WHERE queue = \(queue) AND \(Self.isOpen)) AS empty_ms
            """)[0]
        if let emptyAt = try row.optionalTime("empty_ms") { return emptyAt }
        let now = try row.time("now_ms")
        guard let counted = await broker.consumers(ofEmpty: queue) else { return nil }
        // A queue with a lease has one live consumer.
        var consumers: PostgresStatement = "1"
        if Self.requestQueues.contains(queue) {
            try await database.run(ConsumerRegistry.addUnreported(in: queue, count: counted))
            consumers = ConsumerRegistry.live(in: queue, count: counted, failoverTime: failoverTime)
        }
        let opened = try await database.run(
            """
            INSERT INTO drains AS d (queue, empty_at, consumers, confirmed_by)
            VALUES (\(queue), \(time: now), \(consumers), '{}')
            ON CONFLICT (queue) DO UPDATE SET
                empty_at = excluded.empty_at, consumers = excluded.consumers, confirmed_by = '{}'
            WHERE (\(Self.isOpen)) IS NOT TRUE
            """)
        return opened.affected > 0 ? now : nil
    }

    private func confirm(_ queue: String, emptyAt: Timestamp, consumingFor duration: Duration) async throws {
        let name = PostgresBinding(.text(replica))
        let milliseconds = Int(duration / .milliseconds(1))
        let isLast: PostgresStatement = "cardinality(confirmed_by) + 1 >= consumers"
        try await database.run(
            """
            UPDATE drains d SET confirmed_by = confirmed_by || \(name)::text,
                drained_at = CASE WHEN \(isLast) THEN empty_at ELSE drained_at END,
                empty_at = CASE WHEN NOT \(isLast) THEN empty_at END
            WHERE queue = \(queue) AND empty_at = \(time: emptyAt) AND \(name)::text <> ALL(confirmed_by)
                AND now() - \(milliseconds)::bigint * interval '1 millisecond' < empty_at
                AND (\(Self.retriesDueAt) >= empty_at) IS NOT TRUE
            """)
    }
}

extension PostgresStatement {
    /// The time up to which all of these queues are drained; null if any of them has never drained.
    static func drainedAt(_ queues: [String]) -> PostgresStatement {
        // A time in the future means that the clock was set back.
        """
        (SELECT min(drained_at) FROM drains WHERE queue = ANY(\(queues)::text[]) AND drained_at <= clock_timestamp()
            HAVING count(*) = \(queues.count))
        """
    }
}
