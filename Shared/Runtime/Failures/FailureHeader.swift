/// The names of our headers on retried messages and dead letters.
///
/// They don't begin with `x-`, which is reserved for the broker: RabbitMQ 4 ignores an `x-death` that a client sends.
package enum FailureHeader {
    /// How often the message has failed.
    package static let attempts = "caramelo-attempts"
    /// How often its handling has started in quarantine, the next time included.
    package static let starts = "caramelo-starts"
    /// The error of its first failure.
    package static let firstError = "caramelo-first-error"
    /// The error of its latest failure.
    package static let lastError = "caramelo-last-error"
    /// When it first failed (RFC 3339).
    package static let firstFailedAt = "caramelo-first-failed-at"
    /// When it failed last (RFC 3339).
    package static let failedAt = "caramelo-failed-at"
    /// The exchange it was published to at first.
    package static let exchange = "caramelo-exchange"
    /// The routing key it was first published with.
    package static let routingKey = "caramelo-routing-key"
    /// Dead letters: the queue it came from.
    package static let queue = "caramelo-queue"
    /// Dead letters: the service that gave it up.
    package static let service = "caramelo-service"
    /// Dead letters: why, as one `snake_case` word.
    package static let reason = "caramelo-reason"
    /// Dead letters: why, for people.
    package static let detail = "caramelo-detail"
    /// The `expiration` that the sender gave it.
    package static let expiration = "caramelo-expiration"
    /// The `user_id` that the sender gave it.
    package static let userID = "caramelo-user-id"
    /// Marks a `message_id` that the sender did not set, and that therefore does not identify the reply.
    static let generatedID = "caramelo-generated-id"
    /// Replayed dead letters: the id of the replay. If such a message fails, it becomes a dead letter again at once.
    package static let replay = "caramelo-replay"
    /// Marks a message that was republished unchanged, so that the broker would not drop it for too many returns. It
    /// may have been handled before.
    static let renewed = "caramelo-renewed"
    /// Replayed dead letters: the letter's id.
    package static let letter = "caramelo-letter-id"
}
