/// Holds the connections of an ``SMTPClient``, and the queue of mails that wait for a connection.
///
/// A new connection is checked before it carries a mail, so a mail does not fail just because the server refuses an
/// additional connection.
struct SMTPPool {
    typealias Continuation = CheckedContinuation<Result<SMTPConnection?, SMTPUnavailable>, Never>

    struct WaitingMail {
        let priority: MailPriority
        let since: ContinuousClock.Instant
        let continuation: Continuation
    }

    /// The maximum number of mails that are sent concurrently.
    private let size: Int
    private var idle: [SMTPConnection] = []
    /// The waiting mails, ordered by descending priority and then oldest first.
    private(set) var waiting: [WaitingMail] = []
    /// The number of connections that are sending a mail.
    private(set) var sendingCount = 0
    /// The number of connections that are being opened or checked.
    private(set) var checkingCount = 0
    /// A temporary cap on the number of connections, set after the server has refused a connection.
    private var limit: (count: Int, until: ContinuousClock.Instant)?
    /// The pace of all mails.
    var pace = SMTPPace()
    /// Set while the pace holds mails back: the time at which ``dispatch()`` must be called.
    private(set) var pauseEnd: ContinuousClock.Instant?

    /// How long that cap lasts.
    private static let limitDuration = Duration.seconds(60)

    init(size: Int) { self.size = size }

    /// Whether mails are being sent, or wait for a connection.
    var hasMails: Bool { sendingCount > 0 || !waiting.isEmpty }
    /// The number of connections.
    var count: Int { idle.count + sendingCount + checkingCount }

    /// Queues a mail behind those of the same or a higher priority.
    mutating func enqueue(_ continuation: Continuation, priority: MailPriority, since: ContinuousClock.Instant) {
        let index = waiting.firstIndex { $0.priority < priority } ?? waiting.endIndex
        waiting.insert(WaitingMail(priority: priority, since: since, continuation: continuation), at: index)
        dispatch()
    }

    /// Resumes the mails that have waited for at least `time` with `result`, and removes them from the queue.
    mutating func dismiss(after time: Duration = .zero, with result: Result<SMTPConnection?, SMTPUnavailable>) {
        let now = ContinuousClock.now
        dismiss(with: result) { now - $0.since >= time }
    }

    /// Dismisses the mails that have waited for at least `time` and are queued behind a mail of a higher priority.
    mutating func dismissOvertaken(after time: Duration) {
        guard let highest = waiting.first?.priority else { return }
        let now = ContinuousClock.now
        dismiss(with: .success(nil)) { $0.priority < highest && now - $0.since >= time }
    }

    private mutating func dismiss(
        with result: Result<SMTPConnection?, SMTPUnavailable>, if isDue: (WaitingMail) -> Bool
    ) {
        for mail in waiting where isDue(mail) { mail.continuation.resume(returning: result) }
        waiting.removeAll(where: isDue)
    }

    /// The number of connections to open for the mails that have waited for at least `time`.
    func connectionsNeeded(after time: Duration) -> Int {
        let now = ContinuousClock.now
        let maxCount = limit.flatMap { now < $0.until ? $0.count : nil } ?? size
        var wanted = waiting.count { now - $0.since >= time }
        // Paced mails start one at a time, so they need at most one new connection.
        if pace.isActive(now: now) { wanted = min(wanted, pauseEnd == nil ? 1 : 0) }
        return max(0, min(wanted - checkingCount, maxCount - count))
    }

    /// Records that a check begins.
    /// - Returns: an idle connection to check; `nil` if the caller must create a connection.
    mutating func beginCheck() -> SMTPConnection? {
        checkingCount += 1
        return idle.popLast()
    }

    mutating func endCheck(_ connection: SMTPConnection, isUsable: Bool) {
        checkingCount -= 1
        release(connection, isUsable: isUsable)
    }

    mutating func endSending(_ connection: SMTPConnection, isUsable: Bool) {
        sendingCount -= 1
        release(connection, isUsable: isUsable)
    }

    /// Takes a connection back after a mail. If the mail was throttled and another connection is idle, this connection
    /// is closed, because the server may be counting open connections.
    mutating func endSending(_ connection: SMTPConnection, with result: SMTPResult) {
        let isSpare = if case .throttled = result { !idle.isEmpty } else { false }
        endSending(connection, isUsable: !isSpare)
    }

    /// Caps the pool at its current number of connections for a while.
    mutating func stopGrowing() { limit = (max(1, count), .now + Self.limitDuration) }

    /// Fails the waiting mails, closes the idle connections and lifts the cap. Call it when the server is unavailable.
    mutating func reset(because failure: SMTPUnavailable) {
        dismiss(with: .failure(failure))
        closeIdle()
        limit = nil
    }

    mutating func closeIdle() {
        for connection in idle { connection.closeLater() }
        idle = []
    }

    private mutating func release(_ connection: SMTPConnection, isUsable: Bool) {
        // The pool may keep one connection more than `size`, for checks while all others wait for slow replies.
        if isUsable, idle.count + sendingCount <= size {
            idle.append(connection)
        } else {
            connection.closeLater()
        }
        dispatch()
    }

    /// Gives the idle connections to the waiting mails, as fast as the pace allows.
    mutating func dispatch() {
        while true {
            pauseEnd = waiting.isEmpty ? nil : pace.pauseEnd()
            guard !waiting.isEmpty, pauseEnd == nil, sendingCount < size, let connection = idle.popLast() else {
                return
            }
            pace.recordStart()
            sendingCount += 1
            waiting.removeFirst().continuation.resume(returning: .success(connection))
        }
    }
}
