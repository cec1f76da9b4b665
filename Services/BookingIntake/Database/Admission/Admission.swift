import CarameloContract
import CarameloRuntime

/// Keeps a replica from starting with another database than the working replicas have.
///
/// The check writes nothing and precedes the migration, so that a refused replica neither changes its database nor
/// produces heartbeats that another refused replica could take as proof.
actor Admission {
    private struct OtherDatabase: Error, CustomStringConvertible {
        let description: String
    }

    /// How long the database is watched for a heartbeat. The working replicas write one every second.
    private static let observation = Duration.milliseconds(2_500)
    /// How long a refusal outlasts the last working replica, which needs some seconds to restart or to reconnect.
    private static let gracePeriod = Duration.seconds(10)

    private let database: Database
    private let peers: Peers
    private let host: String?
    /// The latest refusal, and since when no working replica has confirmed it.
    private var refusal: (error: OtherDatabase, unconfirmedSince: ContinuousClock.Instant?)?

    init(database: Database, service: ServiceContext) {
        self.database = database
        peers = service.peers
        host = service.health.replica.host
    }

    /// Returns if the replica shares the database of a working replica, finds no working replica, or cannot tell.
    func requireSharedDatabase() async throws {
        let verdict = try await investigate()
        if case .differs(let other) = verdict { refusal = (error(beside: other), nil) }
        guard verdict != .shared, let (error, unconfirmedSince) = refusal else { return }
        // Without the broker, the absence of replies says nothing about the working replicas.
        let since = verdict == .unknown ? unconfirmedSince ?? .now : nil
        refusal = (error, since)
        if since.map({ .now - $0 < Self.gracePeriod }) ?? true { throw error }
    }

    /// - Returns: `nil` if the broker has delivered no reply.
    private func investigate() async throws -> DatabaseEvidence.Verdict? {
        var evidence = DatabaseEvidence()
        // An error of the database is reported even while the broker is unavailable.
        _ = try await database.readIdentity()
        try await peers.waitForBroker()
        let own = try await database.readIdentity()
        evidence.record(own)
        guard let first = await peers.ask(until: { $0.replica?.database?.id == own.id }) else { return nil }
        evidence.record(first.replies)
        try await observe(&evidence)
        guard case .differs = evidence.verdict else { return evidence.verdict }
        // The second replies name the heartbeats that were written meanwhile.
        evidence.record(await peers.ask()?.replies ?? [])
        evidence.record(try await database.readIdentity())
        return evidence.verdict
    }

    private func observe(_ evidence: inout DatabaseEvidence) async throws {
        let end = ContinuousClock.now + Self.observation
        while case .differs = evidence.verdict, .now < end {
            try await Task.sleep(for: .milliseconds(100))
            evidence.record(try await database.readIdentity())
        }
    }

    private func error(beside other: ServiceHealth) -> OtherDatabase {
        let otherDatabase = other.replica?.database?.address ?? "another database"
        return OtherDatabase(
            description: "DATABASE_URL on \(host ?? "this host") names \(database.address), which is not the database "
                + "of the working replicas: the replica on \(other.replica?.host ?? "another host") uses \(otherDatabase)"
        )
    }
}
