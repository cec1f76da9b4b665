import CarameloContract
import CarameloRuntime
import Logging

/// The contents of a mail to a customer, independent of language and format.
struct Notification: Sendable {
    /// The cause of the notification.
    enum Kind: Equatable {
        case outcome
        case change(BookingChanged.Reason)
        /// A `booking.resend` command.
        case resent
        /// The correction of an outdated mail; see ``FollowUp``.
        case followUp
        case welcome
    }

    /// The basis of the mail's `Message-ID`. It is stable across redeliveries.
    var id: String
    var kind: Kind
    var occurredAt: Timestamp
    /// The state of the booking that the mail shows. A welcome mail has only the ids, name, address and language.
    var booking: BookingOutcome
    /// The former values of the fields that have changed.
    var before = BookingChanged.Before()
    /// When the contents were checked against the booking's current state; nil if they have not been checked.
    var checkedAt: Timestamp?
    /// Whether the event was outdated, so that the mail shows the booking's current state instead.
    var isUpdated = false
    /// In a mail about a trip, a notification for each booking that the mail is about; otherwise empty.
    var members: [Notification] = []
    /// In a mail about a trip, the bookings that the mail is not about.
    var others = OtherBookings()
    /// The events that share this event's mail, if booking-intake has sent them together.
    var tripMail: TripMail?
    /// Why the event needs no mail; nil if it needs a mail.
    var skipReason: String?
    /// Set if the message only asks to check a sent mail; see ``FollowUp/unchecked``.
    var unchecked: [BookingOutcome]?
    /// See ``FollowUp/further``.
    var further: [BookingOutcome] = []

    private static let adultAge = 18

    /// Nil if the request had an invalid address.
    var email: String? { booking.email }
    /// Whether the verifier or the benchmark has made up the address for a test of an installation.
    var isTest: Bool {
        guard let address = email?.lowercased() else { return false }
        return address.hasSuffix("@example.com") && address.contains("." + Contract.testPrefix)
    }
    /// The passenger's name, sanitised for mails; nil if the request had an invalid one.
    var name: String? { booking.passengerName?.sanitizedName }
    /// Whether the passenger is a minor, in which case somebody else reads the mail.
    var isForChild: Bool { booking.passengerAge.map { $0 < Self.adultAge } ?? false }
    /// The latest time at which the contents are known to have been current.
    var validAt: Timestamp { checkedAt ?? occurredAt }

    /// Whether the mail is a confirmation. A corrected address also gets a confirmation, because it has received none.
    var isConfirmation: Bool {
        booking.status == .confirmed && (kind == .outcome || kind == .resent || before.email != nil)
    }

    /// The number of seconds by which the new departure precedes the former departure; nil if it is not earlier.
    var secondsEarlier: Int? {
        guard let former = before.departsAt, let departure = booking.departsAt, departure < former else { return nil }
        return Int((former.milliseconds - departure.milliseconds) / 1000)
    }

    /// Whether the passenger was moved to another flight because the original flight was cancelled.
    var isRebooking: Bool {
        let wasMovedWhilePending = kind == .outcome && booking.movedFrom != nil
        return before.flightID != nil && (kind == .change(.flightCancelled) || wasMovedWhilePending)
    }
}

extension Notification {
    static func outcome(_ outcome: BookingOutcome) -> Self {
        var notification = Self(id: outcome.eventID, kind: .outcome, occurredAt: outcome.occurredAt, booking: outcome)
        if outcome.status == .confirmed, let requested = outcome.movedFrom {
            notification.before.flightID = requested.flightID
            if requested.departsAt != outcome.departsAt { notification.before.departsAt = requested.departsAt }
        }
        if outcome.status == .confirmed, let held = outcome.heldDepartsAt { notification.before.departsAt = held }
        if outcome.reason == .priceChanged || outcome.reason == .noPromotion {
            notification.skipReason = "the shop reports a changed price"
        }
        return notification
    }

    static func change(_ change: BookingChanged) -> Self {
        var booking = change.booking
        booking.departsAt = change.departsAt
        var notification = Self(
            id: change.eventID, kind: .change(change.reason), occurredAt: change.occurredAt, booking: booking,
            before: change.before)
        notification.before.language = nil
        notification.before.arrivesAt = nil
        if !change.isMailed { notification.skipReason = "only the phone number, language or arrival has changed" }
        return notification
    }

