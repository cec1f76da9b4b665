import CarameloLocking

/// The timeouts for a mail server, as in RFC 5321, section 4.5.3.2, shared by all connections to it. A client that
/// gives up sooner sends duplicates, because the server may have accepted the mail.
final class SMTPTimeouts: Sendable {
    /// For connecting; the RFC has no limit for that.
    let connection: Duration
    /// For the greeting, and the replies to EHLO, STARTTLS, a login, MAIL and RCPT.
    let reply: Duration
    /// For the reply to DATA.
    let dataInitiation: Duration
    /// For each part of the mail.
    let dataBlock: Duration
    /// For the reply to the whole mail.
    let dataTermination: Duration
    /// For all steps before that reply together. RabbitMQ requeues a message that is held for 30 minutes.
    let preparation: Duration
    /// How long a mail waits for a busy connection before it gets a new one.
    let growthDelay: Duration
    /// How long a mail waits for a connection at most.
    let queueWait: Duration
    /// The same while all mails are paced. A longer wait would look like a stalled consumer.
    let pacedWait: Duration
    /// How long a mail waits while mails of a higher priority get the connections.
    let overtakenWait: Duration
    /// How long the server may say nothing before it is checked, and the time from one check to the next.
    let checkInterval: Duration
    /// For a check that must not wait for a dead connection.
    let shortCheck: Duration
    /// Ends the waits sooner where the server says nothing at all.
    let silence: SMTPSilenceDetector

    private let shutdownDeadline = Locked<ContinuousClock.Instant?>(nil)

    /// - Parameters:
    ///   - second: the length of a second; shorter in tests.
    ///   - end: see the property of that name.
    ///   - patience: how long a server that has been quick may say nothing at all.
    ///   - queueWait: see the property of that name.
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

    /// Sets the time after which everything is interrupted.
    func endWithin(_ time: Duration) { shutdownDeadline.withLock { $0 = min($0 ?? .now + time, .now + time) } }

    /// Whether that time is over.
    var isPastShutdownDeadline: Bool { shutdownDeadline.withLock { $0.map { $0 <= .now } ?? false } }
    /// Whether such a time is set.
    var isShuttingDown: Bool { shutdownDeadline.withLock { $0 != nil } }
}
