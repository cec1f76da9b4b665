import CarameloAMQP
import CarameloContract
import CarameloLocking

/// A confirmation, rejection, cancellation or change from a publisher's durable queue.
public struct OutcomeEvent: Sendable {
    /// The booking after the event. Its `event` names the kind of event, and duplicates have the same `eventID`.
    public let booking: BookingOutcome
    /// The details of a `booking.changed`, such as its number, reason and departure time; nil for the other events.
    public let change: BookingChanged?
    /// The AMQP message, with its raw body, headers and correlation id.
    public let message: AMQPMessage

    /// Fails if this version does not know the event, or cannot decode the message.
    fileprivate init?(_ announcement: Announcement) {
        guard announcement.isKnown, let booking = try? announcement.outcome() else { return nil }
        self.booking = booking
        message = announcement.message
        let isChange = booking.event == RoutingKey.bookingChanged
        change = isChange ? try? JSON.decode(BookingChanged.self, from: message.body) : nil
        if isChange, change == nil { return nil }
    }
}

extension BookingClient {
    /// Consumes the publisher's durable queue `NAME.outcomes` until the task is cancelled. The queue keeps the events
    /// that are published while the program is not running.
    ///
    /// Messages are handled one at a time, and each is acknowledged after its handler has returned. At most 100
    /// messages are prefetched. After a lost connection, the client reconnects and the broker redelivers the
    /// unacknowledged messages, so handlers must be idempotent.
    /// - Parameters:
    ///   - publisher: the owner of the queue; nil means the login.
    ///   - handle: processes a confirmation, rejection, cancellation or change.
    ///   - unknown: processes any other message: an event of a later version, a reply that was directed to the queue,
    ///     or an unreadable body. Log or store the message, because it is then acknowledged too.
    ///   - onInterruption: called with the error when the connection is lost or cannot be reopened, and with nil after
    ///     reconnecting. It must not block.
    /// - Throws: a handler's error, in which case that message and all later messages stay in the queue, or a
    ///   ``ClientError`` if the first connection fails, for example because the queue does not exist.
    public nonisolated(nonsending) func consumeOutcomes(
        of publisher: String? = nil, _ handle: (OutcomeEvent) async throws -> Void,
        unknown: (Announcement) async throws -> Void,
        onInterruption: @escaping @Sendable (ClientError?) -> Void = { _ in }
    ) async throws {
        // One connection has at most `prefetch` unacknowledged deliveries, so the buffer drops only the deliveries of
        // lost connections, which the broker redelivers.
        let (deliveries, continuation) = AsyncStream<QueueRole.Delivery>.makeStream(
            bufferingPolicy: .bufferingNewest(Int(QueueRole.prefetch)))
        let role = QueueRole(queue: Sender.queue(of: publisher ?? sender.login), deliveries: continuation)
        let connection = BrokerConnection(
            name, to: addresses, role: role, maxBackoff: .seconds(5), report: Self.reporter(onInterruption))
        do {
            do throws(AMQPError) { try await connection.connect() } catch { throw ClientError(error) }
            for await delivery in deliveries {
                if Task.isCancelled { break }
                guard await connection.perform({ role, _ in role.isCurrent(delivery) }) == true else { continue }
                let announcement = Announcement(message: delivery.message)
                if let event = OutcomeEvent(announcement) {
                    try await handle(event)
                } else {
                    try await unknown(announcement)
                }
                await connection.perform { role, connection throws(AMQPError) in
                    try role.acknowledge(delivery, on: &connection)
                }
            }
        } catch {
            await connection.stop()
            throw error
        }
        await connection.stop()
    }

    /// Returns an observer that reports interruptions once the first connection has succeeded. A failure of the first
    /// connection is thrown instead.
    private static func reporter(
        _ onInterruption: @escaping @Sendable (ClientError?) -> Void
    ) -> @Sendable (ConnectionEvent) -> Void {
        let hasConnected = Locked(false)
        return { event in
            let wasConnected = hasConnected.withLock { $0 }
            switch event {
            case .connected where wasConnected: onInterruption(nil)
            case .connected: hasConnected.withLock { $0 = true }
            case .lost(let error) where wasConnected: onInterruption(ClientError(error))
            case .lost, .ready, .blocked, .unblocked, .stopped: break
            }
        }
    }
}
