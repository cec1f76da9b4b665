import CarameloAMQP
import CarameloContract
import CarameloRuntime

/// The reason why a mail waits in a retry queue without having failed. The raw value is the name of the header that
/// records when the wait began.
enum WaitReason: String {
    case throttling = "caramelo-throttled-since"
    /// The mail waits for another event of its trip.
    case trip = "caramelo-postponed-since"
}

extension Delivery {
    private static let waitHeader = "caramelo-may-wait-until"
    private static let maxWaitMilliseconds: Int64 = 900

    /// The time since the mail was first postponed for this reason; nil if it never was.
    func timeWaited(for reason: WaitReason) -> Duration? { age(ofHeader: reason.rawValue) }

    var wasThrottled: Bool { timeWaited(for: .throttling) != nil }

    /// How much longer a worker may hold the mail, in order to space throttled attempts evenly.
    ///
    /// The time is counted from the mail's return to its queue. So however many postponed mails are in a queue,
    /// together they delay a later mail by less than a second.
    var allowedWait: Duration {
        let rest = .zero - (age(ofHeader: Self.waitHeader) ?? .zero)
        return min(max(.zero, rest), .milliseconds(Self.maxWaitMilliseconds))
    }

    /// The event, addressed to a retry queue.
    func postponed(for reason: WaitReason, by delay: RetrySchedule.Delay) -> OutgoingMessage {
        let now = Int64(Timestamp.now.milliseconds)
        var next = unbundled().message
        if timeWaited(for: reason) == nil { next.headers[reason.rawValue] = .int(now) }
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
