import CarameloContract
import CarameloLocking

/// Serializes the mails about each booking within a replica, oldest event first, so that they do not overtake each
/// other.
final class MailSerializer: Sendable {
    private struct Queue {
        var active = 0
        /// The event times of the waiting mails.
        var waiting: [Timestamp] = []
    }

    /// By request id, or by ``Notification/tripKey``.
    private let queues = Locked<[String: Queue]>([:])

    /// How long a mail waits for other mails about the same booking before it proceeds anyway.
    private static let timeout = Duration.seconds(5)

    /// Waits until the earlier mails with this key are done. Call `end` afterwards.
    /// - Parameter time: the time of the mail's event.
    func begin(_ key: String, at time: Timestamp) async {
        let deadline = ContinuousClock.now + Self.timeout
        queues.withLock { $0[key, default: Queue()].waiting.append(time) }
        while true {
            let isOverdue = .now >= deadline || Task.isCancelled
            let hasBegun = queues.withLock { queues in
                var queue = queues[key, default: Queue()]
                let isNext = queue.active == 0 && queue.waiting.min() == time
                guard isOverdue || isNext else { return false }
                if let index = queue.waiting.firstIndex(of: time) { queue.waiting.remove(at: index) }
                queue.active += 1
                queues[key] = queue
                return true
            }
            if hasBegun { return }
            try? await Task.sleep(for: .milliseconds(2))
        }
    }

    func end(_ key: String) {
        queues.withLock { queues in
            guard var queue = queues[key] else { return }
            queue.active -= 1
            queues[key] = queue.active == 0 && queue.waiting.isEmpty ? nil : queue
        }
    }

}
