import CarameloAMQP

extension BookingClient {
    /// Waits until a queue has a consumer.
    /// - Parameter limit: the timeout. The broker is asked at least once.
    /// - Returns: whether it has one. Also `true` if that is unknown, because the queue's leader does not reply or the
    ///   user may not inspect the queue.
    /// - Throws: ``ClientError/unreachable(_:)`` or ``ClientError/refused(_:)`` if the broker can't be asked.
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

    /// The login, if it belongs to a publisher: the broker has the queue `LOGIN.outcomes`, or the login equals the
    /// client's name.
    ///
    /// Such a client books under that name, and its commands and queries cover only its own bookings.
    /// - Returns: nil for a shared login, such as `upstream`. Then the client's name is the publisher of its requests.
    /// - Throws: as ``connect(timeout:)``.
    public func publisher() async throws(ClientError) -> String? {
        while sender.hasOwnQueue == nil {
            try await connect()
            await inspectOwnQueue()
        }
        return sender.isPublisher ? sender.login : nil
    }

    /// Checks once whether the login has a publisher's queue. Waits for as long as the broker is unavailable.
    func detectOwnQueue() async throws(CancellationError) {
        while sender.hasOwnQueue == nil {
            try await connection.ready()
            await inspectOwnQueue()
        }
    }

    private func inspectOwnQueue() async {
        await connection.perform { [sender] _, connection throws(AMQPError) in
            // Another task may have looked meanwhile.
            guard sender.hasOwnQueue == nil else { return }
            let state = try Self.inspect(Sender.queue(of: sender.login), on: &connection)
            sender.hasOwnQueue = state != .missing && state != .forbidden
        }
    }

    private enum QueueState: Sendable { case consumed, idle, missing, forbidden, unknown }

    /// Inspects a queue on a separate channel, because the broker closes the channel when it refuses.
    private static func inspect(_ queue: String, on connection: inout AMQPConnection) throws(AMQPError) -> QueueState {
        let channel: UInt16 = 2
        try connection.openChannel(channel)
        let state: QueueState
        do throws(AMQPError) {
            let status = try connection.look(at: queue, channel: channel)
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
