import CarameloLocking

/// Health checks, which determine whether the mail server is available. A check sends commands, but no mail.
extension SMTPClient {
    /// The server's state, according to the most recent mails and checks.
    struct Availability {
        /// Why the server is unavailable; `nil` if no failure is known.
        var failure: SMTPUnavailable?
        /// Whether any mail or check has reached the server yet.
        var wasReached = false
        /// The sender of the last mail that found the server unavailable. A server may accept connections and still
        /// refuse every mail, so checks also send MAIL and RCPT with this address until the next success.
        var refusedSender: MailAddress?
        /// The number of checks that have ended with a definite result. `check()` waits for this number to change.
        var conclusiveChecks = 0
        /// When the most recent check began.
        var lastCheck: ContinuousClock.Instant?

        mutating func recordSuccess() {
            failure = nil
            refusedSender = nil
            wasReached = true
        }
    }

    /// The latest round trip to the server; zero unless it was longer than is usual for a distant mail provider.
    package nonisolated var unusualDelay: Duration {
        timeouts.roundTrip.withLock { $0.duration >= .milliseconds(250) ? $0.duration : .zero }
    }

    /// Verifies that mails can be sent. The call is cheap, because it contacts the server only before the first
    /// success, after a failure, and to renew an ``unusualDelay`` that no mail has measured for a while.
    /// - Throws: ``SMTPUnavailable`` if the server is unavailable, or if its silence timeout is about to expire.
    package func probe() async throws(SMTPUnavailable) {
        if let failure = availability.failure {
            checkIfDue()
            throw failure
        }
        guard availability.wasReached else { return try await check() }
        let isOutdated = timeouts.roundTrip.withLock { .now - $0.at > timeouts.checkInterval }
        if unusualDelay > .zero, isOutdated, !pool.hasMails { checkIfDue() }
        // Report a silent server one check interval early, because the caller needs some seconds to hand its mails over
        // to other replicas. This client still abandons each mail before another replica receives it.
        let limit = timeouts.silence.timeout() - timeouts.checkInterval
        if pool.hasMails, timeouts.silence.quietTime() > limit { throw .silent }
    }

    /// Checks the server and waits for the result. The check uses an idle connection, or else connects and logs in.
    /// Concurrent calls share one check.
    /// - Throws: ``SMTPUnavailable`` if the check fails.
    package func check() async throws(SMTPUnavailable) {
        let checksBefore = availability.conclusiveChecks
        if pool.checkingCount == 0 { startCheck() }
        while availability.conclusiveChecks == checksBefore {
            guard (try? await Task.sleep(for: .milliseconds(10))) != nil else { throw .silent }
            if availability.conclusiveChecks == checksBefore { checkIfDue() }
        }
        if let failure = availability.failure { throw failure }
    }

    /// Starts a check, unless the previous check began less than a check interval ago.
    ///
    /// The first check has the full timeouts, so that a slow server can pass it. Because that check may hang on a dead
    /// connection, checks with a short timeout run alongside it, one at a time.
    func checkIfDue() {
        if let last = availability.lastCheck, .now - last < timeouts.checkInterval { return }
        if pool.checkingCount == 0 { startCheck() } else if !isShortCheckRunning { startCheck(isShort: true) }
    }

    /// Checks an idle or new connection in the background. If the check passes, the connection joins the pool.
    func startCheck(isShort: Bool = false) {
        if !pool.hasMails, pool.checkingCount == 0 { timeouts.silence.restart() }
        let connection = pool.beginCheck() ?? SMTPConnection(server: server, timeouts: timeouts)
        let sender = availability.refusedSender
        availability.lastCheck = .now
        if isShort { isShortCheckRunning = true }
        Task {
            let failure = await connection.checkFailure(from: sender, within: isShort ? timeouts.shortCheck : nil)
            if isShort { isShortCheckRunning = false }
            // Update the availability first, because the pool immediately gives the connection to a waiting mail.
            if failure == nil {
                availability.recordSuccess()
                availability.conclusiveChecks += 1
            }
            pool.endCheck(connection, isUsable: failure == nil)
            if let failure, !failure.isAbandoned { handleFailedCheck(failure) }
        }
    }

    /// Marks the server as unavailable after a failed check, unless other connections may still work.
    private func handleFailedCheck(_ failure: SMTPUnavailable) {
        let isLastCheck = pool.checkingCount == 0
        let isAlreadyUnavailable = availability.failure != nil
        if pool.sendingCount == 0, isLastCheck || isAlreadyUnavailable {
            markUnavailable(failure)
            availability.conclusiveChecks += 1
        } else {
            // The server may merely limit the number of connections. The mails and checks in progress will show whether
            // it is available.
            pool.stopGrowing()
            if pool.sendingCount > 0 { availability.conclusiveChecks += 1 }
        }
    }

    /// Records that the server is unavailable, fails the waiting mails, and closes the idle connections.
    func markUnavailable(_ failure: SMTPUnavailable) {
        // Copy only the description. The failed mail may have reached the server, but the waiting mails have not.
        let waitingMailFailure = SMTPUnavailable(failure.description)
        availability.failure = waitingMailFailure
        pool.reset(because: waitingMailFailure)
    }
}
