extension MailServer {
    /// The connections and mails that the server has received.
    package struct Report: Decodable, Sendable {
        /// The number of connections so far.
        package let connections: Int
        /// The accepted mails, in order.
        package let mails: [ReceivedMail]
        /// The number of received mails that still wait for their reply.
        package let inProgress: Int
        /// The number of throttled attempts.
        package let throttled: Int
    }
}

/// A mail as Python's parser reads it.
package struct ReceivedMail: Decodable, Sendable {
    /// One part of a `multipart/alternative` body.
    package struct Part: Decodable, Sendable {
        /// The content type, such as `text/plain`.
        package let type: String
        package let charset: String
        package let language: String
        /// The decoded text. Lines end with `\n`.
        package let text: String
    }

    /// The envelope's sender address.
    package let mailFrom: String
    /// The envelope's recipient address.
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
    /// The decoded subject.
    package let subject: String
    /// The `Message-ID`, with its angle brackets.
    package let messageID: String
    /// The `Date` header, in ISO 8601 with an offset.
    package let date: String
    package let autoSubmitted: String
    /// The names of all headers, in their order.
    package let headers: [String]
    /// The content type of the whole mail.
    package let type: String
    package let parts: [Part]
    /// The first attached iCalendar object, decoded.
    package let calendar: String?
    /// The method of ``calendar``, from its content type.
    package let calendarMethod: String?
    /// All attached iCalendar objects, by file name.
    package let calendarFiles: [String: String]
    package let replyTo: String?
    /// The defects that the parser has found.
    package let defects: [String]
    /// The length of the longest line, in bytes.
    package let longestLine: Int
    /// How many line ends are not CRLF.
    package let bareLineEnds: Int
    /// Whether the mail was received over TLS.
    package let isEncrypted: Bool
    /// The authenticated user; empty if the client did not log in.
    package let login: String
    /// The name that the client sent in its greeting.
    package let clientName: String
}
