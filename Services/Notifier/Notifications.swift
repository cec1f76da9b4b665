import CarameloContract
import CarameloRuntime
import CarameloSMTP
import Logging
import ServiceLifecycle

/// The handler of notifier's queues. It decides whether an event needs a mail, checks that the mail is still current,
/// sends it, and logs the result. Without `SMTP_URL` it only logs.
struct Notifications: Sendable {
    /// Nil if `SMTP_URL` is not set.
    let mailer: Mailer?
    let reports: MailReporter
    let followUps: FollowUps
    let intake: any Intake
    /// The ids of the events and mails that this replica has recently sent, for deduplication.
    let mailedIDs = RecentIDs(limit: 20_000)
    let lastMails = LastMails()
    let backlog = MailBacklog()
    let retryQueues: RetryQueues
    private let logger: Logger
    private let currencyMismatch: CurrencyMismatch
    let skippedDepartures = SkippedDepartures()

    init(mail: MailSettings?, intake: any Intake, retrySchedule: RetrySchedule, currency: Currency, logger: Logger) {
        let reports = MailReporter(intake)
        let retryQueues = RetryQueues(retrySchedule)
        self.reports = reports
        self.retryQueues = retryQueues
        self.intake = intake
        self.logger = logger
        currencyMismatch = CurrencyMismatch(own: currency, logger: logger)
        mailer = mail.map { Mailer($0, reports: reports, retryQueues: retryQueues) }
        followUps = FollowUps(lastMails, intake: intake)
    }

    /// A delivery that has waited longer than this in the process is requeued. The broker's consumer timeout is 30
    /// minutes, and sending a mail may take 20 minutes.
    private static let maxWait = Duration.seconds(300)
    /// A booking's first mail is not checked before sending if its event is younger than this.
    private static let freshMailSeconds = 1
    /// While booking-intake is unavailable, a mail whose event is older than this is retried instead of being sent
    /// unchecked.
    private static let maxUncheckedSeconds = 60
    /// When booking-intake has been unavailable for this long, all mails are sent unchecked.
    private static let maxOutage = Duration.seconds(900)

    /// Each mail is a separate batch, so that a slow mail does not delay other mails.
    var batchLimit: Int { mailer == nil ? 256 : 1 }
    /// The number of concurrent batches, which is also the number of mails that a replica holds. There are more workers
    /// than SMTP connections, so that the next mails are already checked when a connection becomes free.
    var workers: Int { mailer.map { ($0.settings.server.connections * 3 + 1) / 2 } ?? 2 }

    /// Connects to the mail server.
    /// - Throws: ``DependencyUnavailable``.
    func prepare() async throws { try await mailer?.monitor.connect() }

    /// Notifies the customer. Redeliveries of recent events are deduplicated.
    /// - Throws: ``DependencyUnavailable`` if the mail server is unavailable or fails.
    func handle(_ event: ReceivedEvent<Notification>) async throws -> Disposition {
        let (notification, delivery) = (event.message, event.delivery)
        if notification.booking.isInTripMail == true { return .done() }
        // Rejections and welcome mails have no currency.
        if let code = notification.booking.currency { currencyMismatch.check(code) }
        guard let mailer, notification.email != nil else {
            return logAndAcknowledge(notification.events, mail: mailer == nil ? "off" : "no address")
        }
        if let skipReason = notification.skipReason {
            return logAndAcknowledge(notification, mail: "left out: " + skipReason)
        }
        backlog.recordMail()
        let isResendInUrgentQueue = notification.kind == .resent && delivery.priority == .high
        if delivery.mayBeBundled || isResendInUrgentQueue {
            return .done([delivery.unbundled(to: notification.queue)])
        }
        if delivery.wait > Self.maxWait { return delivery.requeued }
        if delivery.priority == .low, await !backlog.waitUntilDrained() { return delivery.requeued }
        if let disposition = await mailer.postponeIfPaused(notification, of: delivery) { return disposition }
        if let disposition = try await mailTrip(of: notification, delivery, by: mailer) { return disposition }
        let key = notification.kind == .welcome ? notification.id : notification.booking.requestID
        await lastMails.serializer.begin(key, at: notification.occurredAt)
        defer { lastMails.serializer.end(key) }
        if mailedIDs.contains(notification.id) { return .done() }
        return try await checkAndSend(skippedDepartures.applied(to: notification), of: delivery, by: mailer)
    }

