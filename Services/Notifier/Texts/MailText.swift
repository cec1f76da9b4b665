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

    /// A flight of a trip, with its passengers.
    struct Section: Equatable {
        let title: String
        let rows: [Row]
    }

    let language: String
    var subject: String
    let greeting: String
    /// What must not be overlooked. It comes first.
    var warning: String?
    var paragraphs: [String]
    var sections: [Section] = []
    /// The heading of ``rows``, if sections precede them.
    var rowsTitle: String?
    var rows: [Row]
    /// What to quote, and whom to ask.
    var help: [String]
    /// The text before ``commentPage``.
    private let invitation: String
    /// Where to write a comment on the journey.
    let commentPage: String?
    let closing: String
    let calendarTitle: String

    /// Anybody can book for any address. So a mail repeats only the request's name, sanitised by
    /// ``Swift/String/asMailedName``, and its id if that is harmless. Destinations and flights must be registered.
    init(_ original: Notification, _ style: MailStyle) {
        var notification = original
        if notification.booking.reason == .unknownDestination { notification.booking.destination = nil }
        if !notification.booking.hasKnownFlight { notification.booking.flightID = nil }
        let booking = notification.booking
        let wording = style.wording
        language = wording.language
        greeting = wording.greeting(notification.isForChild ? "" : notification.name ?? "")
        subject = Self.subject(notification, style).onOneLine
        warning = Self.warning(notification, style)
        paragraphs = notification.news.map { wording.sentence($0, booking).onOneLine }
        rows = Self.rows(of: notification, style)
        help = [wording.quote(booking.bookingNumber), style.contact.map(wording.contact)].compactMap(\.self)
        invitation = wording.invitation
        let comments = notification.isConfirmation ? style.comments : nil
        commentPage = comments?.replacing("{request_id}", with: booking.requestID.percentEncoded)
        closing = wording.closing(takesReplies: style.replyTo != nil)
        let mark = booking.status == .cancelled ? wording.cancelledMark + " " : ""
        calendarTitle = mark + wording.calendarTitle(booking) + (notification.name.map { " (\($0))" } ?? "")
    }

    static func warning(_ notification: Notification, _ style: MailStyle) -> String? {
        guard let seconds = notification.secondsEarlier, let departure = notification.booking.departsAt else {
            return nil
        }
        return style.wording.warning(earlierBy: style.wording.length(seconds), style.departure(departure))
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
        return rows.filter { details.contains($0.detail) }.map(\.line) + help
    }

    /// As plain text; lines end with `\n`.
    var text: String {
        var blocks = [greeting]
        if let warning { blocks.append(warning) }
        blocks += paragraphs
        blocks += sections.map { Self.list($0.rows, title: $0.title) }
        blocks += [Self.list(rows, title: rowsTitle), help.joined(separator: "\n")]
        if let commentPage { blocks.append("\(invitation) \(commentPage)") }
        return (blocks + [closing]).joined(separator: "\n\n") + "\n"
    }

    /// As an HTML document; lines end with `\n`.
    var html: String {
        let box = "border:2px solid #b00020;background:#fff3f3;color:#222;padding:.8em"
        let alert = warning.map { "<p style=\"\(box)\"><strong>\($0.asHTML)</strong></p>\n" } ?? ""
        let comment = commentPage.map { "<p><a href=\"\($0.asHTML)\">\(invitation.asHTML)</a></p>\n" } ?? ""
        let tables = sections.map { Self.table($0.rows, title: $0.title) } + [Self.table(rows, title: rowsTitle)]
        return """
            <!DOCTYPE html>
            <html lang="\(language)">
            <head><meta charset="utf-8"><meta name="viewport" content="width=device-width">\
            <title>\(subject.asHTML)</title></head>
            <body style="font-family:sans-serif;color:#222;max-width:36em;margin:1em auto;padding:0 1em">
            <p>\(greeting.asHTML)</p>
            \(alert)\(paragraphs.map { "<p>\($0.asHTML)</p>" }.joined(separator: "\n"))
            \(tables.joined(separator: "\n"))
            <p>\(help.map(\.asHTML).joined(separator: "<br>"))</p>
            \(comment)<p style="color:#555;font-size:small">\(closing.asHTML)</p>
            </body>
            </html>

            """
    }

    private static func list(_ rows: [Row], title: String?) -> String {
        (title.map { $0 + "\n" } ?? "") + rows.map(\.line).joined(separator: "\n")
    }

    private static func table(_ rows: [Row], title: String?) -> String {
        let heading = title.map { "<h2 style=\"font-size:1.1em;margin:1.2em 0 .3em\">\($0.asHTML)</h2>\n" } ?? ""
        return "\(heading)<table style=\"border-collapse:collapse\">\n\(rows.map(Self.html).joined())</table>"
    }

    private static func html(_ row: Row) -> String {
        let value =
            switch row.detail {
            case .number, .flight, .departure: "<strong>\(row.value.asHTML)</strong>"
            case .formerPassenger, .formerFlight, .formerDeparture: "<s>\(row.value.asHTML)</s>"
            default: row.value.asHTML
            }
        return """
            <tr><th style="text-align:left;vertical-align:top;font-weight:normal;color:#555;padding:.2em 1em .2em 0">\
            \(row.label.asHTML)</th><td style="padding:.2em 0">\(value)</td></tr>

            """
    }
}
