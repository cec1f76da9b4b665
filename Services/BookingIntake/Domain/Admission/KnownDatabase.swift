/// An installation's record of its database, and the rule that compares a replica's database with that record.
struct KnownDatabase: Codable, Equatable, Sendable {
    enum Verdict: Equatable {
        case same
        /// The database after a restart, a promoted standby, or a dump that was loaded in its place. A snapshot that
        /// was promoted a moment ago also looks like this, until the original has advanced.
        case successor
        case unfamiliar(Difference)
    }

    /// Each value completes a sentence about the database.
    enum Difference: String {
        case empty = "has no tables of this release"
        case foreign = "belongs to another installation"
        case copy = "is a copy"
        case outdated = "is an outdated copy"
    }

    /// The heartbeats that a successor may lack. A server without synchronous commits loses them when it crashes.
    private static let maxMissingBeats = 2

    /// Grows with each record. Of several records with one version, the first counts.
    let version: Int
    let database: DatabaseIdentity
    /// The start time of the server that the database has last left. That server may still be running.
    let formerServerStart: Int?

    /// The record that follows `previous`.
    init(_ database: DatabaseIdentity, after previous: KnownDatabase?) {
        version = (previous?.version ?? 0) + 1
        self.database = database
        let previousStart = previous?.database.serverStart
        formerServerStart = previousStart == database.serverStart ? previous?.formerServerStart : previousStart
    }

    /// - Parameters:
    ///   - own: a replica's database; nil if it has no tables.
    ///   - hasEpoch: whether that database contains the recorded epoch.
    ///   - hasFollowed: whether the replica worked with the recorded database until its URL led to `own`. That is a
    ///     failover, in which an asynchronous standby may have lost any number of heartbeats.
    func verdict(on own: DatabaseIdentity?, hasEpoch: Bool, hasFollowed: Bool) -> Verdict {
        guard let own else { return .unfamiliar(.empty) }
        guard own.hasOrigin(of: database) else {
            return .unfamiliar(own.createdAt == database.createdAt ? .copy : .foreign)
        }
        if own.serverStart == database.serverStart { return own.id == database.id ? .same : .successor }
        let isComplete = hasFollowed || own.beat + Self.maxMissingBeats >= database.beat
        return isComplete && hasEpoch && own.serverStart != formerServerStart ? .successor : .unfamiliar(.outdated)
    }

    /// Whether the recorded database has advanced so far that a new record is due.
    func isOutdated(by own: DatabaseIdentity) -> Bool {
        own.epoch != database.epoch || abs(own.beat - database.beat) > Self.maxMissingBeats
    }
}
