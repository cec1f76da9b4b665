import CarameloAMQP
import CarameloContract
import CarameloRuntime

/// The headers of a postponed mail, which waits in a retry queue without having failed.
extension Delivery {
    /// The time at which the mail was first throttled.
    static let throttledHeader = "caramelo-throttled-since"
    private static let waitHeader = "caramelo-may-wait-until"
    private static let maxWaitMilliseconds: Int64 = 900

    /// The time since the mail was first throttled; nil if it never was.
    var throttledTime: Duration? { age(ofHeader: Self.throttledHeader) }

    var wasThrottled: Bool { throttledTime != nil }

    var wasPostponed: Bool { age(ofHeader: Self.waitHeader) != nil }

    /// How much longer a worker may hold the mail, in order to space throttled attempts evenly.
    ///
    /// The time is counted from the mail's return to its queue. So however many postponed mails are in a queue,
    /// together they delay a later mail by less than a second.
    var allowedWait: Duration {
        let rest = .zero - (age(ofHeader: Self.waitHeader) ?? .zero)
        return min(max(.zero, rest), .milliseconds(Self.maxWaitMilliseconds))
    }

    /// The event, addressed to a retry queue.
    func postponed(by delay: RetrySchedule.Delay, isThrottled: Bool) -> OutgoingMessage {
        let now = Int64(Timestamp.now.milliseconds)
        var next = unbundled().message
        if isThrottled, !wasThrottled { next.headers[Self.throttledHeader] = .int(now) }
        // Random, so that mails that were postponed together do not keep returning together.
        let allowedWait = Int64.random(in: 0...Self.maxWaitMilliseconds)
        next.headers[Self.waitHeader] = .int(now + Int64(delay.milliseconds) + allowedWait)
        return OutgoingMessage(to: delay.name, routingKey: queue, message: next)
    }

    private func age(ofHeader name: String) -> Duration? {
        guard isFromDefaultExchange, let time = message.headers[name]?.int else { return nil }
        return .milliseconds(Timestamp.now.milliseconds) - .milliseconds(time)
    }
}
