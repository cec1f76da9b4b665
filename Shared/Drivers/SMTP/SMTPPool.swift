/// The connections of an ``SMTPClient``, and the mails that wait for one.
///
/// A new connection is checked before it gets a mail. So no mail depends on whether the server takes one more.
struct SMTPPool {
    typealias Continuation = CheckedContinuation<Result<SMTPConnection?, SMTPUnavailable>, Never>

    struct WaitingMail {
        let priority: MailPriority
        let since: ContinuousClock.Instant
        let continuation: Continuation
    }

    /// The most mails that are sent at a time.
    private let size: Int
    private var idle: [SMTPConnection] = []
    /// By priority, and then oldest first.
    private(set) var waiting: [WaitingMail] = []
    /// How many connections carry a mail.
    private(set) var sendingCount = 0
    /// How many are being opened or checked.
    private(set) var checkingCount = 0
    /// A lower number of connections, after the server has refused one.
    private var limit: (count: Int, until: ContinuousClock.Instant)?
    /// The pace of all mails.
    var pace = SMTPPace()
    /// Set while the pace holds mails back: the time at which ``dispatch()`` must be called.
    private(set) var pauseEnd: ContinuousClock.Instant?

    /// How long the number stays lower.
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

    /// Ends the wait of the mails that have waited for at least so long.
    mutating func dismiss(after time: Duration = .zero, with result: Result<SMTPConnection?, SMTPUnavailable>) {
        let now = ContinuousClock.now
        dismiss(with: result) { now - $0.since >= time }
    }

    /// Ends the wait of the mails that have waited for at least so long, and are behind a mail of a higher priority.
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

    /// How many connections to open for the mails that have waited for at least so long.
    func connectionsNeeded(after time: Duration) -> Int {
        let now = ContinuousClock.now
        let maxCount = limit.flatMap { now < $0.until ? $0.count : nil } ?? size
        var wanted = waiting.count { now - $0.since >= time }
        // Paced mails begin one by one.
        if pace.isActive(now: now) { wanted = min(wanted, pauseEnd == nil ? 1 : 0) }
        return max(0, min(wanted - checkingCount, maxCount - count))
    }

    /// Counts a check.
    /// - Returns: an idle connection for it, if there is one.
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

    /// Ends a mail that has a result. A server that throttles may count open connections, so a spare one is closed.
    mutating func endSending(_ connection: SMTPConnection, with result: SMTPResult) {
        let isSpare = if case .throttled = result { !idle.isEmpty } else { false }
        endSending(connection, isUsable: !isSpare)
    }

    /// Opens no further connection for a while.
    mutating func stopGrowing() { limit = (max(1, count), .now + Self.limitDuration) }

    /// Starts anew, when the server is unavailable: the waiting mails fail, and the idle connections are closed.
    mutating func reset(because failure: SMTPUnavailable) {
        dismiss(with: .failure(failure))
        for connection in idle { connection.closeLater() }
        idle = []
        limit = nil
    }

    private mutating func release(_ connection: SMTPConnection, isUsable: Bool) {
        // One more than `size` may stay: it is checked while all others wait for slow answers.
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
