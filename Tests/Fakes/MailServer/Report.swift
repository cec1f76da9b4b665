extension MailServer {
    /// What has happened at the server.
    package struct Report: Decodable, Sendable {
        /// How often somebody connected.
        package let connections: Int
        /// The mails it took, in their order.
        package let mails: [ReceivedMail]
        /// How many mails it has received and not yet answered.
        package let inProgress: Int
        /// How many attempts it has throttled.
        package let throttled: Int
    }
}

/// A mail as Python's parser reads it.
package struct ReceivedMail: Decodable, Sendable {
    /// One of the alternatives.
    package struct Part: Decodable, Sendable {
        /// Such as `text/plain`.
        package let type: String
        package let charset: String
        package let language: String
        /// Decoded; lines end with `\n`.
        package let text: String
    }

    /// The sender's address of the envelope.
    package let mailFrom: String
    /// The recipient's address of the envelope.
    package let recipient: String
    /// The decoded name of `From`.
    package let fromName: String
    /// The address of `From`.
    package let from: String
    /// The decoded name of `To`.
    package let toName: String
    /// The first address of `To`.
    package let to: String
    /// The number of addresses of `To`.
    package let recipientCount: Int
    /// Decoded.
    package let subject: String
    /// With its brackets.
    package let messageID: String
    /// ISO 8601 with an offset.
    package let date: String
    package let autoSubmitted: String
    /// The names of all headers, in their order.
    package let headers: [String]
    /// The content type of all.
    package let type: String
    package let parts: [Part]
    /// The first attached iCalendar object, decoded.
    package let calendar: String?
    /// Its method, as its content type says.
    package let calendarMethod: String?
    /// All attached iCalendar objects, by file name.
    package let calendarFiles: [String: String]
    package let replyTo: String?
    /// What the parser has to find fault with.
    package let defects: [String]
    /// The bytes of the longest line.
    package let longestLine: Int
    /// How many line ends are not CRLF.
    package let bareLineEnds: Int
    /// Whether it came by TLS.
    package let isEncrypted: Bool
    /// Who had logged in; empty for nobody.
    package let login: String
    /// How the client introduced itself.
    package let clientName: String
}
