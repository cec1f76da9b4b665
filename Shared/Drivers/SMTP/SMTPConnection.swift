import CarameloConnections
import CarameloLocking

/// A connection to a mail server, which sends one mail at a time on its own thread.
///
/// The connection opens on first use, stays open between mails, and reopens on the next use after it was lost.
/// Cancelling the calling task does not interrupt a mail; only ``SMTPTimeouts`` can do that.
actor SMTPConnection {
    private let thread: ConnectionThread
    private let server: SMTPServer
    private let timeouts: SMTPTimeouts
    private var link: SMTPLink?
    /// Whether ``LoginBackoff`` counts this connection as a working session.
    private var isLoggedIn = false {
        didSet {
            if isLoggedIn != oldValue { timeouts.loginBackoff.withLock { $0.sessions += isLoggedIn ? 1 : -1 } }
        }
    }

    init(server: SMTPServer, timeouts: SMTPTimeouts) {
        thread = ConnectionThread(name: "smtp")
        self.server = server
        self.timeouts = timeouts
    }

    deinit {
        if isLoggedIn { timeouts.loginBackoff.withLock { $0.sessions -= 1 } }
        thread.stop()
    }

    /// The connection's thread.
    nonisolated var unownedExecutor: UnownedSerialExecutor { unsafe thread.asUnownedSerialExecutor() }

    /// Verifies that the server responds, after connecting and logging in if necessary.
    /// - Parameter sender: if given, the server must also accept this address in MAIL FROM.
    /// - Throws: ``SMTPUnavailable`` if the check fails.
    func check(from sender: MailAddress? = nil, within limit: Duration? = nil) throws(SMTPUnavailable) {
        try retryingIfStale { link throws(SMTPUnavailable) in try link.check(from: sender, within: limit) }
    }

    /// Runs a check and returns its error; `nil` if the check passes.
    func checkFailure(from sender: MailAddress? = nil, within limit: Duration?) -> SMTPUnavailable? {
        do throws(SMTPUnavailable) {
            try check(from: sender, within: limit)
            return nil
        } catch {
            return error
        }
    }

    /// Sends a mail, and checks the server if the mail gets no reply. If that check fails too, the failure is
    /// attributed to the server instead of the mail.
    /// - Throws: ``SMTPUnavailable`` for a failure that is not specific to this mail.
    func sendAndCheckServer(_ mail: Mail) throws(SMTPUnavailable) -> SMTPResult {
        let result = try send(mail)
        guard case .unanswered = result else { return result }
        guard var failure = checkFailure(within: timeouts.silence.timeout() * 2) else { return result }
        failure.mayHaveArrived = true
        throw failure
    }

    /// Closes the connection asynchronously on its own thread, because QUIT waits for a reply.
    nonisolated func closeLater() { Task { await self.close() } }

    private func close() { (link, isLoggedIn) = (nil, false) }

    /// Sends a mail.
    /// - Throws: ``SMTPUnavailable`` for a failure that is not specific to this mail.
    func send(_ mail: Mail) throws(SMTPUnavailable) -> SMTPResult {
        if timeouts.isPastShutdownDeadline { return .interrupted }
        let recipient = mail.to.address
        if recipient.needsSMTPUTF8, try !hasUTF8() {
            return .refused(.recipient("the address is not ASCII, and the server does not support SMTPUTF8"))
        }
        let bytes = mail.bytes
        if link?.isUsedUp == true { close() }
        return try retryingIfStale { link throws(SMTPUnavailable) in
            try link.send(bytes, from: mail.from.address, to: recipient)
        }
    }

    private func hasUTF8() throws(SMTPUnavailable) -> Bool {
        if let known = link?.hasUTF8 { return known }
        try check()
        return link?.hasUTF8 ?? false
    }

    /// Runs an action, and retries it once on a new connection if it fails on a used connection. Servers end sessions
    /// that are idle or have carried too many commands, and announce that with various codes.
    private func retryingIfStale<Result>(_ action: (SMTPLink) throws(SMTPUnavailable) -> Result)
        throws(SMTPUnavailable) -> Result
    {
        let token = try server.tokenFile.map(AccessToken.read)
        let isNew = link == nil
        if isNew, let refusal = timeouts.loginBackoff.withLock({ $0.admit(token: token) }) { throw refusal }
        // The link is discarded after any failure. A new link also reloads the CA file.
        let current: SMTPLink
        if let open = link.take() { current = open } else { current = try SMTPLink(server: server, timeouts: timeouts) }
        do throws(SMTPUnavailable) {
            if let token { try current.setToken(token) }
            let result = try action(current)
            if isNew { timeouts.loginBackoff.withLock { $0.recordSuccess() } }
            (link, isLoggedIn) = (current, true)
            return result
        } catch {
            isLoggedIn = false
            if error.isLoginRefusal { timeouts.loginBackoff.withLock { $0.recordRefusal(error, token: token) } }
            guard !isNew, error.isPrompt, current.wasReused else { throw error }
            return try retryingIfStale(action)
        }
    }
}
