import CarameloContract
import Synchronization

/// Serializes the mails about each booking, oldest event first, so that they don't overtake each other.
final class MailTurns: Sendable {
    private struct Line {
        var active = 0
        /// The times of the events whose mails wait.
        var waiting: [Timestamp] = []
    }

    /// By request id.
    private let lines = Mutex<[String: Line]>([:])

    /// How long a mail waits for others about the same booking.
    private static let timeout = Duration.seconds(5)

    /// Waits for the notification's turn. A welcome does not wait.
    func begin(_ notification: Notification) async {
        guard notification.kind != .welcome else { return }
        let (requestID, time) = (notification.booking.requestID, notification.occurredAt)
        let deadline = ContinuousClock.now + Self.timeout
        lines.withLock { $0[requestID, default: Line()].waiting.append(time) }
        while true {
            let isOverdue = .now >= deadline || Task.isCancelled
            let hasBegun = lines.withLock { lines in
                var line = lines[requestID, default: Line()]
                guard isOverdue || line.active == 0 && line.waiting.min() == time else { return false }
                if let index = line.waiting.firstIndex(of: time) { line.waiting.remove(at: index) }
                line.active += 1
                lines[requestID] = line
                return true
            }
            if hasBegun { return }
            try? await Task.sleep(for: .milliseconds(2))
        }
    }

    func end(_ notification: Notification) {
        guard notification.kind != .welcome else { return }
        let requestID = notification.booking.requestID
        lines.withLock { lines in
            guard var line = lines[requestID] else { return }
            line.active -= 1
            lines[requestID] = line.active == 0 && line.waiting.isEmpty ? nil : line
        }
    }

    /// Whether no mail about the booking is in progress or waits.
    func isIdle(_ requestID: String) -> Bool { lines.withLock { $0[requestID] == nil } }
}
