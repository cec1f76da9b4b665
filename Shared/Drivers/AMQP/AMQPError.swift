import CarameloConnections
import CarameloCRabbitMQ

/// A failure of a connection to RabbitMQ, or an operation that the broker has refused.
package struct AMQPError: Error, Sendable, CustomStringConvertible {
    /// The categories of failure that a caller can handle differently.
    package enum Code: Sendable, Equatable {
        /// The connection could not be opened, or was lost. A message in flight may or may not have reached the broker.
        case connectionLost
        /// The broker did not reply in time. The connection can't be used any more.
        case timedOut
        /// The broker refused an operation and closed the channel or connection. The value is the AMQP reply code, such
        /// as 403 (access refused), 404 (not found) or 406 (precondition failed).
        case server(Int)
    }

    /// Whether the connection failed, the broker did not reply in time, or the broker refused an operation.
    package let code: Code
    /// What was attempted and why it failed. The text never contains a password or a message body, so it is safe to
    /// log.
    package let description: String

    /// Creates an error with a description for logs and users.
    package init(_ code: Code, _ description: String) {
        self.code = code
        self.description = description
    }

    /// Creates an error from a negative status code of librabbitmq.
    init(status: Int32, while action: String) {
        let text = unsafe String(cString: amqp_error_string2(status))
        let isTimeout = status == AMQP_STATUS_TIMEOUT.rawValue
        self.init(isTimeout ? .timedOut : .connectionLost, "\(action): \(text)")
    }

    /// The error for an untrusted certificate; `nil` for any other status.
    init?(untrusted status: Int32, _ address: AMQPAddress) {
        let certificate = "the certificate of \(address.authority)"
        switch status {
        case AMQP_STATUS_SSL_HOSTNAME_VERIFY_FAILED.rawValue:
            self.init(.connectionLost, "\(certificate) does not match the host in AMQP_URL")
        case AMQP_STATUS_SSL_PEER_VERIFY_FAILED.rawValue:
            self.init(
                .connectionLost,
                "\(certificate) has expired, or is not signed by a CA in TLS_CA_FILE ('\(address.files.trusted)')")
        default: return nil
        }
    }

    /// The error of a synchronous method; `nil` if it succeeded.
    init?(_ reply: amqp_rpc_reply_t, while action: String) {
        switch unsafe reply.reply_type {
        case AMQP_RESPONSE_NORMAL:
            return nil
        case AMQP_RESPONSE_SERVER_EXCEPTION:
            self = unsafe Self(closing: reply.reply, while: action)
        case AMQP_RESPONSE_LIBRARY_EXCEPTION:
            self = unsafe Self(status: reply.library_error, while: action)
        default:
            self.init(.connectionLost, "\(action): no reply")
        }
    }

    /// Creates an error from the reply code and text of a `channel.close` or `connection.close` method.
    init(closing method: amqp_method_t, while action: String) {
        switch unsafe method.id {
        case AMQP_CHANNEL_CLOSE_METHOD:
            let close = unsafe method.decoded.load(as: amqp_channel_close_t.self)
            self = unsafe Self(.server(Int(close.reply_code)), "\(action): \(String(close.reply_text))")
        case AMQP_CONNECTION_CLOSE_METHOD:
            let close = unsafe method.decoded.load(as: amqp_connection_close_t.self)
            self = unsafe Self(.server(Int(close.reply_code)), "\(action): \(String(close.reply_text))")
        default:
            self.init(.connectionLost, "\(action): the broker closed the connection")
        }
    }
}
