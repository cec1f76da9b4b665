import CarameloContract
import CarameloLocking

/// Serializes the mails about each booking, oldest event first, so that they don't overtake each other.
final class MailTurns: Sendable {
    private struct Line {
        var active = 0
        /// The times of the events whose mails wait.
        var waiting: [Timestamp] = []
    }

    /// By request id, or by ``Notification/tripKey``.
    private let lines = Locked<[String: Line]>([:])

    /// How long a mail waits for others about the same booking.
    private static let timeout = Duration.seconds(5)

    /// Waits for the notification's turn. A welcome does not wait.
    func begin(_ notification: Notification) async {
        guard notification.kind != .welcome else { return }
        let key = notification.booking.requestID
        let time = notification.occurredAt
        let deadline = ContinuousClock.now + Self.timeout
        lines.withLock { $0[key, default: Line()].waiting.append(time) }
        while true {
            let isOverdue = .now >= deadline || Task.isCancelled
            let hasBegun = lines.withLock { lines in
                var line = lines[key, default: Line()]
                guard isOverdue || line.active == 0 && line.waiting.min() == time else { return false }
                if let index = line.waiting.firstIndex(of: time) { line.waiting.remove(at: index) }
                line.active += 1
                lines[key] = line
                return true
            }
            if hasBegun { return }
            try? await Task.sleep(for: .milliseconds(2))
        }
    }

    /// Takes the turn without waiting.
    /// - Returns: false if the turn is taken.
    func beginIfIdle(_ key: String) -> Bool {
        lines.withLock { lines in
            guard lines[key] == nil else { return false }
            lines[key] = Line(active: 1)
            return true
        }
    }

    func end(_ notification: Notification) {
        if notification.kind != .welcome { end(notification.booking.requestID) }
    }

    func end(_ key: String) {
        lines.withLock { lines in
            guard var line = lines[key] else { return }
            line.active -= 1
            lines[key] = line.active == 0 && line.waiting.isEmpty ? nil : line
        }
    }

    /// Whether no mail about the booking is in progress or waits.
    func isIdle(_ requestID: String) -> Bool { lines.withLock { $0[requestID] == nil } }
}
