import CarameloContract

/// The reason why a server has refused a connection or an operation. RabbitMQ uses the same reply codes for different
/// reasons, so the reason is inferred from the server's own words, which an error quotes.
package enum RefusalReason {
    /// A limit of connections, channels or queues.
    case limit
    /// A wrong user name or password.
    case login
    /// The virtual host does not exist, is down, or is closed to the user.
    case virtualHost
    /// The user may not use a queue, an exchange or a routing key.
    case permission
    case other

    /// How RabbitMQ, Redis, PostgreSQL and PgBouncer report a limit.
    private static let limits = [
        "is reached", "has reached the", "clients reached", "SQLSTATE 53300", "(max_", ReleasedText.connectionLimit,
    ]

    package init(of error: String) {
        self =
            if Self.limits.contains(where: error.contains) {
                .limit
            } else if error.contains("Login was refused") {
                .login
            } else if ["NOT_ALLOWED - vhost", "NOT_ALLOWED - access to vhost"].contains(where: error.contains) {
                .virtualHost
            } else if error.contains("refused for user") {
                .permission
            } else {
                .other
            }
    }
}
