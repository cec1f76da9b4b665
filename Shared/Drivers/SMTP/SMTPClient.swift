import CarameloConnections

/// An SMTP client with a connection pool, which grows by one connection for each mail that has to wait. Waiting mails
/// get connections in order of priority, and at a reduced rate while the server throttles; see ``SMTPPace``.
///
/// Each SMTP step has the timeout of RFC 5321, and a whole mail may take 20 minutes. The client gives up sooner if the
/// server stops responding on all connections; see ``SMTPSilenceDetector``.
package actor SMTPClient {
    /// The maximum number of mails that are sent concurrently.
    package nonisolated let connections: Int
    let server: SMTPServer
    let timeouts: SMTPTimeouts
    var pool: SMTPPool { didSet { scheduleEndOfPause() } }
    var availability = Availability()
    var throttledRecipients = ThrottledRecipients()
    var lastThrottle: (reply: String, at: ContinuousClock.Instant)?
    var isShortCheckRunning = false
    private var isSupervised = false
    private var isEndOfPauseScheduled = false

    private static let tick = Duration.milliseconds(250)

    /// Creates a client, which connects on first use.
    /// - Parameter connections: the maximum number of mails that are sent concurrently.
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
    ///   - priority: the mail's priority while it waits for a connection.
    ///   - wasThrottled: whether the mail has been throttled or withheld before, by any client.
    ///   - allowedWait: how long a mail to a throttled recipient may be delayed. If it needs a longer delay, the result
    ///     is ``SMTPResult/withheld``.
    /// - Throws: ``SMTPUnavailable`` for a failure that is not specific to this mail.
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
                // The silence has already been recorded, and the server may have recovered since.
                if error.isAbandoned { throw error }
                // The server may have closed the idle connections too, and each of them would repeat the login.
                if error.isLoginRefusal { pool.closeIdle() }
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

    /// Interrupts all mails that are not sent within `time`; their result is ``SMTPResult/interrupted``.
    package nonisolated func endWithin(_ time: Duration) {
        timeouts.endWithin(time)
        Task { await self.dismissWaitingMails() }
    }

    private func dismissWaitingMails() { pool.dismiss(with: .success(nil)) }

    /// Waits for a connection.
    /// - Returns: `nil` if no connection became free in time, or if the service is shutting down.
    private func borrow(_ priority: MailPriority) async throws(SMTPUnavailable) -> SMTPConnection? {
        // Do not start a mail during shutdown, because an interrupted mail may be sent twice.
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

    /// Opens further connections for the mails that have waited longer than the growth delay.
    private func grow() {
        for _ in 0..<pool.connectionsNeeded(after: timeouts.growthDelay) { startCheck() }
    }

    /// Starts a timer that dispatches the waiting mails when the pace allows the next mail.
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

    /// Runs while mails are waiting or being sent. It ends overdue waits, grows the pool, and detects a silent server.
    private func supervise() async {
        defer { isSupervised = false }
        while true {
            let before = ContinuousClock.now
            try? await Task.sleep(for: Self.tick)
            // A late tick means that this process was frozen. That time must not count as silence of the server.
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
