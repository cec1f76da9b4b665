/// The reason why a server has refused a connection or an operation. RabbitMQ uses the same reply codes for different
/// reasons, so the reason is inferred from the text of the error.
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

    package init(of error: String) {
        self =
            if ["is reached", "has reached", "clients reached"].contains(where: error.contains) {
                .limit
            } else if error.contains("Login was refused") {
                .login
            } else if error.contains("NOT_ALLOWED"), error.contains("logging in") {
                .virtualHost
            } else if error.contains("refused for user") {
                .permission
            } else {
                .other
            }
    }
}
