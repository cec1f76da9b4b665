import CarameloContract
import CarameloSMTP

/// The words of a mail in one language, from which its plain text and its HTML are made.
struct MailText: Equatable {
    /// A line of the list under the text.
    struct Row: Equatable {
        let detail: Detail
        let label: String
        let value: String

        var line: String { "\(label): \(value)" }
    }

    /// A list under the text: a booking, a flight with its passengers, or sums.
    struct Section: Equatable {
        var title: String?
        let rows: [Row]
        /// Whether its flight is no longer booked, so that its departure must not stand out.
        var isVoid = false
        /// Whether other passengers still take its former flight, which must then not be struck out.
        var isFormerFlightTaken = false
    }

    let language: String
    var subject: String
    var greeting: String
    /// What must not be overlooked. It comes first.
    var warning: String?
    var paragraphs: [String]
    var sections: [Section]
    /// What to quote, and whom to ask.
    var help: [String]
    /// The text before ``commentPage``.
    let invitation: String
    /// Where to write a comment on the journey.
    let commentPage: String?
    /// The airline's name, if the settings have one.
    let signature: String?
    /// The lines of the operator's footer.
    let footer: [String]
    let closing: String
    let calendarTitle: String

    /// Anybody can book for any address. So a mail repeats only the request's name, sanitised by
    /// ``Swift/String/sanitizedName``, and its id if that is harmless. Destinations and flights must be registered.
    init(_ original: Notification, _ style: MailStyle) {
        let notification = original.withoutUnknownNames
        let booking = notification.booking
        let wording = style.wording
        language = wording.language
        greeting = Self.greeting(notification, style)
        subject = Self.subject(notification, style).onOneLine
        warning = Self.warning(notification, style)
        paragraphs = notification.notices.map { wording.sentence($0, booking).onOneLine }
        sections = [Section(rows: Self.rows(of: notification, style))]
        help = [wording.quote(booking.bookingNumber), style.contact.map(wording.contact)].compactMap(\.self)
        invitation = wording.invitation
        let comments = notification.isConfirmation ? style.comments : nil
        commentPage = comments?.replacing("{request_id}", with: booking.requestID.percentEncoded)
        signature = style.airline
        footer = style.footer
        closing = wording.closing(takesReplies: style.replyTo != nil)
        let mark =
            switch booking.standing {
            case .confirmed, .rejected: ""
            case .cancelled: wording.cancelledMark + " "
            case .replaced: wording.heading(.replaced).uppercased() + ": "
            }
        calendarTitle = mark + wording.calendarTitle(booking) + (notification.name.map { " (\($0))" } ?? "")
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

    static func rows(of notification: Notification, _ style: MailStyle) -> [Row] {
        Detail.values(of: notification, style).map {
            Row(detail: $0.detail, label: style.wording.label($0.detail), value: $0.value.onOneLine)
        }
    }

    private static func subject(_ notification: Notification, _ style: MailStyle) -> String {
        let wording = style.wording
        guard let headline = notification.headline else { return wording.welcomeSubject(airline: style.airline) }
        let subject = wording.subject(headline, notification.booking)
        // Lists of mails show only the beginning.
        return notification.secondsEarlier == nil ? subject : "\(wording.earlierMark) \(subject)"
    }

    /// The description of the calendar entry. Calendars are often shared, so it has no price.
    var calendarDetails: [String] {
        let details: [Detail] = [.number, .passenger, .origin, .destination, .flight, .departure, .arrival]
        return sections.flatMap(\.rows).filter { details.contains($0.detail) }.map(\.line) + help
    }
}

extension Notification {
    /// The notification without a destination or flight that is not registered.
    var withoutUnknownNames: Notification {
        var notification = self
        if booking.reason == .unknownDestination { notification.booking.destination = nil }
        if !booking.hasKnownFlight { notification.booking.flightID = nil }
        return notification
    }
}
