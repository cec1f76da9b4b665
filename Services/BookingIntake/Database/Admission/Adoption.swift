import CarameloContract
import CarameloPostgres
import CarameloRuntime
import Logging

/// Makes the first writable server in `DATABASE_URL` the installation's database, whatever it lacks. Replicas with
/// another database then stop working.
struct Adoption: Sendable {
    /// Statements that run on this value bypass the admission.
    let database: Database
    let memory: DatabaseMemory
    let migrate: @Sendable () async throws -> Void

    /// Adopts the database, and waits briefly for unavailable servers. The manual runs this in a pod that has just
    /// started, whose connections the cluster's network may still refuse, and after a restore that the standbys may
    /// still be replaying.
    /// - Returns: what has been adopted and given up, for the log.
    func run(isConfirmed: Bool) async throws -> Logger.Metadata {
        let deadline = ContinuousClock.now + .seconds(20)
        while true {
            do {
                return try await attempt(isConfirmed: isConfirmed)
            } catch is DependencyUnavailable where .now < deadline {
                try await Task.sleep(for: .seconds(1))
            }
        }
    }

    private func attempt(isConfirmed: Bool) async throws -> Logger.Metadata {
        let former = try await memory.read()
        let own = try await database.inspect()
        let missing = Self.missingPeriod(in: own, of: former)
        if !isConfirmed, former?.names(own.history) != true {
            try await database.requireNoHiddenTables()
            try await requireNoBetterServer(than: own, missing: missing)
        }
        try await RequiredDatabase.$id.withValue(own.serverID) {
            try await migrate()
            while true {
                guard let history = try await database.inspect().history else {
                    throw Refusal.error("\(own.address) has lost its tables during the adoption")
                }
                if try await memory.append(KnownDatabase(history, after: memory.latest, isAdopted: true)) { return }
            }
        }
        return [
            "database": "\(own.address)", "former": "\(former?.database.address ?? "none")", "missing": "\(missing)",
        ]
    }

    private func requireNoBetterServer(than own: Inspection, missing: String) async throws {
        let doubts = await database.inspectServers(besides: own).compactMap { other -> String? in
            if other.state == .unreachable { return "\(other.address) is unreachable" }
            guard let history = other.history, own.history?.contains(history) != true else { return nil }
            return "\(other.address) has data that \(own.address) lacks"
        }
        if doubts.isEmpty { return }
        throw Refusal.error(
            "\(doubts.joined(separator: ", and ")). Missing in \(own.address): \(missing). To adopt another server, "
                + "name only that server in DATABASE_URL; to adopt \(own.address), add --yes")
    }

    private static func missingPeriod(in own: Inspection, of former: KnownDatabase?) -> String {
        guard let former else { return "unknown, because the installation has no record of a database" }
        guard let start = former.startOfLoss(in: own.history) else { return "no recorded data" }
        return "at least the data from \(start) to \(former.database.usedAt?.description ?? "the last use")"
    }
}
