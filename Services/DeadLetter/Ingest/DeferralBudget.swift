import CarameloAMQP
import CarameloContract
import CarameloLocking
import CarameloRuntime

/// Limits the total size of the letters that this process defers to a retry queue while the store is full.
///
/// The retry queue can't have a length limit, because all services share it and a refused message would block its
/// sender.
final class DeferralBudget: Sendable {
    /// The error that leaves letters in their queue once the budget is exhausted.
    struct Exhausted: Error, CustomStringConvertible {
        let description = "it is full, so letters stay in \(QueueName.deadLetters): discard some"
    }

    private struct State {
        var spent = 0
        var isExhausted = false
        var lastDeferral = ContinuousClock.now
    }

    private let limit: Int
    private let delay: Duration
    private let state = Locked(State())

    /// - Parameter delay: how long a deferred letter waits in the retry queue.
    init(limit: Int, delay: Duration) {
        self.limit = limit
        self.delay = delay
    }

    /// Whether letters were refused since the store last had room.
    var isExhausted: Bool { state.withLock { $0.isExhausted } }

    /// Charges deferred letters to the budget.
    /// - Parameter bytes: the size of the letters that are deferred for the first time.
    /// - Returns: false, without charging anything, if the letters would exceed the limit.
    func spend(_ bytes: Int, at now: ContinuousClock.Instant = .now) -> Bool {
        state.withLock { state in
            guard state.spent + bytes <= limit else {
                state.isExhausted = true
                return false
            }
            state.spent += bytes
            state.lastDeferral = now
            return true
        }
    }

    /// Records that the store is no longer full. The budget is reset only after all deferred letters have had time to
    /// return.
    func recordFreeSpace(at now: ContinuousClock.Instant = .now) {
        state.withLock { state in
            state.isExhausted = false
            if now - state.lastDeferral >= delay { state.spent = 0 }
        }
    }
}

extension Delivery {
    /// Whether this letter is returning from a deferral. Publishers can't forge this, because they may not use the
    /// default exchange.
    var wasDeferred: Bool {
        isFromDefaultExchange && message.headers["x-death"] != nil && message.headers[FailureHeader.letter] != nil
    }
}

extension AMQPMessage {
    /// The combined size of the body, headers and properties, in bytes.
    var sizeWithHeaders: Int {
        let writer = ByteWriter([])
        writer.write(headers)
        return body.count + writer.bytes.count + properties.values.reduce(0) { $0 + $1.utf8.count }
    }
}
