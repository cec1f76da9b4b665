/// Pacing, which keeps the client within the server's rate limits.
extension SMTPClient {
    /// The longest pause that ``send(_:priority:wasThrottled:allowedWait:)`` waits for.
    package static let maxPause = Duration.milliseconds(250)
    /// The minimum rate of all mails, per second, while an account-wide limit is suspected but not certain.
    private static let cautiousRate = 10.0

    /// The server's latest throttling reply; `nil` if the server has not throttled lately.
    package var throttling: String? { lastThrottle.flatMap { .now - $0.at < SMTPPace.activeDuration ? $0.reply : nil } }

    /// How long a mail must wait because this mail, or the previous mail to the same address, was throttled.
    package func pause(for address: MailAddress, priority: MailPriority, wasThrottled: Bool) -> Duration {
        wasThrottled || throttledRecipients.contains(address)
            ? throttledRecipients.pause(for: address, priority) : .zero
    }

    /// Waits until a mail to a throttled recipient may be sent.
    /// - Returns: `false` if the wait would exceed `allowedWait` or ``maxPause``, or if the task is cancelled.
    func waitForPace(for address: MailAddress, _ priority: MailPriority, allowedWait: Duration) async -> Bool {
        let deadline = ContinuousClock.now + allowedWait
        while case let pause = throttledRecipients.pause(for: address, priority), pause > .zero {
            guard pause <= min(Self.maxPause, deadline - .now), (try? await Task.sleep(for: pause)) != nil else {
                return false
            }
        }
        throttledRecipients.recordStart(priority)
        return true
    }

    /// Adapts the overall pace and the pace for throttled recipients to the result of an attempt.
    func adaptPace(to result: SMTPResult, of address: MailAddress, wasPaced: Bool) {
        if result == .sent {
            pool.pace.recordAccepted()
            throttledRecipients.recordAccepted(address)
        }
        guard case .throttled(let reply, let affectsAll) = result else { return }
        lastThrottle = (reply, .now)
        if affectsAll { return pool.pace.recordRefusal() }
        throttledRecipients.recordRefusal(of: address, wasPaced: wasPaced)
        if !wasPaced, throttledRecipients.recordDomain(address.domain) {
            pool.pace.recordRefusal(floor: Self.cautiousRate)
        }
    }
}
