import CarameloAMQP
import CarameloContract
import CarameloLocking
import CarameloRuntime

/// Limits the bytes of letters that this process sends into the retry delay while the store is full.
///
/// The delay's queue can have no limit of its own: all services use it, and a refused message would block its sender.
final class DeferralBudget: Sendable {
    /// Why letters stay in their queue.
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

    /// - Parameter delay: how long a deferred letter is away.
    init(limit: Int, delay: Duration) {
        self.limit = limit
        self.delay = delay
    }

    /// Whether letters were refused since the store last had room.
    var isExhausted: Bool { state.withLock { $0.isExhausted } }

    /// Asks to defer letters.
    /// - Parameter bytes: the size of those that are deferred for the first time.
    /// - Returns: false if they exceed the limit; then nothing is counted.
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

    /// Notes that the store has room. The budget is renewed only when all deferred letters have had time to return.
    func recordFreeSpace(at now: ContinuousClock.Instant = .now) {
        state.withLock { state in
            state.isExhausted = false
            if now - state.lastDeferral >= delay { state.spent = 0 }
        }
    }
}

extension Delivery {
    /// Whether it is a letter that was deferred before. Publishers can't use the default exchange.
    var wasDeferred: Bool {
        isFromOurselves && message.headers["x-death"] != nil && message.headers[FailureHeader.letter] != nil
    }
}

extension AMQPMessage {
    /// The bytes of its body, headers and properties.
    var sizeWithHeaders: Int {
        let writer = ByteWriter([])
        writer.write(headers)
        return body.count + writer.bytes.count + properties.values.reduce(0) { $0 + $1.utf8.count }
    }
}
