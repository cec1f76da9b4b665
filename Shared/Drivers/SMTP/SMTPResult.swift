/// The result of sending a mail.
package enum SMTPResult: Sendable, Equatable {
    /// The server has accepted the mail.
    case sent
    /// The server has refused the mail with a permanent code. Servers use the same codes when they block the sender, so
    /// the caller must decide whether the refusal is final.
    case refused(SMTPRefusal)
    /// The server has deferred the mail, and may accept it within days. For example, the mailbox is full, a daily limit
    /// is reached, or the server objects to this client or sender. The text is the server's reply.
    case deferred(String)
    /// The server asks the client to slow down; the text is its reply. `affectsAll` is `true` if the server refused
    /// before it knew the recipient, which proves that the limit applies to all mails.
    case throttled(String, affectsAll: Bool)
    /// The mail was not attempted, because mails to its recipient are throttled and must wait.
    case withheld
    /// The mail was not attempted, because it waited too long for a connection.
    case notSent
    /// The whole mail was transmitted, but the server did not reply. The text is the reason.
    case unanswered(String)
    /// The service is shutting down and has stopped waiting. The server may have accepted the mail.
    case interrupted
}

/// What the server has refused.
package enum SMTPRefusal: Sendable, Equatable {
    /// The server refuses the recipient. The text is the server's reply or a description.
    case recipient(String)
    /// The server refuses the mail's size or format. The text is the server's reply.
    case content(String)
}

/// A failure that affects all mails, because the server is unavailable or our settings are wrong. Examples are a failed
/// connection or TLS handshake, a refused login or sender, and a server that is shutting down. The mail may be retried
/// later.
package struct SMTPUnavailable: Error, Sendable, CustomStringConvertible {
    /// The server's reply or the error, and the SMTP step at which it occurred.
    package let description: String
    /// Whether the server has refused something or has closed the connection, as opposed to being silent.
    let isPrompt: Bool
    var isLoginRefusal = false
    /// Whether the transfer was abandoned because of a silent server; see ``SMTPSilenceDetector``.
    var isAbandoned = false
    /// Whether the whole mail was transmitted, so that the server may have accepted it.
    package internal(set) var mayHaveArrived = false

    static let silent = SMTPUnavailable("the server does not respond on any connection")

    init(_ description: String, isPrompt: Bool = false) {
        self.description = description
        self.isPrompt = isPrompt
    }
}

extension SMTPDialogue {
    /// Codes that ask for a login or refuse it, as a reply to any command (RFC 4954, section 6).
    private static let loginCodes = [530, 534, 535, 538]
    private static let closingCode = 421

    /// What a reply with a permanent code refuses; `nil` if the same mail may be accepted later.
    private var refusal: SMTPRefusal? {
        switch (stage, EnhancedStatus(of: text).map { ($0.subject, $0.detail) } ?? (0, 0)) {
        case (_, (2, 3)), (_, (3, 4)), (.content, (6, 0...6)): .content(text)
        // A full mailbox. RFC 5321 has the code 552 for it.
        case (_, (2, 2)): nil
        case (.recipient, _): code == 552 ? nil : .recipient(text)
        // No such mailbox or domain, or an address that the server cannot transmit.
        case (_, (1, 1...3)), (_, (1, 6)), (_, (1, 10)), (_, (6, 7)): .recipient(text)
        // After the content, providers report the sender's limits and suspected spam.
        default: nil
        }
    }

    /// Classifies a mail's failure by the server's replies.
    /// - Parameters:
    ///   - failure: libcurl's error message.
    ///   - isTimeout: whether the transfer has timed out.
    /// - Throws: ``SMTPUnavailable`` for a failure that is not specific to the mail.
    func classify(failure: String, isTimeout: Bool) throws(SMTPUnavailable) -> SMTPResult {
        guard let code else {
            if isMailSent { return .unanswered(failure) }
            throw SMTPUnavailable("\(failure) (\(stageDescription))", isPrompt: !isTimeout)
        }
        let isMailSpecific = stage == .recipient || stage == .content
        let mayBeThrottling = isMailSpecific || stage == .sender
        switch code / 100 {
        case 4 where mayBeThrottling && Throttling.isRequested(code: code, text: text):
            return .throttled(text, affectsAll: !isMailSpecific)
        // The status subjects 1, 2 and 7 (RFC 3463) concern one address, mailbox or policy. Such a reply defers only
        // this mail, even if the server also closes the connection with 421.
        case 4 where isMailSpecific && [1, 2, 7].contains(EnhancedStatus(of: text)?.subject): return .deferred(text)
        // MAIL announces the size of the mail.
        case 5 where stage == .sender && refusal == .content(text): return .refused(.content(text))
        // These replies are not specific to this mail.
        case 4...5 where code == Self.closingCode || Self.loginCodes.contains(code) || !isMailSpecific:
            var error = SMTPUnavailable("\(text) (\(stageDescription))", isPrompt: true)
            error.isLoginRefusal = stage == .login
            throw error
        case 4: return .deferred(text)
        case 5: return refusal.map(SMTPResult.refused) ?? .deferred(text)
        case 2 where stage == .content: return .sent
        default: throw SMTPUnavailable("\(failure) (\(stageDescription))", isPrompt: !isTimeout)
        }
    }

    private var stageDescription: String {
        switch stage {
        case .greeting: "connecting"
        case .login: "at STARTTLS or login"
        case .sender: "at the sender's address"
        case .recipient: "at the recipient's address"
        case .content: "sending the mail"
        }
    }
}
