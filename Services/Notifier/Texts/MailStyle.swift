import CarameloContract
import CarameloRuntime
import CarameloSMTP
import CarameloTime

/// The settings that determine the language and contents of mails.
struct MailStyle: Sendable {
    private(set) var wording: any Wording
    /// The airline's name, which is the display name of `MAIL_FROM`; nil if that is a bare address.
    let airline: String?
    /// The URL of the feedback page, with the placeholder `{request_id}`; nil if there is none.
    let comments: String?
    /// The contact for passengers' questions, from `MAIL_CONTACT`; nil if that is not set.
    let contact: String?
    /// The lines of the footer, by language.
    private let footers: [String: [String]]
    private let clock: LocalClock
    /// The city in the name of the configured time zone; nil for a zone without a city, such as UTC.
    private let city: String?

    private static let wordings: [any Wording] = [Spanish(), English()]

    /// The correct spellings of cities whose names lack their accents in the time zone database.
    private static let cities = [
        "Bogota": "Bogotá", "Panama": "Panamá", "Asuncion": "Asunción", "Cancun": "Cancún", "Sao_Paulo": "São Paulo",
    ]

    /// - Throws: ``ConfigurationError`` for the first invalid setting.
    init(_ settings: Settings) throws(ConfigurationError) {
        wording = try Self.wording(settings)
        airline = Mailbox(settings.text("MAIL_FROM", default: "")).flatMap { $0.name.isEmpty ? nil : $0.name }
        clock = try settings.localClock(overriddenBy: "NOTIFY_TIME_ZONE")
        city = Self.city(of: clock.name)
        comments = try Self.comments(settings)
        contact = try Self.contact(settings)
        let common = try Self.footer(settings, "MAIL_FOOTER")
        var footers: [String: [String]] = [:]
        for language in Self.wordings.map(\.language) {
            footers[language] = try Self.footer(settings, "MAIL_FOOTER_" + language.uppercased()) ?? common
        }
        self.footers = footers
    }

    /// The style for a booking's `language`. Without a known language, `NOTIFY_LOCALE` applies.
    func inLanguage(_ language: String?) -> MailStyle {
        var style = self
        style.wording = Self.wordings.first { $0.language == language } ?? wording
        return style
    }

    /// The lines of the operator's footer; empty if there is no footer.
    var footer: [String] { footers[wording.language] ?? [] }

    /// The `Reply-To` address: the contact, if that is an e-mail address.
    var replyTo: Mailbox? { contact.flatMap { Mailbox($0) }.flatMap { $0.address.needsSMTPUTF8 ? nil : $0 } }

    func time(_ time: Timestamp) -> String { wording.time(clock.wallTime(time)) }

    /// Formats a current or former departure of the booking in the local time of the origin.
    func departure(_ time: Timestamp, of booking: BookingOutcome) -> String {
        flightTime(time, at: booking.origin, in: booking.originTimeZone)
    }

    /// Formats the booking's arrival in the local time of the destination.
    func arrival(_ time: Timestamp, of booking: BookingOutcome) -> String {
        flightTime(time, at: booking.destination, in: booking.destinationTimeZone)
    }

    /// Formats a time with its weekday and its location. If the location's time zone is unknown, the text uses the
    /// configured zone and names that zone's city, so that it is still correct.
    private func flightTime(_ time: Timestamp, at location: String?, in zone: String?) -> String {
        guard let location, let local = zone.flatMap(LocalClock.named) else {
            return wording.departure(clock.wallTime(time), location: city)
        }
        return wording.departure(local.wallTime(time), location: location.onOneLine)
    }

    private static func city(of zone: String) -> String? {
        let parts = zone.split(separator: "/")
        guard parts.count > 1, parts[0] != "Etc", let name = parts.last.map(String.init) else { return nil }
        return cities[name] ?? name.replacing("_", with: " ")
    }

    private static func wording(_ settings: Settings) throws(ConfigurationError) -> any Wording {
        let locale = settings.text("NOTIFY_LOCALE", default: "es")
        guard let wording = wordings.first(where: { $0.language == locale }) else {
            throw ConfigurationError("NOTIFY_LOCALE", "'\(locale)' is neither es nor en")
        }
        return wording
    }

    private static func comments(_ settings: Settings) throws(ConfigurationError) -> String? {
        let address = settings.text("MAIL_COMMENT_URL", default: "")
        if address.isEmpty { return nil }
        let isAddress = ["https://", "http://"].contains { address.hasPrefix($0) && address.count > $0.count }
        guard isAddress, address.utf8.allSatisfy({ (0x21...0x7E).contains($0) }) else {
            throw ConfigurationError(
                "MAIL_COMMENT_URL", "'\(address)' is not a URL like https://example.com/comment?booking={request_id}")
        }
        return address
    }

    /// Reads the lines of a footer. The two characters `\n` also end a line, because some settings files do not allow
    /// line breaks.
    private static func footer(_ settings: Settings, _ variable: String) throws(ConfigurationError) -> [String]? {
        let text = settings.text(variable, default: "")
        guard text.unicodeScalars.count <= 2_000 else {
            throw ConfigurationError(variable, "it has more than 2,000 characters")
        }
        let lines = text.replacing("\\n", with: "\n").split(
            omittingEmptySubsequences: false, whereSeparator: \.isNewline
        )
        .map { String($0).onOneLine }
        guard let first = lines.firstIndex(where: { !$0.isEmpty }), let last = lines.lastIndex(where: { !$0.isEmpty })
        else { return nil }
        return Array(lines[first...last])
    }

    private static func contact(_ settings: Settings) throws(ConfigurationError) -> String? {
        let contact = settings.text("MAIL_CONTACT", default: "").onOneLine
        guard contact.unicodeScalars.count <= 300 else {
            throw ConfigurationError("MAIL_CONTACT", "it has more than 300 characters")
        }
        return contact.isEmpty ? nil : contact
    }
}
