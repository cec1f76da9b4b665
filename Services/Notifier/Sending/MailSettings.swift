import CarameloAMQP
import CarameloConnections
import CarameloContract
import CarameloRuntime
import CarameloSMTP
import Glibc

/// The settings for sending mails, and the client for the mail server.
struct MailSettings: Sendable {
    let server: SMTPClient
    let sender: Mailbox
    let style: MailStyle
    /// The maximum mails per address and hour, for each replica.
    let hourlyLimit: Int
    let mailsTestBookings: Bool

    /// - Returns: nil if `SMTP_URL` is not set.
    /// - Throws: ``ConfigurationError`` for the first invalid setting, even if mailing is off.
    init?(_ settings: Settings) throws(ConfigurationError) {
        style = try MailStyle(settings)
        hourlyLimit = try settings.integer("MAIL_HOURLY_LIMIT", default: 500, in: 1...1_000_000)
        mailsTestBookings = try settings.flag("MAIL_TEST_BOOKINGS", default: false)
        let connections = try settings.integer("MAIL_CONNECTIONS", default: 8, in: 1...64)
        let sender = try Self.sender(settings)
        let clientName = try Self.clientName(settings, sender)
        let url = settings.text("SMTP_URL", default: "")
        if url.isEmpty { return nil }
        let tokenFile = settings.text("SMTP_TOKEN_FILE", default: "")
        do throws(SMTPServer.Invalid) {
            let address = try SMTPServer(
                url: url, authorities: settings.files.authorities, clientName: clientName,
                tokenFile: tokenFile.isEmpty ? nil : tokenFile)
            server = SMTPClient(server: address, connections: connections)
        } catch {
            throw ConfigurationError("SMTP_URL", "\(error)")
        }
        guard let sender else {
            throw ConfigurationError("MAIL_FROM", "the sender's address is required when SMTP_URL is set")
        }
        self.sender = sender
    }

    /// The name for EHLO. Many servers refuse a host name without a domain, which is common in containers. In that case
    /// the sender's domain is used.
    /// - Returns: nil to use this host's name.
    private static func clientName(_ settings: Settings, _ sender: Mailbox?) throws(ConfigurationError) -> String? {
        let name = settings.text("MAIL_HELO", default: "")
        if name.isEmpty { return hostHasDomain ? nil : sender?.address.domain }
        guard SMTPServer.isClientName(name) else {
            throw ConfigurationError(
                "MAIL_HELO", "'\(name)' is neither a host like mail.example.com nor an address like [192.0.2.1]")
        }
        return name
    }

    private static var hostHasDomain: Bool {
        var name = [CChar](repeating: 0, count: 256)
        return gethostname(&name, name.count - 1) == 0 && name.contains(CChar(UInt8(ascii: ".")))
    }

    private static func sender(_ settings: Settings) throws(ConfigurationError) -> Mailbox? {
        let text = settings.text("MAIL_FROM", default: "")
        if text.isEmpty { return nil }
        guard let sender = Mailbox(text), !sender.address.needsSMTPUTF8 else {
            throw ConfigurationError(
                "MAIL_FROM", "'\(text)' is neither an address like bookings@example.com nor Name <bookings@example.com>"
            )
        }
        return sender
    }

    /// Builds the mail for a notification. Mail clients sort by date, so the mail's date is the time at which its
    /// contents were current.
    /// - Parameter sequences: the version of each part's calendar entry.
    func mail(_ notification: Notification, to address: MailAddress, sequences: [Int]) -> Mail {
        let style = style.inLanguage(notification.booking.language)
        let isTrip = !notification.members.isEmpty
        let text = isTrip ? MailText(trip: notification, style) : MailText(notification, style)
        var mail = Mail(
            from: sender, to: Mailbox(name: notification.addressee.name ?? "", address: address), subject: text.subject,
            text: text.text, html: text.html, language: text.language, id: notification.id,
            date: Int(notification.validAt.unixSeconds))
        mail.replyTo = style.replyTo
        let entries = zip(notification.parts, sequences).compactMap { part, sequence -> CalendarEntry? in
            // An exchange has kept the passenger on this flight, so no cancellation is attached for it.
            if notification.successor(of: part.booking)?.flightID == part.booking.flightID { return nil }
            var entry = part.calendarEntry(style, sequence: sequence, organizer: sender.address)
            if isTrip { entry?.name = "\(part.booking.flightID ?? "")-\(part.booking.bookingNumber)" }
            return entry
        }
        // Some mail clients offer only the first entry, so cancelled entries come last.
        mail.calendarEntries = entries.filter { !$0.isCancelled } + entries.filter(\.isCancelled)
        return mail
    }
}
