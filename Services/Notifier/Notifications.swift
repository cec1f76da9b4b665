import CarameloContract
import CarameloLocking
import CarameloRuntime
import CarameloSMTP
import Logging
import ServiceLifecycle

/// The handler of notifier's queues. It waits for a mail's turn, asks ``MailRules`` what to do, sends the mail, and
/// checks the mail afterwards. With ``MailWithoutServer/log`` it only logs.
///
/// A message is acknowledged only if its work is finished, or if the remaining work is in a queue.
final class Notifications: Sendable {
    private enum Progress {
        /// No further mail is needed for the event, apart from the follow-up in these messages.
        case finished([OutgoingMessage])
        /// The event returns later, or becomes a dead letter.
        case unfinished(Disposition)
    }

    /// Nil if `SMTP_URL` is not set.
    let mailer: Mailer?
    let reports: MailReporter
    let backlog = MailBacklog()
    private let intake: any Intake
    private let memory = Locked(MailMemory())
    private let serializer = MailSerializer()
    private let logger: Logger
    private let currencyMismatch: CurrencyMismatch

    init(
        mail: MailSettings?, intake: any Intake, retrySchedule: RetrySchedule,
        currency: Currency, logger: Logger
    ) {
        let reports = MailReporter(intake)
        self.reports = reports
        self.intake = intake
        self.logger = logger
        currencyMismatch = CurrencyMismatch(own: currency, logger: logger)
        mailer = mail.map { Mailer($0, reports: reports, retryQueues: RetryQueues(retrySchedule)) }
    }

    /// A delivery that has waited longer than this in the process is requeued. The broker's consumer timeout is 30
    /// minutes, and sending a mail may take 20 minutes.
    private static let maxWait = Duration.seconds(300)
    /// The pause of a mail that waits for booking-intake. Such a mail uses no attempt, so its pauses do not grow.
    private static let outagePause = Duration.seconds(5)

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
    func handle(_ received: ReceivedEvent<Notification>) async throws -> Disposition {
        let delivery = received.delivery
        var event = received.message
        if event.kind == .resent { event.occurredAt = intake.now }
        if event.booking.isInTripMail == true { return .done() }
        // Rejections and welcome mails have no currency.
        if let code = event.booking.currency { currencyMismatch.check(code) }
        guard let mailer, omission(of: event) == nil else {
            log(event.events, mail: omission(of: event) ?? "off")
            return .done()
        }
        if let shown = event.unchecked { return await repeatCheck(of: shown, sentAt: event.occurredAt) }
        switch try await process(event, delivery, mailer) {
        case .finished(let followUps): return .done(followUps)
        case .unfinished(let next): return isInDoubt(event, delivery) ? delivery.markingDoubt(in: next) : next
        }
    }

    /// Why the event needs no mail, whatever the booking's state is.
    private func omission(of event: Notification) -> String? {
        guard let settings = mailer?.settings else { return nil }
        if event.email == nil { return "no address" }
        if event.isTest, !settings.mailsTestBookings { return "left out: a test booking" }
        return event.skipReason.map { "left out: " + $0 }
    }

    private func isInDoubt(_ event: Notification, _ delivery: Delivery) -> Bool {
        delivery.mayHaveBeenSent || memory.withLock { $0.mayHaveSent(event.id) }
    }

    /// Nil if it is the mail's turn.
    private func postponement(of event: Notification, _ delivery: Delivery, _ mailer: Mailer) async -> Disposition? {
        backlog.recordMail()
        let isResendInUrgentQueue = event.kind == .resent && delivery.priority == .high
        if delivery.mayBeBundled || isResendInUrgentQueue { return .done([delivery.unbundled(to: event.queue)]) }
        if delivery.wait > Self.maxWait { return .requeue }
        if delivery.priority == .low, await !backlog.waitUntilDrained() { return .requeue }
        return await mailer.postponeIfPaused(event, of: delivery)
    }

