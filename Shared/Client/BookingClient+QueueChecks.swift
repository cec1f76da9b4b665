import CarameloAMQP
import CarameloContract

extension BookingClient {
    /// Waits up to `limit` for a queue to have a consumer. The broker is asked at least once.
    /// - Returns: whether the queue has a consumer. The result is also true if that cannot be determined, because the
    ///   queue's leader does not reply or the user may not inspect the queue.
    /// - Throws: ``ClientError/unreachable(_:)`` or ``ClientError/refused(_:)`` if the client cannot connect.
    public func isConsumed(_ queue: String, within limit: Duration) async throws(ClientError) -> Bool {
        let deadline = ContinuousClock.now + limit
        while true {
            try await connect()
            let state = await connection.perform { _, connection throws(AMQPError) in
                try Self.inspect(queue, on: &connection)
            }
            // If the user may not inspect the queue, the query itself will show whether a service replies.
            if state == .consumed || state == .forbidden { return true }
            if .now >= deadline { return state == .unknown }
            try? await Task.sleep(for: .milliseconds(200))
        }
    }

    /// Returns the login if it belongs to a publisher, which is the case if the broker has the queue `LOGIN.outcomes`,
    /// or if the login equals the client's name.
    ///
    /// Such a client books under its login, and its commands and queries cover only its own bookings.
    /// - Returns: nil for a shared login, such as `upstream`. The client's name is then the publisher of its requests.
    /// - Throws: the errors of ``connect(timeout:)``.
    public func publisher() async throws(ClientError) -> String? {
        while sender.hasOwnQueue == nil {
            try await connect()
            await inspectOwnQueue()
        }
        return sender.isPublisher ? sender.login : nil
    }

    /// Asks the broker whether the login may publish with a routing key. Unlike a refused message, this check leaves
    /// the connection open.
    /// - Returns: true also if that is unknown. The standard logins, such as `operator`, are not checked.
    /// - Throws: the errors of ``connect(timeout:)``.
    package func maySend(_ key: String) async throws(ClientError) -> Bool {
        if sender.isNeverPublisher { return true }
        try await connect()
        let isRefused = await connection.perform { _, connection throws(AMQPError) -> Bool in
            try connection.openChannel(Self.checkChannel)
            var isRefused = false
            do throws(AMQPError) {
                try connection.checkPermission(
                    toPublishTo: Exchange.bookings, routingKey: key, channel: Self.checkChannel)
            } catch {
                guard error.code == .server(403) else { throw error }
                isRefused = true
                try connection.reopenChannel(Self.checkChannel)
            }
            try connection.closeChannel(Self.checkChannel)
            return isRefused
        }
        return isRefused != true
    }

    /// Determines whether the login has a publisher's queue, unless that is already known. Waits for as long as the
    /// broker is unavailable.
    func detectOwnQueue() async throws(CancellationError) {
        while sender.hasOwnQueue == nil {
            try await connection.ready()
            await inspectOwnQueue()
        }
    }

    private func inspectOwnQueue() async {
        await connection.perform { [sender] _, connection throws(AMQPError) in
            // Another task may have inspected the queue in the meantime.
            guard sender.hasOwnQueue == nil else { return }
            let state = try Self.inspect(Sender.queue(of: sender.login), on: &connection)
            sender.hasOwnQueue = state != .missing && state != .forbidden
        }
    }

    private enum QueueState: Sendable { case consumed, idle, missing, forbidden, unknown }

    /// Checks use a separate channel, because the broker closes the channel if something is missing or forbidden.
    private static let checkChannel: UInt16 = 2

    private static func inspect(_ queue: String, on connection: inout AMQPConnection) throws(AMQPError) -> QueueState {
        let channel = checkChannel
        try connection.openChannel(channel)
        let state: QueueState
        do throws(AMQPError) {
            let status = try connection.counts(of: queue, channel: channel)
            state = status.map { $0.consumers > 0 ? .consumed : .idle } ?? .unknown
        } catch {
            switch error.code {
            case .server(404): state = .missing
            case .server(403): state = .forbidden
            default: throw error
            }
            try connection.reopenChannel(channel)
        }
        try connection.closeChannel(channel)
        return state
    }
}
