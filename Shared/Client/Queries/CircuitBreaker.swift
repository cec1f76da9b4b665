import CarameloLocking

/// Makes queries fail immediately for a while after a query got no reply, so that each caller does not have to wait for
/// its own timeout.
package final class CircuitBreaker: Sendable {
    private struct Outage {
        let lastFailure: ContinuousClock.Instant
        let error: ClientError
    }

    /// Failures that are further apart than this belong to different outages. The value exceeds the longest retry
    /// delay, which is 10 minutes.
    private static let outageSeparation = Duration.seconds(900)

    private let pause: Duration
    private let pauseAfterRefusal: Duration
    private let onOutage: @Sendable (ClientError) -> Void
    private let outage = Locked<Outage?>(nil)

    /// - Parameters:
    ///   - pause: how long no query is sent after a failure.
    ///   - pauseAfterRefusal: replaces `pause` if the broker has refused the query.
    ///   - onOutage: called with the first error of each outage.
    package init(
        pause: Duration, pauseAfterRefusal: Duration? = nil,
        onOutage: @escaping @Sendable (ClientError) -> Void = { _ in }
    ) {
        self.pause = pause
        self.pauseAfterRefusal = pauseAfterRefusal ?? pause
        self.onOutage = onOutage
    }

    /// - Throws: the last error, until the pause after it has ended.
    package func check(at now: ContinuousClock.Instant = .now) throws(ClientError) {
        guard let outage = outage.withLock({ $0 }) else { return }
        let length = if case .refused = outage.error { pauseAfterRefusal } else { pause }
        if now - outage.lastFailure < length { throw outage.error }
    }

    package func recordReply() { outage.withLock { $0 = nil } }

    package func recordFailure(_ error: ClientError, at now: ContinuousClock.Instant = .now) {
        let isNew = outage.withLock { outage in
            defer { outage = Outage(lastFailure: now, error: error) }
            return outage.map { now - $0.lastFailure >= Self.outageSeparation } ?? true
        }
        if isNew { onOutage(error) }
    }
}
