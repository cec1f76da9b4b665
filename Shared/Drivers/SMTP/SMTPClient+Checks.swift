/// Whether this client can reach its server.
extension SMTPClient {
    /// What the latest mails and checks have shown.
    struct Availability {
        /// Why the server is unavailable; `nil` if it is not.
        var failure: SMTPUnavailable?
        var wasReached = false
        /// The sender of a mail that has failed. A server may greet us and still refuse all mails, so checks begin a
        /// mail from this address until that succeeds.
        var refusedSender: MailAddress?
        /// How many checks have had a clear result.
        var conclusiveChecks = 0
        var lastCheck: ContinuousClock.Instant?

        mutating func recordSuccess() {
            failure = nil
            refusedSender = nil
            wasReached = true
        }
    }

    /// Tells whether mails can be sent. It asks the server only at first and after a failure, so it can be called often.
    /// - Throws: ``SMTPUnavailable`` if they can't, or if the server is about to count as silent.
    package func probe() async throws(SMTPUnavailable) {
        if let failure = availability.failure {
            checkIfDue()
            throw failure
        }
        guard availability.wasReached else { return try await check() }
        // The caller needs some seconds to act. A mail is still given up here before another replica gets it.
        let limit = timeouts.silence.timeout() - timeouts.checkInterval
        if pool.hasMails, timeouts.silence.quietTime() > limit { throw .silent }
    }

    /// Asks the server: connects and logs in, unless a connection is idle. Several calls at a time share one attempt.
    /// - Throws: ``SMTPUnavailable`` when that fails.
    package func check() async throws(SMTPUnavailable) {
        let checksBefore = availability.conclusiveChecks
        if pool.checkingCount == 0 { startCheck() }
        while availability.conclusiveChecks == checksBefore {
            guard (try? await Task.sleep(for: .milliseconds(10))) != nil else { throw .silent }
            if availability.conclusiveChecks == checksBefore { checkIfDue() }
        }
        if let failure = availability.failure { throw failure }
    }

    /// Starts a check, unless one has just begun.
    ///
    /// The first one may take as long as a slow server needs. Its connection may be dead, though, so short ones follow
    /// each other beside it.
    func checkIfDue() {
        if let last = availability.lastCheck, .now - last < timeouts.checkInterval { return }
        if pool.checkingCount == 0 { startCheck() } else if !isShortCheckRunning { startCheck(isShort: true) }
    }

    /// Checks an idle connection or a new one, which then belongs to the pool.
    func startCheck(isShort: Bool = false) {
        if !pool.hasMails, pool.checkingCount == 0 { timeouts.silence.restart() }
        let connection = pool.beginCheck() ?? SMTPConnection(server: server, timeouts: timeouts)
        let sender = availability.refusedSender
        availability.lastCheck = .now
        if isShort { isShortCheckRunning = true }
        Task {
            let failure = await connection.checkFailure(from: sender, within: isShort ? timeouts.shortCheck : nil)
            if isShort { isShortCheckRunning = false }
            // First the state, then the pool: that hands the connection to a mail.
            if failure == nil {
                availability.recordSuccess()
                availability.conclusiveChecks += 1
            }
            pool.endCheck(connection, isUsable: failure == nil)
            if let failure, !failure.isAbandoned { handleFailedCheck(failure) }
        }
    }

    /// Decides what a failed check means.
    private func handleFailedCheck(_ failure: SMTPUnavailable) {
        let isLastCheck = pool.checkingCount == 0
        let isAlreadyUnavailable = availability.failure != nil
        if pool.sendingCount == 0, isLastCheck || isAlreadyUnavailable {
            markUnavailable(failure)
            availability.conclusiveChecks += 1
        } else {
            // The server may only limit the number of connections. The other mails and checks will tell.
            pool.stopGrowing()
            if pool.sendingCount > 0 { availability.conclusiveChecks += 1 }
        }
    }

    /// Notes that the server is unavailable.
    func markUnavailable(_ failure: SMTPUnavailable) {
        // The waiting mails have not been sent, whatever has become of the one that failed.
        let waitingMailFailure = SMTPUnavailable(failure.description)
        availability.failure = waitingMailFailure
        pool.reset(because: waitingMailFailure)
    }
}
