/// The parts of a health reply by which replicas of notifier, and the health report, compare mail servers.
extension ServiceHealth {
    /// How a replica of notifier uses its mail server.
    package struct Usage: Codable, Sendable, Equatable {
        /// Whether the replica has a mail server.
        package let isConfigured: Bool
        /// Whether a replica without a mail server leaves the mails in their queues, instead of logging them.
        package let leavesMails: Bool?
        /// The time since the server last accepted a mail of this replica.
        package var lastSuccessMilliseconds: Int?
        /// The time for which all mails of this replica have failed; nil unless that is the dependency's problem.
        package var failingMilliseconds: Int?
        /// `true` if wrong addresses would explain all of those failures.
        package var suspectsAddresses: Bool?
        /// The time since the server last accepted a mail of this replica that had been refused or deferred before.
        package var lastRecoveryMilliseconds: Int?

        package init(isConfigured: Bool, leavesMails: Bool? = nil) {
            self.isConfigured = isConfigured
            self.leavesMails = leavesMails
        }

        private enum CodingKeys: String, CodingKey {
            case isConfigured = "configured"
            case leavesMails = "standby"
            case lastSuccessMilliseconds = "last_success_ms"
            case failingMilliseconds = "failing_ms"
            case suspectsAddresses = "addresses_suspected"
            case lastRecoveryMilliseconds = "last_recovery_ms"
        }
    }

    /// Whether a replica of notifier has a mail server; nil if the reply does not tell, as while the replica starts.
    package var hasMailServer: Bool? {
        guard let server = dependencies.first, replica?.isStarting != true else { return nil }
        if let usage = server.usage { return usage.isConfigured }
        // A check that has timed out is reported as a slow server with a note, even if the replica has no server.
        return server.isSlow == true && server.note != nil ? nil : true
    }
}

extension ServiceHealth.Dependency {
    /// Whether the mail server works, and has accepted a mail of this replica within the given time.
    package func hasSucceeded(withinMilliseconds limit: Int) -> Bool {
        problem == nil && usage?.lastSuccessMilliseconds.map { $0 < limit } == true
    }

    /// Whether this replica's mails fail because of their addresses, as far as the other replicas can tell. The others
    /// get the retries of those mails, and have since sent only mails that had not failed.
    package func failsForAddresses(beside others: [Self]) -> Bool {
        guard usage?.suspectsAddresses == true, let failing = usage?.failingMilliseconds else { return false }
        let sending = others.filter { $0.hasSucceeded(withinMilliseconds: failing) }
        return !sending.isEmpty && sending.allSatisfy { $0.usage?.lastRecoveryMilliseconds ?? .max >= failing }
    }
}
