import CarameloCCurl

/// The state of a mail in transit, for libcurl's callbacks: the unsent rest, the dialogue and the timeouts.
final class SMTPTransfer {
    /// Why we ended it, and not libcurl.
    enum AbortReason {
        /// The server was too slow.
        case timedOut
        /// The service ends.
        case interrupted
        /// The server has been silent on all connections.
        case abandoned
    }

    private(set) var dialogue = SMTPDialogue()
    private(set) var abortReason: AbortReason?
    private var unsent: ArraySlice<UInt8> = []
    private var startedAt = ContinuousClock.now
    /// When something was last sent or received.
    private var lastActivity = ContinuousClock.now
    private var isMail = false
    private var deadline: ContinuousClock.Instant?
    private let timeouts: SMTPTimeouts

    init(_ timeouts: SMTPTimeouts) { self.timeouts = timeouts }

    /// - Parameters:
    ///   - mail: empty for a check.
    ///   - limit: the time for all of it, if that is less than its steps have.
    func start(_ mail: [UInt8], within limit: Duration? = nil) {
        unsent = mail[...]
        isMail = !mail.isEmpty
        deadline = limit.map { .now + $0 }
        dialogue.start()
        abortReason = nil
        startedAt = .now
        lastActivity = startedAt
    }

    /// Copies the next part of the mail.
    func read(into space: UnsafeMutableRawBufferPointer) -> Int {
        let part = unsent.prefix(space.count)
        unsafe space.copyBytes(from: part)
        unsent = unsent.dropFirst(part.count)
        return part.count
    }

    /// Notes what was sent or received.
    func record(_ data: UnsafeRawBufferPointer, _ kind: curl_infotype) {
        switch kind {
        case CURLINFO_HEADER_OUT: dialogue.sent(unsafe String(decoding: data, as: UTF8.self))
        case CURLINFO_HEADER_IN:
            dialogue.received(unsafe String(decoding: data, as: UTF8.self))
            timeouts.silence.recordReply()
        case CURLINFO_DATA_OUT: dialogue.sentContent(isAll: unsent.isEmpty)
        default: return
        }
        lastActivity = .now
    }

    /// Whether there is time left; libcurl asks about once a second.
    func mayContinue() -> Bool {
        let now = ContinuousClock.now
        if timeouts.isPastShutdownDeadline {
            abortReason = .interrupted
        } else if isAbandoned {
            abortReason = .abandoned
        } else if let deadline, now > deadline {
            abortReason = .timedOut
        } else if isStepOverdue(at: now) || isPreparationOverdue(at: now) {
            abortReason = .timedOut
        }
        return abortReason == nil
    }

    private func isStepOverdue(at now: ContinuousClock.Instant) -> Bool { now - lastActivity > stepTimeout }

    private func isPreparationOverdue(at now: ContinuousClock.Instant) -> Bool {
        !dialogue.isMailSent && now - startedAt > timeouts.preparation
    }

    /// A mail that the server may have waits through a silence, because its answer would spare a second copy.
    private var isAbandoned: Bool {
        if isMail, !dialogue.isMailSent { return timeouts.silence.wasSilent(since: startedAt) }
        return timeouts.silence.isDead(since: lastActivity)
    }

    private var stepTimeout: Duration {
        if dialogue.stage != .content { return timeouts.reply }
        if dialogue.isMailSent { return timeouts.dataTermination }
        return dialogue.hasContentBegun ? timeouts.dataBlock : timeouts.dataInitiation
    }
}

/// The last command to the server and its reply. libcurl reports the same code for all refusals, so this type reads
/// what libcurl sends and receives. It keeps nothing of a login.
struct SMTPDialogue {
    /// The commands, in their order.
    enum Stage {
        case greeting, login, sender, recipient, content
    }

    /// The stage of the last command.
    private(set) var stage = Stage.greeting
    /// The code of the reply to the last command; nil before it arrives.
    private(set) var code: Int?
    /// The whole reply.
    private(set) var text = ""
    /// Whether a part of the mail itself was sent.
    private(set) var hasContentBegun = false
    /// Whether all of the mail was sent, so that the server may have taken it even without a reply.
    private(set) var isMailSent = false
    /// Whether the server understands SMTPUTF8; nil before its greeting.
    private(set) var hasUTF8: Bool?
    private var isReplyComplete = true
    /// Whether QUIT was sent: the reply to that must not hide the failure before it.
    private var isQuitSent = false

    private static let maxTextLength = 400

    /// Begins with the next mail, maybe on the same connection.
    mutating func start() {
        stage = .greeting
        isQuitSent = false
        hasContentBegun = false
        isMailSent = false
        resetReply()
    }

    /// Notes a command.
    mutating func sent(_ line: String) {
        switch line.prefix(while: { $0 != " " && !$0.isNewline }) {
        case "EHLO", "HELO":
            hasUTF8 = false
            stage = .greeting
        case "STARTTLS", "AUTH": stage = .login
        case "MAIL": stage = .sender
        case "RCPT": stage = .recipient
        case "DATA": stage = .content
        case "QUIT":
            isQuitSent = true
            return
        default: break
        }
        resetReply()
    }

    /// Records that a part of the mail's content was sent, which makes the reply 354 obsolete.
    /// - Parameter isAll: whether it was the last part.
    mutating func sentContent(isAll: Bool) {
        if code == 354 { resetReply() }
        hasContentBegun = true
        isMailSent = isAll
    }

    /// Notes a line of a reply.
    mutating func received(_ line: String) {
        guard !isQuitSent else { return }
        let line = line.onOneLine
        if isReplyComplete { text = "" }
        isReplyComplete = line.dropFirst(3).first != "-"
        code = Int(line.prefix(3))
        if text.count < Self.maxTextLength { text += (text.isEmpty ? "" : " ") + line.prefix(Self.maxTextLength) }
        if stage == .greeting, hasUTF8 == false, line.dropFirst(4).uppercased() == "SMTPUTF8" { hasUTF8 = true }
    }

    private mutating func resetReply() {
        code = nil
        text = ""
        isReplyComplete = true
    }
}
