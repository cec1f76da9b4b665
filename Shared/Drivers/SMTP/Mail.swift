/// A mail to one recipient, as plain text and as HTML (RFC 5322, RFC 2045).
package struct Mail: Sendable {
    package let from: Mailbox
    package let to: Mailbox
    /// On one line.
    package let subject: String
    /// Lines end with `\n`.
    package let text: String
    /// A whole HTML document.
    package let html: String
    /// The language of both, such as `es`.
    package let language: String
    /// Becomes the `Message-ID`: the same for the same mail, and different for every other.
    package let id: String
    /// Seconds since 1970-01-01T00:00:00Z.
    package let date: Int
    /// Where replies go, if not to the sender.
    package var replyTo: Mailbox?
    /// Attached for the recipient's calendar. Each entry is a file, because mail clients read only the first event.
    package var calendarEntries: [CalendarEntry] = []

    package init(
        from: Mailbox, to: Mailbox, subject: String, text: String, html: String, language: String, id: String, date: Int
    ) {
        self.from = from
        self.to = to
        self.subject = subject
        self.text = text
        self.html = html
        self.language = language
        self.id = id
        self.date = date
    }

    /// Impossible in quoted-printable text, where a = is followed by a number or ends the line.
    private static let boundary = "=_caramelo"
    /// Neither boundary may begin with the other.
    private static let outerBoundary = "=_mixed"

    /// The bytes to send, always the same for the same mail.
    package var bytes: [UInt8] {
        var bytes: [UInt8] = []
        func line(_ text: String) { bytes += Array((text + "\r\n").utf8) }
        line("Date: \(HeaderText.date(date))")
        line("From: \(HeaderText.mailbox(from, column: 6))")
        line("To: \(HeaderText.mailbox(to, column: 4))")
        if let replyTo { line("Reply-To: \(HeaderText.mailbox(replyTo, column: 10))") }
        line("Subject: \(HeaderText.unstructured(subject, column: 9))")
        line("Message-ID: \(messageID)")
        line("Auto-Submitted: auto-generated")
        line("MIME-Version: 1.0")
        if !calendarEntries.isEmpty {
            line("Content-Type: multipart/mixed; boundary=\"\(Self.outerBoundary)\"")
            line("\r\n--\(Self.outerBoundary)")
        }
        line("Content-Type: multipart/alternative; boundary=\"\(Self.boundary)\"")
        for (type, content) in [("plain", text), ("html", html)] {
            line("\r\n--\(Self.boundary)")
            line("Content-Type: text/\(type); charset=utf-8")
            line("Content-Transfer-Encoding: quoted-printable")
            line("Content-Language: \(language)")
            line("")
            bytes += QuotedPrintable.encode(content)
        }
        line("\r\n--\(Self.boundary)--")
        for entry in calendarEntries {
            line("\r\n--\(Self.outerBoundary)")
            line("Content-Type: text/calendar; charset=utf-8; method=\(entry.method)")
            line("Content-Transfer-Encoding: quoted-printable")
            line("Content-Disposition: attachment; filename=\"\(entry.fileName)\"")
            line("")
            bytes += QuotedPrintable.encode(entry.text)
        }
        if !calendarEntries.isEmpty { line("\r\n--\(Self.outerBoundary)--") }
        return bytes
    }

    /// `<id@domain of the sender>`.
    ///
    /// Letters, digits, `_`, `-` and single inner dots are kept. Everything else is percent-encoded, including dots
    /// that RFC 5322 does not allow, so that different ids stay different.
    var messageID: String {
        var localPart = ""
        var allowsDot = false
        for (index, byte) in id.utf8.enumerated() {
            let isKept =
                switch byte {
                case UInt8(ascii: "."): allowsDot && index < id.utf8.count - 1
                case UInt8(ascii: "_"), UInt8(ascii: "-"): true
                default: Self.isAlphanumeric(byte)
                }
            localPart += isKept ? String(UnicodeScalar(byte)) : "%" + QuotedPrintable.hexadecimal(byte)
            allowsDot = isKept && byte != UInt8(ascii: ".")
        }
        return "<\(localPart)@\(from.address.domain)>"
    }

    private static func isAlphanumeric(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "A")...UInt8(ascii: "Z"), UInt8(ascii: "a")...UInt8(ascii: "z"),
            UInt8(ascii: "0")...UInt8(ascii: "9"):
            true
        default: false
        }
    }
}
