import CarameloContract
import CarameloSMTP

/// The text of a mail in one language. The plain-text and HTML parts are both rendered from it.
struct MailText: Equatable {
    /// A row of a ``Section``.
    struct Row: Equatable {
        let detail: Detail
        let label: String
        let value: String

        var line: String { "\(label): \(value)" }
    }

    /// A list below the paragraphs. It shows a booking, a flight with its passengers, or totals.
    struct Section: Equatable {
        var title: String?
        let rows: [Row]
        /// Whether the section's flight is no longer booked, in which case its departure is struck out.
        var isVoid = false
        /// Whether other passengers still take the former flight, in which case that flight is not struck out.
        var isFormerFlightTaken = false
    }

    let language: String
    var subject: String
    var greeting: String
    /// A highlighted warning above the paragraphs, for example about an earlier departure.
    var warning: String?
    var paragraphs: [String]
    var sections: [Section]
    /// The lines that say which booking number to quote and whom to contact.
    var help: [String]
    /// The text before ``commentPage``.
    let invitation: String
    /// The URL of the feedback page; nil if the mail has no such link.
    let commentPage: String?
    /// The airline's name, if the settings have one.
    let signature: String?
    /// The lines of the operator's footer.
    let footer: [String]
    let closing: String

    /// Anybody can book with any address, so the mail must not carry arbitrary text. Of the request's free text, it
    /// repeats only the sanitised name (``Swift/String/sanitizedName``) and a safe request id. Destinations and flights
    /// appear only if they are registered.
    init(_ original: Notification, _ style: MailStyle) {
        let notification = original.withoutUnknownNames
        let booking = notification.booking
        let wording = style.wording
        language = wording.language
        greeting = Self.greeting(notification, style)
        subject = Self.subject(notification, style).onOneLine
        warning = Self.warning(notification, style)
        paragraphs = notification.notices.map {
            wording.paragraph($0, booking, among: [booking], at: notification.validAt)
        }
        let details = notification.kind == .welcome ? [.number, .request] : Detail.allCases
        sections = [Section(rows: Self.rows(details, of: notification, style))]
        help = Self.help(booking, style)
        invitation = wording.invitation
        let comments = notification.isConfirmation ? style.comments : nil
        commentPage = comments?.replacing("{request_id}", with: booking.requestID.percentEncoded)
        signature = style.airline
        footer = style.footer
        closing = wording.closing(takesReplies: style.replyTo != nil)
    }

    static func greeting(_ notification: Notification, _ style: MailStyle) -> String {
        style.wording.greeting(notification.isForChild ? "" : notification.name ?? "")
    }

    static func warning(_ notification: Notification, _ style: MailStyle) -> String? {
        guard let seconds = notification.secondsEarlier, let departure = notification.booking.departsAt else {
            return nil
        }
        return style.wording.warning(
            earlierBy: style.wording.length(seconds), style.departure(departure, of: notification.booking))
    }

    /// The rows for those of `details` that the notification has.
    static func rows(_ details: [Detail], of notification: Notification, _ style: MailStyle) -> [Row] {
        details.compactMap { detail in
            detail.value(in: notification, style).map {
                Row(detail: detail, label: style.wording.label(detail), value: $0.onOneLine)
            }
        }
    }

    static func help(_ booking: BookingOutcome, _ style: MailStyle) -> [String] {
        [style.wording.quote(booking.bookingNumber), style.contact.map(style.wording.contact)].compactMap(\.self)
    }

    private static func subject(_ notification: Notification, _ style: MailStyle) -> String {
        let wording = style.wording
        guard let headline = notification.headline else { return wording.welcomeSubject(airline: style.airline) }
        let subject = wording.subject(headline, notification.booking)
        // The mark comes first, because an inbox shows only the beginning of a subject.
        return notification.secondsEarlier == nil ? subject : "\(wording.earlierMark) \(subject)"
    }
}

extension Notification {
    /// The notification without its destination or flight id, if these are not registered.
    var withoutUnknownNames: Notification {
        var notification = self
        if booking.reason == .unknownDestination { notification.booking.destination = nil }
        if !booking.hasKnownFlight { notification.booking.flightID = nil }
        return notification
    }

    /// The members ``withoutUnknownNames``. A member that was rejected only because of its group does not show whether
    /// its flight is registered, but another member on that flight may.
    var membersWithKnownNames: [Notification] {
        members.map { member in
            var known = member.withoutUnknownNames
            let flight = member.booking.flightID
            if flight != nil, let other = bookings.first(where: { $0.flightID == flight && $0.hasKnownFlight }) {
                known.booking.flightID = flight
                known.booking.destination = known.booking.destination ?? other.destination
            }
            return known
        }
    }
}
