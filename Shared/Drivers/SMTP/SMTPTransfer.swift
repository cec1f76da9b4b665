import CarameloCCurl
import CarameloLocking

/// The state that libcurl's callbacks need during one transfer: the unsent bytes, the SMTP dialogue and the timeouts.
final class SMTPTransfer {
    /// Why the progress callback has aborted a transfer.
    enum AbortReason {
        /// One of our timeouts has expired.
        case timedOut
        /// The service is shutting down.
        case interrupted
        /// The server has been silent on all connections, or this connection is dead after such a silence.
        case abandoned
    }

    private(set) var dialogue = SMTPDialogue()
    private(set) var abortReason: AbortReason?
    private var unsent: ArraySlice<UInt8> = []
    private var startedAt = ContinuousClock.now
    /// When data was last sent or received.
    private var lastActivity = ContinuousClock.now
    /// When the command that awaits its reply was sent.
    private var commandSentAt: ContinuousClock.Instant?
    private var shortestWait: Duration?
    /// Whether the transfer is a mail, as opposed to a check.
    private var isMail = false
    private var deadline: ContinuousClock.Instant?
    private let timeouts: SMTPTimeouts

    init(_ timeouts: SMTPTimeouts) { self.timeouts = timeouts }

    /// Prepares for the next transfer.
    /// - Parameters:
    ///   - mail: the encoded mail; empty for a check.
    ///   - limit: a total timeout, which applies in addition to the timeouts of the steps.
    func start(_ mail: [UInt8], within limit: Duration? = nil) {
        unsent = mail[...]
        isMail = !mail.isEmpty
        deadline = limit.map { .now + $0 }
        dialogue.start()
        (commandSentAt, shortestWait) = (nil, nil)
        abortReason = nil
        startedAt = .now
        lastActivity = startedAt
    }

    /// Copies the next block of the mail into libcurl's buffer, and returns the number of bytes.
    func read(into space: UnsafeMutableRawBufferPointer) -> Int {
        let part = unsent.prefix(space.count)
        unsafe space.copyBytes(from: part)
        unsent = unsent.dropFirst(part.count)
        return part.count
    }

    /// Records data that libcurl's debug callback reports as sent or received.
    func record(_ data: UnsafeRawBufferPointer, _ kind: curl_infotype) {
        switch kind {
        case CURLINFO_HEADER_OUT:
            dialogue.sent(unsafe String(decoding: data, as: UTF8.self))
            commandSentAt = .now
        case CURLINFO_HEADER_IN:
            dialogue.received(unsafe String(decoding: data, as: UTF8.self))
            timeouts.silence.recordReply()
            if let wait = commandSentAt.take().map({ .now - $0 }) {
                shortestWait = min(wait, shortestWait ?? wait)
                timeouts.roundTrip.withLock { [shortestWait] in $0 = (shortestWait ?? wait, .now) }
            }
        case CURLINFO_DATA_OUT: dialogue.sentContent(isAll: unsent.isEmpty)
        default: return
        }
        lastActivity = .now
    }

    /// Whether the transfer may continue; sets ``abortReason`` otherwise. libcurl calls this about once a second.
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

    /// Whether to abort because of a silent server. A fully transmitted mail keeps waiting during a silence, because
    /// the server may have accepted it, and the reply would prevent a duplicate.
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

/// Tracks the last SMTP command and its reply. libcurl reports the same error code for all refusals, so this type
/// parses the lines that libcurl sends and receives. It never stores credentials.
struct SMTPDialogue: Sendable {
    /// The stages of an SMTP session, in their order.
    enum Stage {
        case greeting, login, sender, recipient, content
    }

    /// The stage of the last command.
    private(set) var stage = Stage.greeting
    /// The code of the reply to the last command; nil before it arrives.
    private(set) var code: Int?
    /// The whole reply.
    private(set) var text = ""
    /// Whether any of the mail's content has been sent.
    private(set) var hasContentBegun = false
    /// Whether the whole mail has been sent, so that the server may have accepted it even if no reply arrives.
    private(set) var isMailSent = false
    /// Whether the server supports SMTPUTF8; `nil` before EHLO.
    private(set) var hasUTF8: Bool?
    /// Whether the server is Exim. Hosts can change its greeting, so its reply to a mail counts too.
    private(set) var isExim = false
    private var isReplyComplete = true
    /// The reply to QUIT is ignored, so that it does not overwrite the refusal that preceded it.
    private var isQuitSent = false

    private static let maxTextLength = 400

    /// Resets the state for the next transfer, which may use the same connection.
    mutating func start() {
        stage = .greeting
        isQuitSent = false
        hasContentBegun = false
        isMailSent = false
        resetReply()
    }

    /// Records a command that was sent.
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

    /// Records one line of a reply.
    mutating func received(_ line: String) {
        guard !isQuitSent else { return }
        let line = line.onOneLine
        if isReplyComplete { text = "" }
        isReplyComplete = line.dropFirst(3).first != "-"
        code = Int(line.prefix(3))
        if code == 220 && line.contains("Exim") || line.hasPrefix("250 OK id=") { isExim = true }
        if text.count < Self.maxTextLength { text += (text.isEmpty ? "" : " ") + line.prefix(Self.maxTextLength) }
        if stage == .greeting, hasUTF8 == false, line.dropFirst(4).uppercased() == "SMTPUTF8" { hasUTF8 = true }
    }

    private mutating func resetReply() {
        code = nil
        text = ""
        isReplyComplete = true
    }
}
