import CarameloSupport
import CarameloAMQP
import CarameloContract
import CarameloMailServer
import Logging
import Testing

@testable import CarameloNotifier
@testable import CarameloRuntime

/// Shown for the suites that are skipped.
let serverIsMissing = Comment(rawValue: MailServer.hint)

/// The mail settings in an environment.
func mailSettings(_ environment: [String: String]) throws -> MailSettings? {
    try MailSettings(try Settings(environment: { environment[$0] }))
}

/// Creates notifier's handler. It sends mails to `server`, or only logs if `server` is nil.
func notifications(
    _ server: MailServer?, _ more: [String: String] = [:], intake: IntakeInMemory = IntakeInMemory(),
    logger: Logger = Logger(label: "test")
) throws -> Notifications {
    let mail = server.map {
        ["SMTP_URL": "smtp://127.0.0.1:\($0.port)", "MAIL_FROM": "Caramelo <bookings@example.com>"]
    }
    let settings = try mailSettings((mail ?? [:]).merging(more) { $1 })
    return Notifications(
        mail: settings, intake: intake, retrySchedule: RetrySchedule(fast: false), currency: .cop, logger: logger)
}

/// The text of a notification's mail.
func text(
    _ notification: Notification, _ locale: String = "es", _ more: [String: String] = [:]
) throws -> MailText {
    let environment = more.merging(["NOTIFY_LOCALE": locale]) { $1 }
    return MailText(notification, try MailStyle(try Settings(environment: { environment[$0] })))
}

/// A message as the broker delivers it.
func delivery(_ event: some Event) -> Delivery { delivery(JSON.encode(event), event.event) }

/// A delivery with this body.
func delivery(
    _ body: [UInt8], _ routingKey: String = RoutingKey.bookingConfirmed, isRedelivered: Bool = false
) -> Delivery {
    Delivery(
        AMQPDelivery(
            channel: 1, tag: 1, isRedelivered: isRedelivered, exchange: Exchange.bookingNotifications,
            routingKey: routingKey, message: AMQPMessage(body: body)),
        from: QueueName.notifierSettled, epoch: 1)
}

/// 5 in the morning in Bogotá.
let dawn = Timestamp(milliseconds: 1_795_255_200_123)

/// `booking.confirmed` as in the contract.
func confirmed(
    _ requestID: String = "request-1", number: Int = 1042, email: String? = "juan@example.com",
    name: String? = "Juan Pérez", at time: Timestamp = dawn
) -> BookingOutcome {
    var outcome = BookingOutcome(status: .confirmed, requestID: requestID, bookingNumber: number, occurredAt: time)
    outcome.passengerName = name
    outcome.passengerAge = 9
    outcome.email = email
    outcome.destination = "San Andrés"
    outcome.hasPet = true
    outcome.hasPromotion = false
    outcome.setPrice(
        Price.of(baseFare: 32_000_000, tax: 2_560_000, petTax: 5_000_000, hasPet: true, hasPromotion: false))
    outcome.loyaltyPoints = 539
    outcome.firstBooking = true
    return outcome
}

/// 14 March 2031, 9:05 in the evening in Bogotá.
let evening = Timestamp(milliseconds: 1_931_306_700_000)

extension BookingOutcome {
    /// The same booking on a flight that departs some hours after ``evening``.
    func on(_ flight: String, hours: Int = 0) -> BookingOutcome {
        var booking = self
        booking.flightID = flight
        booking.departsAt = evening.advanced(bySeconds: hours * 3600)
        return booking
    }

    /// `booking.changed` from this state to another.
    func change(to new: BookingOutcome, _ reason: BookingChanged.Reason, number: Int = 1) -> BookingChanged {
        var before = BookingChanged.Before()
        if new.passengerName != passengerName { before.passengerName = passengerName }
        if new.email != email { before.email = email }
        if new.flightID != flightID { before.flightID = flightID ?? "" }
        if new.departsAt != departsAt { before.departsAt = departsAt }
        return BookingChanged(
            new, at: occurredAt, departsAt: new.departsAt, change: number, reason: reason, before: before)
    }

    /// `booking.cancelled`, caused by the cancellation of the flight.
    var seatLost: BookingOutcome {
        var cancellation = cancelled(at: occurredAt)
        cancellation.reason = .flightCancelled
        return cancellation
    }
}

/// `booking.rejected` for a reason.
func rejected(_ reason: BookingOutcome.Reason, problems: [Problem]? = nil) -> BookingOutcome {
    var outcome = BookingOutcome(status: .rejected, requestID: "request-2", bookingNumber: 1043, occurredAt: dawn)
    outcome.reason = reason
    outcome.problems = problems
    outcome.passengerName = "Ana"
    outcome.email = "ana@example.com"
    outcome.destination = "Cali"
    return outcome
}

/// A short name for a disposition; for a dead letter, its reason.
func summary(_ disposition: Disposition) -> String {
    switch disposition {
    case .done: "done"
    case .retry: "later"
    case .retryForDays: "for days"
    case .requeue: "put back"
    case .setAside: "set aside"
    case .stored: "stored"
    case .deadLetter(let reason, _, _): reason
    }
}

/// The messages that a disposition publishes.
func published(_ disposition: Disposition) -> [OutgoingMessage] {
    if case .done(let messages, _) = disposition { messages } else { [] }
}

/// The next delivery of a message that a disposition retries for days; nil for any other disposition.
func retry(of delivery: Delivery, after disposition: Disposition) -> Delivery? {
    guard case .retryForDays(let error) = disposition else { return nil }
    return delivery.retried(error, on: RetrySchedule(fast: false), by: "notifier", forDays: true).delivered
}

extension OutgoingMessage {
    /// The message as the broker delivers it from its queue.
    var delivered: Delivery {
        Delivery(
            AMQPDelivery(
                channel: 1, tag: 1, isRedelivered: false, exchange: "", routingKey: routingKey, message: message),
            from: routingKey, epoch: 1)
    }
}

func followUps(in messages: [OutgoingMessage]) throws -> [FollowUp] {
    try messages.map { try JSON.decode(FollowUp.self, from: $0.message.body) }
}

extension Notifications {
    /// Handles a message, and runs `change` while the server is receiving the mail.
    /// - Returns: the published messages.
    func handle(_ delivery: Delivery, on server: MailServer, meanwhile change: () throws -> Void) async throws
        -> [OutgoingMessage]
    {
        try server.allow(0)
        async let disposition = disposition(on: delivery)
        try await eventually("the mail is in progress") { try server.report().inProgress == 1 }
        try change()
        try server.allow(1_000)
        return published(try await disposition)
    }

    /// Reads and handles one message.
    func handle(_ delivery: Delivery) async throws -> Disposition {
        let disposition = try await handle(ReceivedEvent(CarameloNotifier.Notification(delivery), delivery))
        for message in published(disposition) { await message.afterConfirm?() }
        return disposition
    }

    /// Handles a message, and handles it again if it is requeued, as the broker would. On a busy machine a mail may
    /// wait too long for its connection.
    func disposition(on delivery: Delivery) async throws -> Disposition {
        let disposition = try await handle(delivery)
        if case .requeue = disposition { return try await handle(delivery) }
        return disposition
    }

    /// Handles a batch, and returns its dispositions.
    func handle(_ batch: [Delivery]) async throws -> [Disposition] {
        try await Subscription(each: "notifications", handle: disposition).handle(batch)
    }
}
