import CarameloAMQP
import CarameloContract

extension BookingClient {
    /// Publishes messages until the broker has confirmed them, or until `promise` has a result.
    ///
    /// If the broker refuses the `user_id`, a message is republished without it. If the broker refuses a publisher's
    /// routing key without its name, the name is added.
    func send<Value>(
        _ messages: [ClientMessage], replyTo: String? = nil, for promise: Promise<Value>
    ) async -> Result<Void, ClientError> {
        await connection.start()
        do {
            if messages.contains(where: Sender.needsOwnQueueCheck) { try await detectOwnQueue() }
            let publications = messages.map { sender.publication(of: $0, replyTo: replyTo) }
            try await connection.publishUntilConfirmed(publications) { [sender] unconfirmed, _ in
                let retries = try unconfirmed.map { message, reason in
                    if reason.isWrongLogin { return sender.withoutLogin(message) }
                    guard let error = reason.error(for: message.routingKey) else { return message }
                    guard case .refused = error, let named = sender.withNamedKey(message) else { throw error }
                    return named
                }
                if promise.isFinished { throw ClientError.closed }
                return retries
            }
            return .success(())
        } catch let error as ClientError {
            return .failure(error)
        } catch {
            return .failure(.closed)
        }
    }
}

extension Unconfirmed.Reason {
    /// Whether the broker refused the message because its `user_id` is not this connection's user.
    fileprivate var isWrongLogin: Bool {
        guard case .lost(let error?) = self else { return false }
        return error.code == .server(406) && error.description.contains("user_id property")
    }

    /// Returns an error if republishing cannot help, because no queue is bound, the exchange does not exist, or the
    /// user may not publish the message. Returns nil if it may help, for example if another message has caused the
    /// connection to close.
    fileprivate func error(for routingKey: String) -> ClientError? {
        switch self {
        case .returned: return .nobodyServes(routingKey)
        case .lost(let error?) where error.code == .server(404): return .nobodyServes(routingKey)
        case .lost(let error?) where error.code == .server(403):
            let text = error.description
            let isAboutAnotherKey = !text.contains("'\(routingKey)'") && text.contains("topic '")
            return isAboutAnotherKey ? nil : .refused(text)
        case .lost, .refused: return nil
        }
    }
}
