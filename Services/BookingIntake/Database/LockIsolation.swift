import CarameloLocking
import Logging

/// Thrown when a statement has waited for a lock for longer than its caller allows. Its transaction is rolled back.
struct LockTimeout: Error {}

/// Isolates the messages that need a locked row, so that they do not delay the other messages in their batch.
///
/// A batch waits for locks for up to ``usualWait``. After a timeout, the batch is bisected until the blocked messages
/// are found. Their keys are remembered, so that these messages are tried separately when they return, and other
/// messages do not wait again.
final class LockIsolation: Sendable {
    private static let shortWait = Duration.milliseconds(5)
    /// Limits the remembered keys, because a key is never removed if another replica handles its messages. Forgetting a
    /// key costs only one ``usualWait``.
    private static let maxRemembered = 10_000

    private let logger: Logger
    private let delay: @Sendable () -> Duration
    /// When each key last met a lock.
    private let lockedKeys = Locked<[String: ContinuousClock.Instant]>([:])

    /// - Parameter delay: returns the duration of a round trip to the database.
    init(logger: Logger, delay: @escaping @Sendable () -> Duration) {
        self.logger = logger
        self.delay = delay
    }

    /// Well above the time for which the transactions of a healthy replica hold their locks, which includes a few round
    /// trips.
    private var usualWait: Duration { .milliseconds(500) + min(delay(), .seconds(1)) * 4 }

    /// The keys of the messages that still wait for a lock. Such a message is tried again at least every 3 s.
    var waitingKeys: [String] { lockedKeys.withLock { $0 }.filter { .now - $0.value < .seconds(10) }.keys.sorted() }

    /// Handles a batch, except for the messages that need a locked row.
    /// - Parameters:
    ///   - key: identifies the rows that a message needs. It is logged, and must not contain personal data. Messages
    ///     with the same key stay together.
    ///   - handle: receives a subset of the messages in their original order, and the lock timeout. It returns a result
    ///     for each message. If it throws ``LockTimeout``, it is called again for the same messages.
    /// - Returns: the result of each message, or `nil` if the message needs a locked row.
    func run<Message, Result>(
        _ batch: [Message], key: (Message) -> String,
        _ handle: ([Message], Duration) async throws -> [Result?]
    ) async throws -> [Result?] {
        var othersWait = usualWait
        // Usually no row is locked, and the keys are not needed.
        if !batch.isEmpty, lockedKeys.withLock({ $0.isEmpty }) {
            do { return try await handle(batch, usualWait) } catch is LockTimeout { othersWait = Self.shortWait }
        }
        let indicesByKey = Dictionary(grouping: batch.indices) { key(batch[$0]) }
        let suspects = lockedKeys.withLock { locked in indicesByKey.keys.filter { locked[$0] != nil } }
        var attempts = suspects.map { (keys: [$0], wait: Self.shortWait) }
        let others = Set(indicesByKey.keys).subtracting(suspects)
        if !others.isEmpty { attempts.append((Array(others), othersWait)) }
        var results = [Result?](repeating: nil, count: batch.count)
        while let (keys, wait) = attempts.popLast() {
            let part = keys.flatMap { indicesByKey[$0] ?? [] }.sorted()
            do {
                for (index, result) in zip(part, try await handle(part.map { batch[$0] }, wait)) {
                    results[index] = result
                }
                if wait == Self.shortWait { lockedKeys.withLock { for key in keys { $0[key] = nil } } }
            } catch is LockTimeout where keys.count == 1 {
                remember(keys[0])
            } catch is LockTimeout {
                let half = keys.count / 2
                attempts += [keys[..<half], keys[half...]].map { (Array($0), Self.shortWait) }
            }
        }
        return results
    }

    private func remember(_ key: String) {
        let isNew = lockedKeys.withLock { locked in
            if locked.count >= Self.maxRemembered { locked = [:] }
            return locked.updateValue(.now, forKey: key) == nil
        }
        if isNew { logger.warning("set aside until a lock is released", metadata: ["subject": "\(key)"]) }
    }
}
