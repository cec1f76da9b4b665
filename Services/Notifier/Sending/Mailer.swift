import CarameloContract
import CarameloRuntime
import CarameloSMTP
import Metrics
import ServiceLifecycle

/// Sends mails to the mail server within the hourly limit, and reports the mails that fail.
final class Mailer: Sendable {
    enum Result {
        case sent
        case notSent(Disposition)
        /// It is unknown whether the server has accepted the mail. The server may also have become unavailable.
        case inDoubt(Swift.Result<Disposition, DependencyUnavailable>)
    }

    let settings: MailSettings
    let monitor: MailServerMonitor
    let retryQueues: RetryQueues
    private let reports: MailReporter
    private let limit: MailLimit
    private let delayed = Counter(label: "caramelo.delayed.mails")

    /// The mail server's name in logs and in `/readyz`.
    static let serverName = "SMTP"
    /// How long mails in flight may take at shutdown. The service must stop within 8 s.
    static let shutdownTimeout = Duration.seconds(4)
    /// A mail that has been throttled for this long appears as deferred in its booking's history.
    private static let deferralReportDelay = Duration.seconds(60)
    /// A mail that is still throttled after this long becomes a dead letter, as a deferred mail does.
    private static let maxWait = Duration.seconds(5 * 86_400)

    init(_ settings: MailSettings, reports: MailReporter, retryQueues: RetryQueues) {
        self.settings = settings
        self.reports = reports
        self.retryQueues = retryQueues
        monitor = MailServerMonitor(settings.server)
        limit = MailLimit(settings.hourlyLimit)
    }

    /// Postpones a mail if throttling has paused its address. This saves the queries that precede sending.
    /// - Returns: nil if the mail may be tried.
    func postponeIfPaused(_ notification: Notification, of delivery: Delivery) async -> Disposition? {
        guard let address = notification.email.flatMap(MailAddress.init) else { return nil }
        let pause = await settings.server.pause(
            for: address, priority: delivery.priority, wasThrottled: delivery.wasThrottled)
        if pause <= min(SMTPClient.maxPause, delivery.allowedWait) { return nil }
        return retryQueues.postpone(delivery, pause: pause)
    }

    /// Applies the hourly limit, and sends the mail if the limit allows it.
    /// - Parameter sequences: the version of each part's calendar entry.
    /// - Throws: ``DependencyUnavailable`` if the mail server is unavailable or fails.
    func send(_ notification: Notification, of delivery: Delivery, sequences: [Int]) async throws -> Result {
        guard let email = notification.email, let address = MailAddress(email) else {
            return refused(
                notification, "recipient_refused", "the e-mail address can't be used in SMTP without quoting")
        }
        // An operator has asked for a replayed mail.
        let isLimited = notification.limitPolicy != .unlimited && !delivery.isReplay
        // A mail that the limit has deferred counts in the current hour, because the hour of its event stays full.
        let time = Deferral.hourlyLimit.detail(in: delivery) == nil ? notification.occurredAt : notification.validAt
        if isLimited, !limit.admit(email, at: time) { return beyondLimit(notification, delivery) }
        var isSent = false
        defer { if !isSent, isLimited { limit.release(email, at: time) } }
        do {
            let mail = settings.mail(notification, to: address, sequences: sequences)
            let result = try await transmit(mail, of: delivery, as: attempt(to: address, notification, delivery))
            isSent = result == .sent
            return classify(result, of: notification, delivery)
        } catch let failure as SMTPUnavailable where failure.mayHaveArrived {
            return .inDoubt(.failure(monitor.unavailable(failure)))
        } catch {
            throw monitor.unavailable(error)
        }
    }

    private func attempt(to address: MailAddress, _ notification: Notification, _ delivery: Delivery)
        -> MailAttempts.Attempt
    {
        // After a correction, the earlier reply may have been about the former address.
        let isReaddressed = notification.parts.contains { $0.before.email != nil }
        return MailAttempts.Attempt(
            to: address.description, waited: retryQueues.timeWaited(by: delivery),
            earlierReply: isReaddressed ? nil : Deferral.server.detail(in: delivery), now: .now)
    }

    private func transmit(_ mail: Mail, of delivery: Delivery, as attempt: MailAttempts.Attempt) async throws
        -> SMTPResult
    {
        let client = settings.server
        return try await withGracefulShutdownHandler {
            try await monitor.send(mail, of: delivery, as: attempt)
        } onGracefulShutdown: {
            client.endWithin(Self.shutdownTimeout)
        }
    }

    /// Reports the result of an attempt, and maps it to a ``Result``. Addresses in the server's reply are masked,
    /// because the details of a disposition are logged and stored.
    private func classify(_ result: SMTPResult, of notification: Notification, _ delivery: Delivery) -> Result {
        switch result {
        case .sent: return .sent
        case .notSent: return .notSent(.requeue)
        case .withheld: return .notSent(retryQueues.postpone(delivery))
        case .throttled(let reply, _):
            let wait = delivery.throttledTime ?? .zero
            if wait > Self.deferralReportDelay { reports.add(notification, reason: MailReporter.deferredReason) }
            if wait < Self.maxWait { return .notSent(retryQueues.postpone(delivery)) }
            return .notSent(.deadLetter(reason: DeadLetterReason.exhausted, detail: reply.withMaskedAddresses))
        case .deferred(let reply):
            return deferred(notification, Deferral.server.error(reply.withMaskedAddresses))
        // Each retry may deliver a duplicate, so use the short retry schedule.
        case .unanswered(let reason):
            reports.add(notification, reason: MailReporter.deferredReason)
            let error =
                "the mail was transmitted, but the mail server did not confirm it: \(reason.withMaskedAddresses)"
            return .inDoubt(.success(.retry(error)))
        case .interrupted: return .inDoubt(.success(.requeue))
        case .refused(.recipient(let reply)): return refused(notification, "recipient_refused", reply)
        case .refused(.content(let reply)): return refused(notification, "mail_refused", reply)
        }
    }

    private func beyondLimit(_ notification: Notification, _ delivery: Delivery) -> Result {
        let detail = Deferral.hourlyLimit.error("\(limit.maxPerHour) mails per hour (MAIL_HOURLY_LIMIT)")
        // A mail that the limit has admitted before keeps its retries.
        let wasTried = delivery.attempts > 0 || delivery.wasThrottled || delivery.mayHaveBeenSent
        guard wasTried || notification.limitPolicy == .deferred else {
            return refused(notification, "hourly_limit", detail)
        }
        delayed.increment()
        return deferred(notification, detail)
    }

    private func deferred(_ notification: Notification, _ reason: String) -> Result {
        reports.add(notification, reason: MailReporter.deferredReason)
        return .notSent(.retryForDays(reason))
    }

    private func refused(_ notification: Notification, _ reason: String, _ reply: String) -> Result {
        reports.add(notification, reason: reason)
        return .notSent(.deadLetter(reason: reason, detail: reply.withMaskedAddresses))
    }
}
