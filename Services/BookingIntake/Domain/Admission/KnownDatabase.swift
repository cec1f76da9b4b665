import CarameloContract

/// An installation's record of its database, and the rule that admits a database: it must contain the installation's
/// history, apart from the last seconds of use.
struct KnownDatabase: Codable, Equatable, Sendable {
    /// Each value completes a sentence about a refused database.
    enum Difference: String {
        case empty = "has no tables of this release"
        case foreign = "belongs to another installation"
        case copy = "is a copy"
        case outdated = "is an outdated copy"
    }

    /// The heartbeats that an asynchronous standby may lack. Each is a second of use, so an outage does not count.
    static let maxMissingBeats = 10
    /// The heartbeats after which a new record is due.
    static let beatsPerRecord = 2

    /// Grows with each record. Of several records with one version, the first counts.
    let version: Int
    let database: DatabaseIdentity
    /// See ``marks``; nil in the records of release 2.0.
    private let recentMarks: [Mark]?

    /// The mark that every admitted database must contain, followed by the first mark of each later epoch.
    private var marks: [Mark] {
        recentMarks ?? [Mark(epoch: database.epoch, beat: database.beat - Self.maxMissingBeats)]
    }

    /// The record that follows `previous`. It forgets the marks that `own` lacks, because that loss has been accepted.
    ///
    /// After a failover or an adoption it requires the current mark, so that the former database is refused at once.
    init(_ own: DatabaseHistory, after previous: KnownDatabase?, isAdopted: Bool = false) {
        version = (previous?.version ?? 0) + 1
        database = own.identity
        var marks = previous.map { isAdopted || $0.isFailover(to: own) ? [] : $0.marks.filter(own.contains) } ?? []
        if marks.last?.epoch != database.epoch { marks.append(database.mark) }
        recentMarks = Self.lastSeconds(of: marks, in: own)
    }

    private func isFailover(to own: DatabaseHistory) -> Bool {
        guard own.identity.id != database.id else { return false }
        return own.identity.address != database.address
            || own.periods.contains { $0.epoch > database.epoch && $0.isReplacement }
    }

    /// Advances the first mark until ``maxMissingBeats`` follow it.
    private static func lastSeconds(of marks: [Mark], in own: DatabaseHistory) -> [Mark] {
        var kept: [Mark] = []
        var remaining = maxMissingBeats
        for mark in marks.reversed() where remaining > 0 {
            let lastBeat = own.period(mark.epoch)?.lastBeat ?? mark.beat
            let beats = min(lastBeat - mark.beat, remaining)
            kept.insert(Mark(epoch: mark.epoch, beat: lastBeat - beats), at: 0)
            remaining -= beats
        }
        return kept
    }

    /// Why a database is refused; nil if it may be admitted.
    /// - Parameter own: nil for a database without tables.
    func difference(of own: DatabaseHistory?) -> Difference? {
        guard let own else { return .empty }
        guard own.identity.hasOrigin(of: database) else {
            return own.identity.createdAt == database.createdAt ? .copy : .foreign
        }
        return marks.prefix(1).allSatisfy(own.contains) ? nil : .outdated
    }

    /// Whether a database is the recorded database, which a replica may use without a new record.
    func names(_ own: DatabaseHistory?) -> Bool { own?.identity.id == database.id && difference(of: own) == nil }

    /// The recorded database, or else the most complete database that may be admitted.
    func choose(among writable: [DatabaseHistory]) -> DatabaseHistory? {
        writable.first(where: names)
            ?? writable.filter { difference(of: $0) == nil }.max { progress(of: $0) < progress(of: $1) }
    }

    /// The last mark that a database shares with the recent history.
    private func progress(of own: DatabaseHistory) -> Mark {
        let shared = marks.compactMap { own.period($0.epoch) }.last
        return Mark(epoch: shared?.epoch ?? 0, beat: shared?.lastBeat ?? 0)
    }

    /// Whether the recorded database has advanced so far that a new record is due.
    func isOutdated(by own: DatabaseHistory) -> Bool {
        own.identity.mark >= Mark(epoch: database.epoch, beat: database.beat + Self.beatsPerRecord)
    }

    /// The time from which a database certainly lacks the installation's data; nil if it contains the latest record.
    func startOfLoss(in own: DatabaseHistory?) -> Timestamp? {
        guard let own, own.identity.createdAt == database.createdAt else {
            return Timestamp(milliseconds: Int64(database.createdAt / 1_000))
        }
        if own.contains(database.mark) { return nil }
        if let shared = marks.compactMap({ own.period($0.epoch) }).last { return shared.end }
        // The record does not show whether the older epochs of `own` belong to the installation. The id of an epoch is
        // the time of its beginning.
        let oldest = marks.first?.epoch ?? database.epoch
        let ends = own.periods.filter { $0.epoch < oldest }.suffix(1).map(\.end)
        return (ends + [Timestamp(milliseconds: Int64(oldest))]).min()
    }
}
