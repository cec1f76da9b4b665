/// The result of sending a mail.
package enum SMTPResult: Sendable, Equatable {
    /// The server has taken it.
    case sent
    /// The server will never take it.
    case refused(SMTPRefusal)
    /// The server refuses it now, but may accept it within days: the mailbox is full, a daily limit is reached, or it
    /// objects to us and not to this mail. The text is its reply.
    case putOff(String)
    /// The server asks us to send less; the text is its reply. The limit is known to affect all mails only if the
    /// server has refused before it knew the recipient.
    case throttled(String, affectsAll: Bool)
    /// The mail is not tried, because its recipient is throttled and has to wait.
    case withheld
    /// The mail is not sent, because it has waited too long for its turn.
    case notSent
    /// The server received the whole mail, but did not confirm it. The text says why.
    case unanswered(String)
    /// The service is shutting down and has stopped waiting. The server may have accepted the mail.
    case interrupted
}

/// Why a mail will never be taken.
package enum SMTPRefusal: Sendable, Equatable {
    /// The recipient does not exist, or takes no mail from us; the text is the server's reply, or the problem.
    case recipient(String)
    /// The server does not want this mail; the text is its reply.
    case content(String)
}

/// The mail server is unavailable, or our settings are wrong: no connection, no encryption, a refused login or sender,
/// or a server that is shutting down. The same mail may be sent later.
package struct SMTPUnavailable: Error, Sendable, CustomStringConvertible {
    /// The server's reply or the failure, and at which step.
    package let description: String
    /// Whether the server closed the connection; false if it was silent or refused something.
    let isClosed: Bool
    /// Whether we gave up because of an ``SMTPSilenceDetector``.
    var isAbandoned = false
    /// Whether the whole mail had been sent, so that the server may have taken it.
    package internal(set) var mayHaveArrived = false

    static let silent = SMTPUnavailable("the server does not respond on any connection")

    init(_ description: String, isClosed: Bool = false) {
        self.description = description
        self.isClosed = isClosed
    }
}

extension SMTPDialogue {
    /// Codes that ask for a login or refuse it, as a reply to any command (RFC 4954, section 6).
    private static let loginCodes = [530, 534, 535, 538]
    private static let closingCode = 421

    /// Classifies a mail's failure by the server's replies.
    /// - Parameters:
    ///   - failure: libcurl's text for it.
    ///   - isTimeout: whether it is a timeout.
    /// - Throws: ``SMTPUnavailable`` for a failure that is not about the mail.
    func classify(failure: String, isTimeout: Bool) throws(SMTPUnavailable) -> SMTPResult {
        guard let code else {
            if isMailSent { return .unanswered(failure) }
            throw SMTPUnavailable("\(failure) (\(stageDescription))", isClosed: !isTimeout)
        }
        let isMailSpecific = stage == .recipient || stage == .content
        let mayBeThrottling = isMailSpecific || stage == .sender
        switch code / 100 {
        case 4 where mayBeThrottling && Throttling.isRequested(code: code, text: text):
            return .throttled(text, affectsAll: !isMailSpecific)
        // Some servers close the connection because of one address, mailbox or policy (RFC 3463).
        case 4 where isMailSpecific && [1, 2, 7].contains(RefusalCause.status(text)?.subject): return .putOff(text)
        // Every other mail would get these replies, too.
        case 4...5 where code == Self.closingCode || Self.loginCodes.contains(code) || !isMailSpecific:
            throw SMTPUnavailable("\(text) (\(stageDescription))", isClosed: code == Self.closingCode)
        case 4: return .putOff(text)
        case 5:
            return switch RefusalCause(code: code, text: text, atRecipient: stage == .recipient) {
            case .recipient: .refused(.recipient(text))
            case .content: .refused(.content(text))
            case .transient: .putOff(text)
            }
        case 2 where stage == .content: return .sent
        default: throw SMTPUnavailable("\(failure) (\(stageDescription))", isClosed: !isTimeout)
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
