import CarameloConnections
import CarameloContract
import CarameloLocking
import CarameloRuntime

/// Lets a replica use its database only while that is the installation's database.
///
/// The database is compared with the ``DatabaseMemory`` before its first use, after each error that another database
/// could have caused, and when the record names another database. Nothing is written to a refused database.
final class Admission: Sendable {
    private struct Refusal: Error, CustomStringConvertible {
        let description: String
    }

    private struct State {
        /// The id of the database that was last admitted.
        var id: String?
        var isInDoubt = false
        /// Concurrent callers share one attempt to change the record.
        var takeover: Task<Void, any Error>?
    }

    /// Statements that run on this value bypass the admission.
    private let database: Database
    private let migrate: @Sendable () async throws -> Void
    private let memory: DatabaseMemory
    private let service: ServiceContext
    private let state = Locked(State())

    init(of database: Database, service: ServiceContext, migrate: @escaping @Sendable () async throws -> Void) {
        self.database = database
        self.service = service
        self.migrate = migrate
        memory = DatabaseMemory(service)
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

    /// Returns the id of the replica's database if the replica may use it.
    /// - Throws: ``DependencyUnavailable``, which names both databases if they differ.
    @discardableResult
    func require() async throws -> String {
        if let admittedID { return admittedID }
        return try await compare().own.id
    }

    /// Records the database's progress, so that a copy without that progress is never admitted.
    var job: BackgroundJob {
        BackgroundJob("database record", every: .seconds(3), startsAtOnce: true) { [self] in
            let (own, known) = try await compare()
            if known.isOutdated(by: own) { try await memory.append(KnownDatabase(own, after: known)) }
        }
    }

    /// Makes this replica's database the installation's database. Replicas with another database stop working.
    /// - Returns: the address of the former database.
    func adopt() async throws -> String? {
        let former = try await memory.read()
        try await migrate()
        while true {
            guard let own = try await database.readIdentity().identity else { throw refusal(.empty, beside: former) }
            if try await memory.append(KnownDatabase(own, after: memory.latest)) { return former?.database.address }
        }
    }

    private func compare() async throws -> (own: DatabaseIdentity, known: KnownDatabase) {
        do {
            // An error of the database is reported even while the broker is unavailable.
            if memory.latest == nil { _ = try await database.readIdentity() }
            while true {
                let known = try await memory.read()
                let (own, hasEpoch) = try await database.readIdentity(lookingFor: known?.database.epoch ?? 0)
                let hasFollowed = state.withLock(\.id) == known?.database.id
                let verdict = known?.verdict(on: own, hasEpoch: hasEpoch, hasFollowed: hasFollowed)
                if case .unfamiliar(let difference) = verdict { throw refusal(difference, beside: known) }
                if verdict == .same, let own, let known {
                    state.withLock { ($0.id, $0.isInDoubt) = (own.id, false) }
                    return (own, known)
                }
                try await takeOverOnce(own, from: known)
            }
        } catch {
            doubt()
            throw error
        }
    }

    private func takeOverOnce(_ own: DatabaseIdentity?, from known: KnownDatabase?) async throws {
        let takeover = state.withLock { state in
            let task =
                state.takeover
                ?? Task {
                    defer { self.state.withLock { $0.takeover = nil } }
                    try await takeOver(own, from: known)
                }
            state.takeover = task
            return task
        }
        try await takeover.value
    }

    /// Records the installation's first database, or a successor, unless the record has changed meanwhile.
    private func takeOver(_ own: DatabaseIdentity?, from known: KnownDatabase?) async throws {
        let objection = await objection(to: own, isFirst: known == nil)
        guard memory.latest == known else { return }
        if let objection { throw objection }
        if known == nil { try await migrate() }
        if let own { try await memory.append(KnownDatabase(own, after: known)) }
    }

    /// Asks the other replicas about the two things that the record cannot show: a snapshot that is only seconds old,
    /// and the database of replicas of 1.4, which write no record. Their replies can only delay an admission.
    private func objection(to own: DatabaseIdentity?, isFirst: Bool) async -> (any Error)? {
        let isRival = { (reply: ServiceHealth) in
            guard let id = reply.replica?.database?.id, id != own?.id else { return false }
            return isFirst || reply.dependencies.allSatisfy { $0.problem == nil }
        }
        try? await withTimeout(.seconds(3)) { try await self.service.peers.waitForBroker() }
        let peers = await service.peers.ask { isRival($0) || own != nil && $0.replica?.database?.id == own?.id }
        if let rival = peers?.replies.first(where: isRival)?.replica?.database {
            return refusal("differs from the database of a running replica", expected: rival.address)
        }
        let isConfirmed = peers?.replies.contains { $0.replica?.database != nil } ?? false
        if let peers, !isFirst || peers.isComplete || isConfirmed { return nil }
        return DependencyUnavailable("PostgreSQL", Refusal(description: "a replica has not reported its database yet"))
    }

    private func refusal(_ difference: KnownDatabase.Difference, beside known: KnownDatabase?) -> any Error {
        refusal(difference.rawValue, expected: known?.database.address ?? "unknown")
    }

    private func refusal(_ difference: String, expected address: String) -> any Error {
        let command = ServiceHealth.Database.adoptionCommand
        let problem =
            "DATABASE_URL names \(database.address), which \(difference); this installation's database was last seen at "
            + "\(address). Correct DATABASE_URL, or run `\(command)` with this replica's settings"
        return DependencyUnavailable("PostgreSQL", Refusal(description: problem))
    }
}
