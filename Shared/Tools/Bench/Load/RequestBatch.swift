import CarameloLocking
import Synchronization

/// The times at which the requests of a batch are due.
struct Schedule: Sendable {
    /// When the first request is due.
    var start: UInt64
    /// Requests per second; nil to send as fast as the broker confirms.
    let rate: Double?

    /// Returns when the request at an index is due. The due time does not depend on earlier requests, so a stall counts
    /// toward the latency of every request that falls due during the stall.
    func due(_ index: Int) -> UInt64 {
        guard let rate else { return start }
        return start + UInt64(Double(index) / rate * 1e9)
    }

    /// The schedule of ``LoadKind/scheduledMessages``, which are evenly spaced.
    func messages(of kind: LoadKind) -> Schedule {
        Schedule(start: start, rate: rate.map { $0 * Double(kind.scheduledMessages) })
    }
}

/// Records when the confirms, outcomes and replies of one measurement arrive, indexed as in its ``Script``. The
/// publisher and the listener update the batch from their own threads.
final class RequestBatch: Sendable {
    struct Counts: Equatable, Sendable {
        var confirmed = 0
        var arrived = 0
        var replies = 0
        /// Checkouts that ended without a request.
        var refusedHolds = 0
        var answeredSearches = 0
        var mails = 0
    }

    /// The recorded data. Times are on the monotonic clock, and 0 means that the event has not happened.
    struct Journal: Sendable {
        let script: Script
        var schedule: Schedule
        var sent = 0
        /// The time of the broker's confirm for each index.
        var confirmed: [UInt64]
        /// The time of the outcome for each index.
        var arrived: [UInt64]
        var hasReply: [Bool]
        /// The times of the replies to searches, by the number of the search.
        var searchReplies: [UInt64]
        /// The number of mails that have arrived for each checkout; empty if the kind expects no mails.
        var mails: [Int]
        /// The number of commands that expect a reply.
        let expectedReplies: Int
        var counts = Counts()
        /// The first index without a confirm.
        var firstUnconfirmed = 0
        /// The number of duplicate outcomes.
        var duplicates = 0
        /// The number of wrong outcomes, wrong replies and refused holds.
        var rejected = 0
        /// The number of correct outcomes, excluding duplicates.
        var correctOutcomes = 0
        /// The reply to the first refused hold.
        var firstRefusal: String?
        /// The number of search replies that did not list exactly the matching flights.
        var wrongSearches = 0
        var firstWrongSearch: String?
        /// When the last outcome, reply or mail arrived.
        var lastArrival: UInt64 = 0
    }

    let script: Script
    private let state: Locked<Journal>
    private let stopped = Atomic(false)
    private let scheduled = Atomic(true)

    init(_ script: Script, rate: Double?) {
        self.script = script
        let none = [UInt64](repeating: 0, count: script.count)
        let mailedCheckouts = script.kind.mails > 0 ? script.count / script.kind.checkoutSize : 0
        state = Locked(
            Journal(
                script: script, schedule: Schedule(start: monotonicNow, rate: rate), confirmed: none, arrived: none,
                hasReply: Array(repeating: false, count: script.count),
                searchReplies: Array(repeating: 0, count: script.searches),
                mails: Array(repeating: 0, count: mailedCheckouts),
                expectedReplies: script.kind.expectsReplies ? script.steps.count { _ in true } : 0))
    }

    var journal: Journal { state.withLock { $0 } }
    var counts: Counts { state.withLock { $0.counts } }

    /// Whether every expected outcome, reply and mail has arrived.
    var isFinished: Bool {
        state.withLock { journal in
            let refused = journal.counts.refusedHolds
            let hasOutcomes = journal.counts.arrived + refused * script.kind.checkoutSize == script.count
            let hasReplies = journal.counts.replies + refused == journal.expectedReplies
            let expectedMails = (journal.mails.count - refused) * script.kind.mails
            return hasOutcomes && hasReplies && journal.counts.mails >= expectedMails
        }
    }

    /// Starts the schedule now.
    func begin() -> Schedule {
        state.withLock { journal in
            journal.schedule.start = monotonicNow
            return journal.schedule
        }
    }

    /// Records that the commands before this index have been sent.
    func recordSent(_ count: Int) { state.withLock { $0.sent = count } }

    /// Records the confirm of a command. With `multiple`, the confirm also covers all earlier commands.
    func recordConfirm(_ indices: Range<Int>, multiple: Bool) {
        let now = monotonicNow
        state.withLock { journal in
            let start = multiple ? min(journal.firstUnconfirmed, indices.lowerBound) : indices.lowerBound
            for index in start..<indices.upperBound where journal.confirmed[index] == 0 {
                journal.confirmed[index] = now
                journal.counts.confirmed += 1
            }
            while journal.firstUnconfirmed < script.count, journal.confirmed[journal.firstUnconfirmed] != 0 {
                journal.firstUnconfirmed += 1
            }
        }
    }

    func recordOutcome(_ index: Int, isCorrect: Bool) {
        let now = monotonicNow
        state.withLock { journal in
            if !isCorrect { journal.rejected += 1 }
            guard journal.arrived[index] == 0 else {
                journal.duplicates += 1
                return
            }
            journal.arrived[index] = now
            journal.counts.arrived += 1
            if isCorrect { journal.correctOutcomes += 1 }
            journal.lastArrival = now
        }
    }

    /// Records the reply to a command. A duplicate reply is counted only once.
    func recordReply(_ index: Int, isCorrect: Bool) {
        let now = monotonicNow
        state.withLock { journal in
            if !isCorrect { journal.rejected += 1 }
            guard !journal.hasReply[index] else { return }
            journal.hasReply[index] = true
            journal.counts.replies += 1
            journal.lastArrival = now
        }
    }

    /// Records a mail about the outcome with this index.
    func recordMail(_ index: Int) {
        let now = monotonicNow
        let checkout = index / script.kind.checkoutSize
        state.withLock { journal in
            journal.mails[checkout] += 1
            journal.counts.mails += 1
            journal.lastArrival = now
        }
    }

    /// Records a refused hold, whose checkout will have no outcome.
    func recordRefusedHold(_ reply: String) {
        state.withLock { journal in
            journal.rejected += 1
            journal.counts.refusedHolds += 1
            journal.firstRefusal = journal.firstRefusal ?? reply
        }
    }

    /// Records the reply to a search.
    /// - Returns: the index of the search's checkout, if this reply was the last that the checkout waited for.
    func recordSearchReply(_ number: Int) -> Int? {
        let now = monotonicNow
        let searches = script.kind.searches
        let index = number / searches
        return state.withLock { journal in
            guard journal.searchReplies[number] == 0 else { return nil }
            journal.searchReplies[number] = now
            journal.counts.answeredSearches += 1
            journal.lastArrival = now
            return journal.searchReplies[index * searches..<(index + 1) * searches].contains(0) ? nil : index
        }
    }

    func recordWrongSearch(_ reply: String) {
        state.withLock { journal in
            journal.wrongSearches += 1
            journal.firstWrongSearch = journal.firstWrongSearch ?? reply
        }
    }

    /// Lets the remaining commands be published at once, which ends a measurement early without losing an outcome.
    func abandonSchedule() { scheduled.store(false, ordering: .relaxed) }
    var keepsSchedule: Bool { scheduled.load(ordering: .relaxed) }

    /// Stops publishing.
    func stop() { stopped.store(true, ordering: .relaxed) }
    var isStopped: Bool { stopped.load(ordering: .relaxed) }
}
