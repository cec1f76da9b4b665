import CarameloContract

/// Why a query of a ``QueryClient`` has no result.
package enum QueryFailure: Error, Sendable {
    /// The service has replied with an error.
    case rejected(CommandReply)
    /// No usable reply has arrived, or the broker has refused the query.
    case unanswered(ClientError)
    /// The query was not sent, because it can't be limited to one publisher.
    case outOfScope
    /// The query was not sent, because its queue has no consumer.
    case notRunning

    /// The service's error code, if the service has replied.
    package var code: CommandReply.Code? { if case .rejected(let reply) = self { reply.code } else { nil } }
}
