import CarameloAMQP
import CarameloContract

/// The reason why a message was not published, or got no reply.
///
/// After such an error, a command may still take effect. A service's refusal is not a `ClientError`, but a
/// `CommandReply`.
public enum ClientError: Error, Sendable, Equatable, CustomStringConvertible {
    /// The broker's URL or a TLS setting is invalid. The values are the name of the variable or option, and the
    /// problem.
    case wrongAddress(String, String)
    /// No node of the broker can be reached, or the connection was lost. The value describes the failure.
    case unreachable(String)
    /// The broker has refused the login, the virtual host, or an operation that the user may not perform. The value
    /// describes the refusal.
    case refused(String)
    /// The broker accepts no messages until an alarm, such as for memory or disk space, has ended. The value is the
    /// broker's reason.
    case blocked(String)
    /// No queue is bound for the message, or its exchange does not exist, because the services have never run. The
    /// value is usually the routing key.
    case nobodyServes(String)
    /// A reply or a publisher confirm did not arrive in time. The values are what was awaited, and the timeout.
    case noAnswer(String, within: Duration)
    /// The message was not sent, for example because its id is longer than 255 bytes. The value is the reason.
    case unsendable(String)
    /// A reply or event cannot be decoded as the expected type. The value is the decoding error.
    case unreadable(String)
    /// A stream's reader has fallen so far behind that its buffer is full. The value is the buffer's capacity.
    case overflow(Int)
    /// The client was closed, or the waiting task was cancelled.
    case closed

    /// A one-line explanation in English, for logs and terminals.
    public var description: String {
        switch self {
        case .wrongAddress(let source, let problem): "\(source): \(problem)"
        case .unreachable(let reason): "the broker can't be reached: \(reason)"
        case .refused(let reason) where RefusalReason(of: reason) == .permission:
            "the broker refuses: \(reason). \(Self.neededLogin(after: reason))"
        case .refused(let reason): "the broker refuses: \(reason)"
        case .blocked(let reason): "the broker is not accepting messages: \(reason)"
        case .nobodyServes(let what): "no service handles \(what): start the services"
        case .noAnswer(let what, let time): "no \(what) within \(time.seconds) s"
        case .unsendable(let reason): "the message can't be sent: \(reason)"
        case .unreadable(let reason): "the answer can't be read: \(reason)"
        case .overflow(let count): "more than \(count) messages were waiting to be read"
        case .closed: "the connection was closed"
        }
    }
}

extension ClientError {
    /// Converts a driver error. An error that the broker has sent becomes `refused`, and any other error `unreachable`.
    package init(_ error: AMQPError) {
        switch error.code {
        case .server: self = .refused(error.description)
        case .connectionLost, .timedOut: self = .unreachable(error.description)
        }
    }

    /// Says which logins have the permission that the broker has refused.
    private static func neededLogin(after refusal: String) -> String {
        let key = refusal.firstMatch(of: /topic '([^']*)'/).map { String($0.1) } ?? ""
        let logins = RouteTable.senders(of: key).map(\.holder)
        guard let last = logins.last else { return "The user `operator` of this version's definitions has that right" }
        let list = logins.count > 1 ? logins.dropLast().joined(separator: ", ") + " or " + last : last
        return "\(key) needs the login of \(list). If this is such a login, `bookings broker setup` updates it"
    }

    /// A suitable exit status for a program, from sysexits.h where possible: 78 for an invalid setting, 64 for an
    /// invalid option, 69 if the broker or a service is unavailable, and 2 for any other error.
    public var exitCode: Int32 {
        switch self {
        case .wrongAddress(let source, _): source.hasPrefix("--") ? 64 : 78
        case .unreachable, .refused, .blocked, .nobodyServes: 69
        case .noAnswer, .unsendable, .unreadable, .overflow, .closed: 2
        }
    }
}

extension Route.Sender {
    fileprivate var holder: String {
        switch self {
        case .publisher: "the publisher"
        case .upstream: "`upstream`"
        case .clerk: "a clerk"
        case .accountant: "an accountant"
        case .operator: "an operator"
        }
    }
}

extension Duration {
    /// The duration in seconds, rounded to one decimal, which is omitted if it is zero.
    var seconds: String {
        let tenths = (self / .milliseconds(100)).rounded()
        return tenths == (tenths / 10).rounded() * 10 ? "\(Int(tenths) / 10)" : "\(tenths / 10)"
    }
}
