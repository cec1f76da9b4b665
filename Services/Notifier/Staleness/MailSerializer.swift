import CarameloContract
import CarameloLocking

/// Serializes the mails about each booking, oldest event first, so that they don't overtake each other.
final class MailSerializer: Sendable {
    private struct Queue {
        var active = 0
        /// The times of the events whose mails wait.
        var waiting: [Timestamp] = []
    }

    /// By request id, or by ``Notification/tripKey``.
    private let queues = Locked<[String: Queue]>([:])

    /// How long a mail waits for others about the same booking.
    private static let timeout = Duration.seconds(5)

    /// Waits for the notification's turn. A welcome does not wait.
    func begin(_ notification: Notification) async {
        guard notification.kind != .welcome else { return }
        let key = notification.booking.requestID
        let time = notification.occurredAt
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

    /// Takes the turn without waiting.
    /// - Returns: false if the turn is taken.
    func beginIfIdle(_ key: String) -> Bool {
        queues.withLock { queues in
            guard queues[key] == nil else { return false }
            queues[key] = Queue(active: 1)
            return true
        }
    }

    func end(_ notification: Notification) {
        if notification.kind != .welcome { end(notification.booking.requestID) }
    }

    func end(_ key: String) {
        queues.withLock { queues in
            guard var queue = queues[key] else { return }
            queue.active -= 1
            queues[key] = queue.active == 0 && queue.waiting.isEmpty ? nil : queue
        }
    }

    /// Whether no mail about the booking is in progress or waits.
    func isIdle(_ requestID: String) -> Bool { queues.withLock { $0[requestID] == nil } }
}
