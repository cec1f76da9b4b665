import CarameloConnections
import CarameloContract
import CarameloLocking
import CarameloPostgres
import CarameloRuntime

/// Lets a replica use only the installation's database, and finds that database among the servers of the URL.
///
/// The database is compared with the ``DatabaseMemory`` before its first use, after each error that another database
/// could have caused, and when the record names another database. Nothing is written to a refused database.
final class Admission: Sendable {
    private struct State {
        /// The id of the database that was last admitted.
        var id: String?
        var isInDoubt = false
        /// Concurrent callers share one search.
        var search: Task<DatabaseHistory?, any Error>?
    }

    /// Statements that run on this value bypass the admission.
    private let database: Database
    private let memory: DatabaseMemory
    private let peers: Peers
    private let migrate: @Sendable () async throws -> Void
    private let state = Locked(State())

    init(
        of database: Database, memory: DatabaseMemory, peers: Peers,
        migrate: @escaping @Sendable () async throws -> Void
    ) {
        self.database = database
        self.memory = memory
        self.peers = peers
        self.migrate = migrate
    }

    /// The id of the installation's database.
    var recordedID: String? { memory.latest?.database.id }

    /// The id of this replica's database; nil unless the replica may use it without a new comparison.
    var admittedID: String? {
        let id = state.withLock { $0.isInDoubt ? nil : $0.id }
        return id == recordedID ? id : nil
    }

    /// Causes a new comparison before the next statement.
    func doubt() { state.withLock { $0.isInDoubt = true } }

    /// Returns the id of the database that the replica may use.
    /// - Throws: ``DependencyUnavailable``, which names the refused servers and the installation's database.
    @discardableResult
    func require() async throws -> String {
        if let admittedID { return admittedID }
        return try await compare().own.identity.id
    }

    /// Records the database's progress, so that a copy without that progress is never admitted.
    func job(reportingTo health: Health) -> BackgroundJob {
        BackgroundJob("database record", every: .seconds(1), startsAtOnce: true) { [self] in
            let (own, known) = try await compare()
            var problem: String?
            defer { health.warn("record of the database", problem) }
            do {
                if known.isOutdated(by: own) { try await memory.append(KnownDatabase(own, after: known)) }
            } catch let error as DependencyUnavailable {
                // Sales continue without new records, so nothing else would report a damaged stream.
                let damage = ServiceHealth.Database.unreadableRecord
                if error.reason.contains(damage) { problem = damage }
                throw error
            }
        }
    }

    private func compare() async throws -> (own: DatabaseHistory, known: KnownDatabase) {
        do {
            // An error of the database is reported even while the broker is unavailable.
            if memory.latest == nil { _ = try await database.inspect() }
            while true {
                let known = try await memory.read()
                let first = try await database.inspect()
                let own = known?.names(first.history) == true ? first.history : try await searchOnce(from: first, known)
                if let own, let latest = memory.latest, latest.names(own) {
                    state.withLock { ($0.id, $0.isInDoubt) = (own.identity.id, false) }
                    return (own, latest)
                }
            }
        } catch {
            doubt()
            throw error
        }
    }

    private func searchOnce(from first: Inspection, _ known: KnownDatabase?) async throws -> DatabaseHistory? {
        let search = state.withLock { state in
            let task =
                state.search
                ?? Task {
                    defer { self.state.withLock { $0.search = nil } }
                    return try await self.search(from: first, known)
                }
            state.search = task
            return task
        }
        return try await search.value
    }

    /// Finds the recorded database. Otherwise records its successor, or the installation's first database.
    /// - Returns: nil if the record has changed meanwhile.
    private func search(from first: Inspection, _ known: KnownDatabase?) async throws -> DatabaseHistory? {
        let servers = await [first] + database.inspectServers(besides: first)
        let writable = servers.filter { $0.state == .writable }
        guard let known else {
            guard Set(writable.map(\.serverID)).count < 2 else { throw Refusal.ofSeveralPrimaries(writable) }
            return try await takeOver(writable.first ?? first, from: nil)
        }
        let chosen = known.choose(among: writable.compactMap(\.history))
        if known.names(chosen) { return chosen }
        guard let chosen, let server = writable.first(where: { $0.history == chosen }) else {
            throw Refusal.of(servers, by: known)
        }
        return try await takeOver(server, from: known)
    }

    /// A successor begins its epoch before it is recorded. The record then has a mark that the former database lacks,
    /// before anything is sold.
    private func takeOver(_ server: Inspection, from known: KnownDatabase?) async throws -> DatabaseHistory? {
        let objection = await objection(to: server)
        guard memory.latest == known else { return nil }
        if let objection { throw objection }
        let own = try await RequiredDatabase.$id.withValue(server.serverID) {
            if known == nil { try await migrate() } else { try await beginEpoch(on: server) }
            return try await database.inspect().history
        }
        guard let own, known?.difference(of: own) == nil else { return nil }
        try await memory.append(KnownDatabase(own, after: known))
        return own
    }

    private func beginEpoch(on server: Inspection) async throws {
        do {
            try await database.storeEpoch(in: server.history?.identity.id)
        } catch let error as PostgresError {
            throw DependencyUnavailable("PostgreSQL", error)
        }
    }

    /// Asks whether a replica still works with another database, because a snapshot that is only seconds old looks like
    /// a standby. The replies can only delay an admission.
    private func objection(to server: Inspection) async -> (any Error)? {
        let id = server.history?.identity.id
        let isRival = { (reply: ServiceHealth) in
            guard let other = reply.replica?.database?.id else { return false }
            return other != id && reply.dependencies.allSatisfy { $0.problem == nil }
        }
        try? await withTimeout(.seconds(3)) { try await self.peers.waitForBroker() }
        guard let answers = await peers.ask(until: { isRival($0) || id != nil && $0.replica?.database?.id == id })
        else { return Refusal.error("a replica has not reported its database yet") }
        let rival = answers.replies.first(where: isRival)?.replica?.database
        return rival.map { Refusal.of(server, besideReplicaAt: $0.address) }
    }
}
