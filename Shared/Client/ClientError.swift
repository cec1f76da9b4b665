import CarameloAMQP

/// Why a message was not published, or a query got no reply.
public enum ClientError: Error, Sendable, Equatable, CustomStringConvertible {
    /// The broker's URL is invalid: the variable or option with the URL, and the problem.
    case wrongAddress(String, String)
    /// No node of the broker can be reached, or the connection to it was lost.
    case unreachable(String)
    /// The broker is reachable, but refuses this login or has no such vhost.
    case refused(String)
    /// The broker has an alarm, such as for memory or disk space, and accepts nothing until it is over.
    case blocked(String)
    /// No queue is bound for such messages: the services have never run.
    case nobodyServes(String)
    /// Something did not arrive in time.
    case noAnswer(String, within: Duration)
    /// The message can't be sent as it is.
    case unsendable(String)
    /// An answer that is not what the contract says.
    case unreadable(String)
    /// More messages were waiting to be read than the buffer holds.
    case overflow(Int)
    /// The client was closed, or the waiting task cancelled.
    case closed

    /// One line for people.
    public var description: String {
        switch self {
        case .wrongAddress(let source, let problem): "\(source): \(problem)"
        case .unreachable(let reason): "the broker can't be reached: \(reason)"
        case .refused(let reason) where RefusalReason(of: reason) == .permission:
            "the broker refuses: \(reason). The user `operator` of this version's definitions has that right"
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
    /// The error as a client sees it.
    public init(_ error: AMQPError) {
        switch error.code {
        case .server: self = .refused(error.description)
        case .connectionLost, .timedOut: self = .unreachable(error.description)
        }
    }

    /// The exit status for a program, from sysexits.h where possible: 78 for a wrong setting, 64 for a wrong option, 69
    /// if the broker or a service is unavailable, 2 if no reply came.
    public var exitCode: Int32 {
        switch self {
        case .wrongAddress(let source, _): source.hasPrefix("--") ? 64 : 78
        case .unreachable, .refused, .blocked, .nobodyServes: 69
        case .noAnswer, .unsendable, .unreadable, .overflow, .closed: 2
        }
    }
}

extension Duration {
    /// In seconds, with a decimal if needed.
    var seconds: String {
        let tenths = (self / .milliseconds(100)).rounded()
        return tenths == (tenths / 10).rounded() * 10 ? "\(Int(tenths) / 10)" : "\(tenths / 10)"
    }
}
