import CarameloLocking

/// The timeouts that all connections to a mail server share. The timeouts of the SMTP steps follow RFC 5321, section
/// 4.5.3.2. Shorter timeouts would cause duplicates, because the server may have accepted a mail that timed out.
final class SMTPTimeouts: Sendable {
    /// The timeout for opening the connection, which the RFC does not specify.
    let connection: Duration
    /// The timeout for the greeting, and for each reply to EHLO, STARTTLS, AUTH, MAIL and RCPT.
    let reply: Duration
    /// The timeout for the reply to DATA.
    let dataInitiation: Duration
    /// The timeout for sending each block of the content.
    let dataBlock: Duration
    /// The timeout for the final reply, after the whole content has been sent.
    let dataTermination: Duration
    /// The total timeout for all steps before the final reply. It is needed because RabbitMQ requeues a message that
    /// stays unacknowledged for 30 minutes.
    let preparation: Duration
    /// How long a mail waits for a busy connection before the pool opens another connection.
    let growthDelay: Duration
    /// The maximum time that a mail waits for a connection.
    let queueWait: Duration
    /// The maximum wait for a connection while all mails are paced. A longer wait would look like a stalled consumer.
    let pacedWait: Duration
    /// The maximum wait for a connection while mails of a higher priority are ahead in the queue.
    let overtakenWait: Duration
    /// The quiet time after which the server is checked, and the interval between checks.
    let checkInterval: Duration
    /// The total timeout for a check that must not hang on a dead connection.
    let shortCheck: Duration
    /// Detects a server that responds on no connection, so that mails can fail before their timeouts expire.
    let silence: SMTPSilenceDetector
    let loginBackoff = Locked(LoginBackoff())
    /// The shortest wait for a reply in the latest transfer. Other replies may include the server's own work.
    let roundTrip = Locked((duration: Duration.zero, at: ContinuousClock.now))

    private let shutdownDeadline = Locked<ContinuousClock.Instant?>(nil)

    /// - Parameters:
    ///   - second: the length of a second; shorter in tests.
    ///   - dataTermination: overrides the timeout for the final reply.
    ///   - silenceTimeout: the minimum timeout of ``silence``.
    ///   - queueWait: the maximum time that a mail waits for a connection.
    init(
        second: Duration = .seconds(1), dataTermination: Duration? = nil, silenceTimeout: Duration = .seconds(5),
        queueWait: Duration = .seconds(60)
    ) {
        connection = second * 30
        reply = second * 300
        dataInitiation = second * 120
        dataBlock = second * 180
        self.dataTermination = dataTermination ?? second * 600
        preparation = second * 600
        growthDelay = second / 100
        self.queueWait = queueWait
        pacedWait = queueWait / 6
        overtakenWait = second * 4
        checkInterval = silenceTimeout * 0.3
        shortCheck = silenceTimeout * 2
        silence = SMTPSilenceDetector(minTimeout: silenceTimeout)
    }

    /// Begins the shutdown: all transfers are interrupted after `time`. An earlier deadline stays in effect.
    func endWithin(_ time: Duration) { shutdownDeadline.withLock { $0 = min($0 ?? .now + time, .now + time) } }

    var isPastShutdownDeadline: Bool { shutdownDeadline.withLock { $0.map { $0 <= .now } ?? false } }
    /// Whether ``endWithin(_:)`` has been called.
    var isShuttingDown: Bool { shutdownDeadline.withLock { $0 != nil } }
}
