import CarameloEncodings

/// A mail to one recipient, as plain text and as HTML (RFC 5322, RFC 2045).
package struct Mail: Sendable {
    package let from: Mailbox
    package let to: Mailbox
    /// Line breaks in the subject are sent as spaces.
    package let subject: String
    /// The plain-text version. Its lines end with `\n`.
    package let text: String
    /// The HTML version, as a complete document.
    package let html: String
    /// The language of both versions, such as `es`.
    package let language: String
    /// The source of the `Message-ID`. It must be unique to this mail, and stay the same when the mail is sent again.
    package let id: String
    /// Seconds since 1970-01-01T00:00:00Z.
    package let date: Int
    /// Where replies go, if not to the sender.
    package var replyTo: Mailbox?
    /// Events for the recipient's calendar. Each entry is a separate attachment, because mail clients read only the
    /// first event of a file.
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

    /// The MIME boundary. It cannot occur in quoted-printable text, where `=` precedes two hexadecimal digits or ends
    /// the line.
    private static let boundary = "=_caramelo"
    /// The boundary between the body and the attachments. Neither boundary may be a prefix of the other.
    private static let outerBoundary = "=_mixed"

    /// The encoded mail. The same mail always produces the same bytes.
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

    /// The `Message-ID` header's value, `<id@domain>`, with the sender's domain.
    ///
    /// Letters, digits, `_`, `-` and single inner dots are kept. Everything else is percent-encoded, including dots
    /// that RFC 5322 does not allow, so that different ids stay different.
    var messageID: String {
        var (remaining, allowsDot) = (id.utf8.count, false)
        let localPart = Percent.encode(id) { byte in
            remaining -= 1
            let isDot = byte == UInt8(ascii: ".")
            let isKept = isDot ? allowsDot && remaining > 0 : Percent.isAlphanumeric(byte) || "_-".utf8.contains(byte)
            allowsDot = isKept && !isDot
            return isKept
        }
        return "<\(localPart)@\(from.address.domain)>"
    }
}
