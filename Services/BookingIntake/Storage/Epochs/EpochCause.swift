/// Why an epoch began, as in `epochs.cause`. It decides how many booking numbers are skipped.
enum EpochCause: String {
    /// The server was restarted, and a replica that saw it just before misses nothing. Event ids stay as they are.
    case interruption
    /// The server was restarted, and nobody can vouch for it. A restored snapshot of its disk looks the same.
    case restart
    /// Another timeline or cluster: a promoted standby, or point-in-time recovery.
    case failover
    /// The tables are in other files: a dump was loaded.
    case copy
    /// A replica or an operator knows of a loss that the server shows no sign of.
    case loss

    /// The most booking numbers a second, on average, that a lost history may have used.
    private static let fullRate = 20_000
    /// The same, after the first minute of a restart. At the full rate, a night's rest would add ten digits.
    private static let idleRate = 200
    /// A replica's knowledge is as old as its last heartbeat.
    private static let maxUnseenMilliseconds = 2_000
    private static let numbersPerChange = 2_000

    /// Whether another copy of the database has taken the place of the one before.
    var isReplacement: Bool { self == .failover || self == .copy }

    /// How many booking numbers may have been given out in a time of which the database knows nothing.
    ///
    /// It is not rounded. So a second restore of the same backup skips more than the first, and what followed that.
    func skippedNumbers(inMilliseconds unknownMilliseconds: Int) -> Int {
        let time = max(unknownMilliseconds, 1_000)
        switch self {
        case .interruption: return min(time, Self.maxUnseenMilliseconds) * Self.fullRate / 1_000
        case .restart: return (min(time, 60_000) * Self.fullRate + max(0, time - 60_000) * Self.idleRate) / 1_000
        case .failover, .copy, .loss: return time * Self.fullRate / 1_000
        }
    }

    /// The same for the changes of one booking.
    func skippedChanges(inMilliseconds unknownMilliseconds: Int) -> Int {
        self == .interruption ? 0 : skippedNumbers(inMilliseconds: unknownMilliseconds) / Self.numbersPerChange
    }
}