    private func process(_ event: Notification, _ delivery: Delivery, _ mailer: Mailer) async throws -> Progress {
        if let later = await postponement(of: event, delivery, mailer) { return .unfinished(later) }
        let keys = [event.tripKey, event.kind == .welcome ? event.id : event.booking.requestID].compactMap(\.self)
        for key in keys { await serializer.begin(key, at: event.occurredAt) }
        defer { keys.forEach(serializer.end) }

        var rules = MailRules(
            now: intake.now, isRepeat: delivery.isRepeat || delivery.wasPostponed,
            isInDoubt: isInDoubt(event, delivery),
            repeatsFailure: delivery.isReplay || delivery.isRedelivered)
        let doubtful = rules.isInDoubt ? event.events : []
        var decision = memory.withLock { rules.decide(event, &$0) }
        var further = event.further
        func finish(sent mail: Notification?) async -> Progress {
            let rest = FollowUp.checking(further, sentAt: event.occurredAt)
            return .finished(await followUps(after: mail, doubtful: doubtful) + [rest?.message].compactMap(\.self))
        }
        while !Task.isShuttingDownGracefully {
            let start = ContinuousClock.now
            switch decision {
            case .readBooking(let event):
                let lookup = await lookUp([event.booking])[0]
                rules.now = intake.databaseTime(at: start)
                decision = memory.withLock { rules.decide(event, booking: lookup, &$0) }
            case .readTrip(let event):
                let trip = await cancelWhenGracefulShutdown { await TripView.read(for: event, from: self.intake) }
                rules.now = intake.databaseTime(at: start)
                decision = memory.withLock { rules.decide(event, trip: trip, &$0) }
            case .wait:
                return .unfinished(mailer.retryQueues.postpone(delivery, pause: Self.outagePause, isThrottled: false))
            case .retry(let reason): return .unfinished(.retryForDays(reason))
            case .split(let mail): return .unfinished(.done(delivery.split(mail)))
            case .covered(let mail):
                if !mail.members.isEmpty, event.kind != .followUp { reports.add(mail, reason: nil) }
                further.removeAll(where: mail.isAbout)
                decision = .skip("another mail already has the current state")
            case .skip(let reason):
                log(event.events, mail: "left out: " + reason)
                return await finish(sent: nil)
            case .send(let mail):
                if let later = try await send(mail, for: event, delivery, mailer) { return .unfinished(later) }
                further.removeAll(where: mail.isAbout)
                return await finish(sent: mail)
            }
        }
        return .unfinished(.requeue)
    }

    /// - Returns: nil if the server has accepted the mail.
    private func send(_ mail: Notification, for event: Notification, _ delivery: Delivery, _ mailer: Mailer)
        async throws -> Disposition?
    {
        let sequences = memory.withLock { mail.parts.map($0.calendarSequence) }
        switch try await mailer.send(mail, of: delivery, sequences: sequences) {
        case .sent:
            memory.withLock { $0.recordSent(mail, for: event.id, sequences: sequences) }
            log(mail.parts, mail: mail.isUpdated ? "sent with the booking's current state" : "sent")
            return nil
        case .notSent(let disposition): return disposition
        case .inDoubt(let next):
            memory.withLock { $0.recordDoubt(about: mail, for: event.id) }
            return try next.get()
        }
    }

    /// Checks everything that the passenger may have been told about this message.
    /// - Parameter doubtful: the events whose mail an earlier attempt may have sent.
    private func followUps(after mail: Notification?, doubtful: [Notification]) async -> [OutgoingMessage] {
        let sentAt = intake.now
        let told = doubtful.filter { mail?.isAbout($0.booking) != true } + [mail].compactMap(\.self)
        // Rejections and cancellations are final, so they need no check.
        let shown = told.filter { $0.kind != .welcome }.flatMap(\.bookings).filter { $0.status == .confirmed }
        // The report comes last, because no replica repeats the work for a trip's mail that is reported as sent.
        let report: @Sendable () -> Void = { if let mail { self.reports.add(mail, reason: nil) } }
        if let followUp = FollowUp.after(showing: shown, at: sentAt, current: await lookUp(shown)) {
            return [followUp.message.then(report)]
        }
        report()
        return []
    }

    private func repeatCheck(of shown: [BookingOutcome], sentAt: Timestamp) async -> Disposition {
        guard let rest = FollowUp.after(showing: shown, at: sentAt, current: await lookUp(shown)) else {
            return .done()
        }
        return rest.unchecked == nil
            ? .done([rest.message]) : .retryForDays("booking-intake has not checked a sent mail")
    }

    private func lookUp(_ bookings: [BookingOutcome]) async -> [Lookup] {
        if bookings.isEmpty { return [] }
        return await cancelWhenGracefulShutdown {
            await self.intake.lookUp(bookings.map { BookingLookup($0.requestID) })
        }
    }

    /// - Parameter mail: the result, such as `sent`.
    private func log(_ parts: [Notification], mail: String) {
        for part in parts { logger.info(part.message, metadata: part.metadata.merging(["mail": "\(mail)"]) { $1 }) }
    }
}
