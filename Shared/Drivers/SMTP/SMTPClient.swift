import CarameloConnections

/// An SMTP client with a connection pool. It opens a further connection for each mail that has to wait. Waiting
/// mails get their connections by priority, and more slowly while the server throttles: see ``SMTPPace``.
///
/// Each step may take as long as RFC 5321 allows, and a mail 20 minutes at most, as long as the server shows that it is
/// there: see ``SMTPSilenceDetector``.
package actor SMTPClient {
    /// The most mails that are sent at a time.
    package nonisolated let connections: Int
    let server: SMTPServer
    let timeouts: SMTPTimeouts
    var pool: SMTPPool { didSet { scheduleEndOfPause() } }
    var availability = Availability()
    var throttledRecipients = ThrottledRecipients()
    var lastThrottle: (reply: String, at: ContinuousClock.Instant)?
    /// Whether a short check is in progress.
    var isShortCheckRunning = false
    private var isSupervised = false
    private var isEndOfPauseScheduled = false

    private static let tick = Duration.milliseconds(250)

    /// Does not connect yet.
    /// - Parameter connections: the most mails that are sent at a time.
    package init(server: SMTPServer, connections: Int) {
        self.init(server: server, connections: connections, timeouts: SMTPTimeouts())
    }

    init(server: SMTPServer, connections: Int, timeouts: SMTPTimeouts) {
        self.server = server
        self.connections = connections
        self.timeouts = timeouts
        pool = SMTPPool(size: connections)
    }

    /// Sends a mail.
    /// - Parameters:
    ///   - mail: the mail.
    ///   - priority: its place among the mails that wait for a connection.
    ///   - wasThrottled: whether the mail has been throttled or withheld before, by any client.
    ///   - allowedWait: how long a mail to a throttled recipient may wait for its turn before it is withheld.
    /// - Throws: ``SMTPUnavailable`` for a failure that is not about this mail.
    package func send(
        _ mail: Mail, priority: MailPriority = .normal, wasThrottled: Bool = false, allowedWait: Duration = .zero
    ) async throws(SMTPUnavailable) -> SMTPResult {
        let address = mail.to.address
        let isPaced = wasThrottled || throttledRecipients.contains(address)
        if isPaced, await !waitForPace(for: address, priority, allowedWait: allowedWait) { return .withheld }
        let deadline = ContinuousClock.now + timeouts.queueWait
        while let connection = try await borrow(priority) {
            do throws(SMTPUnavailable) {
                let result = try await connection.sendAndCheckServer(mail)
                if result != .interrupted { availability.recordSuccess() }
                adaptPace(to: result, of: address, wasPaced: isPaced)
                pool.endSending(connection, with: result)
                return result
            } catch {
                pool.endSending(connection, isUsable: false)
                // The silence is known already, and may be over by now.
                if error.isAbandoned { throw error }
                // A quick refusal may mean that the server limits the number of connections.
                if pool.count > 0, !error.mayHaveArrived, .now < deadline {
                    pool.stopGrowing()
                    continue
                }
                availability.refusedSender = mail.from.address
                markUnavailable(error)
                throw error
            }
        }
        return timeouts.isShuttingDown ? .interrupted : .notSent
    }

    /// Whether the server accepts recipients that should exist; `nil` if that can't be determined. No mail is sent.
    package func acceptsRecipients(from sender: MailAddress) async -> Bool? {
        guard let connection = try? await borrow(.high) else { return nil }
        let isAccepted = try? await connection.acceptsRecipients(from: sender)
        pool.endSending(connection, isUsable: isAccepted != nil)
        return isAccepted
    }

    /// Interrupts all mails that are not sent within `time`; their result is ``SMTPResult/interrupted``.
    package nonisolated func endWithin(_ time: Duration) {
        timeouts.endWithin(time)
        Task { await self.dismissWaitingMails() }
    }

    private func dismissWaitingMails() { pool.dismiss(with: .success(nil)) }

    /// Waits for a connection.
    /// - Returns: nil if none became free.
    private func borrow(_ priority: MailPriority) async throws(SMTPUnavailable) -> SMTPConnection? {
        // Don't start a mail during shutdown: if it were interrupted, it could be sent twice.
        if timeouts.isShuttingDown { return nil }
        if timeouts.silence.isSilent {
            checkIfDue()
            throw availability.failure ?? .silent
        }
        if !pool.hasMails { timeouts.silence.restart() }
        let since = ContinuousClock.now
        if !isSupervised {
            isSupervised = true
            Task { await self.supervise() }
        }
        if pool.count == 0 { startCheck() }
        _ = Task.after(timeouts.growthDelay) { await self.grow() }
        return try await withCheckedContinuation { pool.enqueue($0, priority: priority, since: since) }.get()
    }

    private func grow() {
        for _ in 0..<pool.connectionsNeeded(after: timeouts.growthDelay) { startCheck() }
    }

    private func scheduleEndOfPause() {
        guard let end = pool.pauseEnd, !isEndOfPauseScheduled else { return }
        isEndOfPauseScheduled = true
        _ = Task.after(end - .now) { await self.endPause() }
    }

    private func endPause() {
        isEndOfPauseScheduled = false
        pool.dispatch()
        grow()
    }

    /// Watches the server while there are mails.
    private func supervise() async {
        defer { isSupervised = false }
        while true {
            let before = ContinuousClock.now
            try? await Task.sleep(for: Self.tick)
            // A process that was frozen has not listened, and must not blame the server.
            if .now - before > Self.tick * 4 { timeouts.silence.restart() }
            pool.dismiss(after: pool.pace.isActive() ? timeouts.pacedWait : timeouts.queueWait, with: .success(nil))
            pool.dismissOvertaken(after: timeouts.overtakenWait)
            grow()
            guard pool.hasMails else { return }
            if timeouts.silence.quietTime() > timeouts.checkInterval { checkIfDue() }
            if timeouts.silence.detectSilence() { markUnavailable(.silent) }
        }
    }
}