    /// Compares the mail with the booking's current state if necessary, and then sends, updates, skips or retries it.
    func checkAndSend(_ notification: Notification, of delivery: Delivery, by mailer: Mailer) async throws
        -> Disposition
    {
        guard needsCheck(notification, delivery) else { return try await send(notification, of: delivery, by: mailer) }

        let queriedAt = Timestamp.now
        switch await cancelWhenGracefulShutdown({ await intake.booking(notification.booking.requestID) }) {
        case .found(let booking):
            if booking.isReplaced, notification.tripKey == nil {
                // An exchange has replaced this booking since the event, so the booking belongs to a trip.
                var inTrip = notification
                inTrip.booking.replacedBy = booking.replacedBy
                if let disposition = try await mailTrip(of: inTrip, delivery, by: mailer) { return disposition }
            }
            // A redelivered mail may already have been sent, and even after the mails about later changes. So it is not
            // skipped in favour of those mails.
            let isInDoubt = delivery.mayHaveBeenSent
            guard let current = notification.checked(against: booking, at: queriedAt, isInDoubt: isInDoubt) else {
                let isLateWelcome = notification.kind == .welcome && booking.status == .cancelled
                let reason =
                    isLateWelcome ? "the booking is cancelled" : "the address was corrected, or has been erased"
                return logAndAcknowledge(notification, mail: "left out: " + reason)
            }
            if !isInDoubt { recordSkippedDeparture(of: notification, current: current) }
            if mailedIDs.contains(current.id) || (!isInDoubt && lastMails.covers(current, since: current.occurredAt)) {
                return logAndAcknowledge(notification, mail: "left out: another mail already has the current state")
            }
            return try await send(current, for: notification.id, of: delivery, by: mailer)
        case .lost:
            return logAndAcknowledge(notification, mail: "left out: the database has lost this outcome")
        case .unavailable where Task.isShuttingDownGracefully:
            return .requeue
        case .unavailable(let time) where time < Self.maxOutage && notification.isOlder(than: Self.maxUncheckedSeconds):
            return .retryForDays("booking-intake has not confirmed that this mail is still current")
        case .unavailable, .refused:
            return try await send(notification, of: delivery, by: mailer)
        }
    }

    /// Records that an event's departure is never announced, if the updated mail names a later event's departure.
    func recordSkippedDeparture(of event: Notification, current: Notification) {
        if current.booking.departsAt != event.booking.departsAt, lastMails.recordSkip(event) {
            skippedDepartures.insert(event, replacedBy: .now)
        }
    }

    /// Whether the mail may be outdated or incomplete, so that the booking must be queried before sending.
    func needsCheck(_ notification: Notification, _ delivery: Delivery) -> Bool {
        if delivery.isRepeat || delivery.mayHaveBeenSent { return true }
        if notification.isOlder(than: Self.freshMailSeconds) { return true }
        if notification.kind == .welcome { return false }
        let booking = notification.booking
        // Events that were queued or stored by release 0.3 or earlier lack the departure.
        let lacksDeparture = booking.status == .confirmed && booking.flightID != nil && booking.departsAt == nil
        return notification.kind != .outcome || booking.status == .cancelled || lacksDeparture
            || lastMails.hasMail(about: booking.requestID)
    }

    /// Sends a mail without a further check, and records it for deduplication and for the check after sending.
    /// - Parameter eventID: the id of the event, if the mail may have a different id.
    func send(
        _ notification: Notification, for eventID: String? = nil, of delivery: Delivery, by mailer: Mailer
    ) async throws -> Disposition {
        guard let notification = notification.members.isEmpty ? notification.withoutPastDeparture() : notification
        else {
            skippedDepartures.insert(notification)
            return logAndAcknowledge(notification, mail: "left out: the new departure is in the past")
        }
        let sequences = notification.parts.map(lastMails.calendarSequence)
        switch try await mailer.send(notification, of: delivery, sequences: sequences) {
        case .sent:
            if let eventID { mailedIDs.insert(eventID) }
            for (part, sequence) in zip(notification.parts, sequences) {
                mailedIDs.insert(part.id)
                lastMails.record(part, sequence: sequence)
            }
            if !notification.members.isEmpty {
                // A trip is checked at once. A later check would mistake the next command for a change during sending,
                // and cause a needless follow-up.
                await followUps.checkNow(notification.bookings, ofMail: notification.id)
            } else if notification.kind != .welcome {
                lastMails.checkLater(notification.bookings, ofMail: notification.id)
            }
            return logAndAcknowledge(
                notification, mail: notification.isUpdated ? "sent with the booking's current state" : "sent")
        case .dropped:
            return logAndAcknowledge(notification, mail: "dropped: too many wait for this address")
        case .notSent:
            return delivery.requeued
        case .inDoubt(let disposition):
            for part in notification.parts { lastMails.forget(part) }
            return disposition
        case .serverLost(let failure):
            for part in notification.parts { lastMails.forget(part) }
            throw failure
        case .failed(let disposition), .postponed(let disposition):
            return disposition
        }
    }

    /// Logs a line for each booking that the mail is about.
    /// - Parameter mail: the result, such as `sent`.
    func logAndAcknowledge(_ notification: Notification, mail: String) -> Disposition {
        logAndAcknowledge(notification.parts, mail: mail)
    }

    func logAndAcknowledge(_ parts: [Notification], mail: String) -> Disposition {
        for part in parts {
            logger.info(part.message, metadata: part.metadata.merging(["mail": "\(mail)"]) { $1 })
        }
        return .done()
    }
}

extension Notification {
    fileprivate func isOlder(than seconds: Int) -> Bool { occurredAt < Timestamp.now.advanced(bySeconds: -seconds) }
}
