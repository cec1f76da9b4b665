import CarameloEncodings

/// An iCalendar event (RFC 5545) that its organizer publishes or cancels (RFC 5546, sections 3.2.1 and 3.2.5).
///
/// The event is not an invitation, so calendars do not ask for a reply.
package struct CalendarEntry: Sendable, Equatable {
    /// The event's UID, which must be the same in all versions of the event.
    package let id: String
    /// The version number. A calendar keeps the version with the highest number.
    package let sequence: Int
    /// When this version was created, in seconds since 1970-01-01T00:00:00Z.
    package let date: Int
    /// The organizer must be the same in all versions of the event.
    package let organizer: MailAddress
    /// When the event begins, in seconds since 1970-01-01T00:00:00Z. Only a cancellation may lack it.
    package var start: Int?
    /// When the event ends, in the same unit. The end is omitted unless it is after the start.
    package var end: Int?
    package var location: String?
    /// The event's title.
    package var summary = ""
    /// The lines of the event's description.
    package var details: [String] = []
    /// Whether this version removes the event from the calendar.
    package var isCancelled = false
    /// The file name of the attachment, without the extension.
    package var name = "event"

    /// The maximum length of a line in bytes, without the line ending (RFC 5545, section 3.1).
    private static let maxLineLength = 75

    package init(id: String, sequence: Int, date: Int, organizer: MailAddress) {
        self.id = id
        self.sequence = sequence
        self.date = date
        self.organizer = organizer
    }

    var method: String { isCancelled ? "CANCEL" : "PUBLISH" }

    /// The name, reduced to characters that are safe in a header and in a file system.
    var fileName: String {
        name.split { !$0.isASCII || !($0.isLetter || $0.isNumber) }.joined(separator: "-") + ".ics"
    }

    /// The iCalendar object; lines end with CRLF.
    var text: String {
        let head = ["BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//Caramelo//notifier//EN", "METHOD:\(method)"]
        return (head + lines + ["END:VCALENDAR"]).map(Self.folded).joined()
    }

    private var lines: [String] {
        let validEnd = end.flatMap { $0 > (start ?? .max) ? $0 : nil }
        let lines: [String?] = [
            "BEGIN:VEVENT",
            "UID:\(Self.escaped(id))",
            "SEQUENCE:\(sequence)",
            "DTSTAMP:\(Self.time(date))",
            start.map { "DTSTART:\(Self.time($0))" },
            validEnd.map { "DTEND:\(Self.time($0))" },
            location.map { "LOCATION:\(Self.escaped($0))" },
            "ORGANIZER:mailto:\(Self.inURI(organizer))",
            "SUMMARY:\(Self.escaped(summary))",
            "DESCRIPTION:\(details.map(Self.escaped).joined(separator: "\\n"))",
            "STATUS:\(isCancelled ? "CANCELLED" : "CONFIRMED")",
            "END:VEVENT",
        ]
        return lines.compactMap(\.self)
    }

    private static func time(_ seconds: Int) -> String { HeaderText.date(seconds, format: "%04Y%m%dT%H%M%SZ") }

    /// Escapes a value of the type TEXT, and puts it on one line (RFC 5545, section 3.3.11).
    private static func escaped(_ text: String) -> String {
        var escaped: [UInt8] = []
        for byte in text.onOneLine.utf8 {
            switch Unicode.Scalar(byte) {
            case "\\", ";", ",": escaped += [UInt8(ascii: "\\"), byte]
            default: escaped.append(byte)
            }
        }
        return String(decoding: escaped, as: UTF8.self)
    }

    /// Percent-encodes an address for a `mailto` URI (RFC 6068).
    private static func inURI(_ address: MailAddress) -> String {
        Percent.encode(address.description, keeping: "@.-_+")
    }

    /// Folds a long line between two code points, and appends the line ending.
    private static func folded(_ line: String) -> String {
        guard line.utf8.count > maxLineLength else { return line + "\r\n" }
        var folded: [UInt8] = []
        var column = 0
        for scalar in line.unicodeScalars {
            if column + scalar.utf8.count > maxLineLength {
                folded += "\r\n ".utf8
                column = 1
            }
            for byte in scalar.utf8 { folded.append(byte) }
            column += scalar.utf8.count
        }
        return String(decoding: folded, as: UTF8.self) + "\r\n"
    }
}
