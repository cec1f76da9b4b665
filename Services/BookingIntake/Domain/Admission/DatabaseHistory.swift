import CarameloContract

/// A point in the history of a database.
struct Mark: Codable, Comparable, Sendable {
    let epoch: Int
    let beat: Int

    static func < (left: Self, right: Self) -> Bool { (left.epoch, left.beat) < (right.epoch, right.beat) }
}

/// A database, and how far each of its epochs has got.
///
/// A copy cannot write without beginning an epoch of its own. Two databases that have reached the same ``Mark``
/// therefore have the same data up to that mark, whereas the heartbeats of different epochs cannot be compared.
struct DatabaseHistory: Equatable, Sendable {
    struct Period: Equatable, Sendable {
        let epoch: Int
        /// Whether the epoch began because this copy had replaced another.
        let isReplacement: Bool
        var lastBeat: Int
        /// The time of the epoch's last write.
        var end: Timestamp
    }

    let identity: DatabaseIdentity
    /// All epochs, from the first, whose id is 0, to the current epoch.
    let periods: [Period]

    func period(_ epoch: Int) -> Period? { periods.last { $0.epoch == epoch } }

    func contains(_ mark: Mark) -> Bool { period(mark.epoch).map { $0.lastBeat >= mark.beat } ?? false }

    /// Whether this database has all the data of `other`.
    func contains(_ other: Self) -> Bool {
        identity.createdAt == other.identity.createdAt && contains(other.identity.mark)
    }
}