    static func resent(_ request: MailRequest, at time: Timestamp = .now) -> Self {
        Self(id: request.id, kind: .resent, occurredAt: time, booking: request.booking.withKnownDestination)
    }

    static func followUp(_ followUp: FollowUp) -> Self {
        Self(
            id: followUp.id, kind: .followUp, occurredAt: followUp.sentAt, booking: followUp.booking,
            before: followUp.before, unchecked: followUp.unchecked, further: followUp.further ?? [])
    }

    static func welcome(_ customer: CustomerRegistered) -> Self {
        var booking = BookingOutcome(
            status: .confirmed, requestID: customer.requestID, bookingNumber: customer.bookingNumber,
            occurredAt: customer.occurredAt)
        booking.email = customer.email
        booking.passengerName = customer.passengerName
        booking.language = customer.language
        return Self(id: customer.eventID, kind: .welcome, occurredAt: customer.occurredAt, booking: booking)
    }

    /// Decodes any message that notifier consumes.
    /// - Throws: ``Unreadable`` if the body is malformed, is out of range, or has an unknown reason.
    init(_ delivery: Delivery) throws(Unreadable) {
        switch delivery.routingKey {
        case RoutingKey.customerRegistered:
            self = .welcome(try CustomerRegistered(bodyOf: delivery))
        case RoutingKey.bookingChanged:
            let change = try JSON.decode(BookingChanged.self, from: delivery.body, limit: TripMail.maxBodySize)
            guard BookingChanged.Reason.known.contains(change.reason) else { throw Self.unknown(change.reason) }
            self = .change(change)
        case RoutingKey.mailRequested: self = .resent(try JSON.decode(MailRequest.self, from: delivery.body))
        case FollowUp.routingKey:
            self = .followUp(try JSON.decode(FollowUp.self, from: delivery.body, limit: TripMail.maxBodySize))
        default: self = .outcome(try JSON.decode(BookingOutcome.self, from: delivery.body, limit: TripMail.maxBodySize))
        }
        if tripKey != nil { tripMail = try TripMail.read(from: delivery.body) }
        for event in tripMail == nil ? [self] : [self] + events { try event.validate() }
    }

    private func validate() throws(Unreadable) {
        // A header line of a mail has at most 998 characters, and the fields of a mail report are limited too.
        guard 1...200 ~= id.utf8.count, 1...100 ~= booking.requestID.utf8.count, booking.isInRange else {
            throw Unreadable(.unexpectedFields, "an id is empty or too long, or a number is out of range")
        }
        if let reason = booking.reason, !booking.isReplaced, !BookingOutcome.Reason.rejections.contains(reason) {
            throw Self.unknown(reason)
        }
    }

    /// The error for a reason that a later release has introduced. A mail would have to guess its meaning.
    private static func unknown(_ reason: some Keyword) -> Unreadable {
        Unreadable(.unexpectedFields, "reason: there is no mail text for '\(reason.rawValue.prefix(64))'")
    }
}

extension Notification {
    /// The text of the log line.
    var message: Logger.Message {
        switch kind {
        case .outcome: "outcome announced"
        case .change: "change announced"
        case .resent: "booking announced again"
        case .followUp: "outdated mail followed up"
        case .welcome: "welcome"
        }
    }

    /// The fields of the log line. The address is masked, because logs are kept for a long time and have many readers.
    var metadata: Logger.Metadata {
        var metadata: Logger.Metadata = [
            "request_id": "\(booking.requestID)", "event_id": "\(id)", "email": "\(email?.asMaskedAddress ?? "-")",
        ]
        if kind == .welcome { return metadata }
        metadata["booking_number"] = "\(booking.bookingNumber)"
        if case .change(let reason) = kind {
            metadata["reason"] = "\(reason.rawValue)"
        } else {
            metadata["status"] = "\(booking.status.rawValue)"
            metadata["reason"] = "\(booking.reason ?? "-")"
        }
        return metadata
    }
}
