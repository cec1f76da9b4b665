import CarameloLocking
import Synchronization

/// The times at which the requests of a batch are due.
struct Schedule: Sendable {
    /// When the first request is due.
    var start: UInt64
    /// Requests per second; nil for as fast as the broker confirms them.
    let rate: Double?

    /// When the request at an index is due. That doesn't depend on the requests before it, so a stall delays every
    /// later request by its whole length.
    func due(_ index: Int) -> UInt64 {
        guard let rate else { return start }
        return start + UInt64(Double(index) / rate * 1e9)
    }

    /// The schedule of ``LoadKind/scheduledMessages``, which are evenly spaced.
    func messages(of kind: LoadKind) -> Schedule {
        Schedule(start: start, rate: rate.map { $0 * Double(kind.scheduledMessages) })
    }
}

/// The commands of one measurement, with the times of their confirms and outcomes by the indices of its ``Script``. The
/// publisher and the listener record them from their threads.
final class RequestBatch: Sendable {
    struct Counts: Equatable, Sendable {
        var confirmed = 0
        var arrived = 0
        var replies = 0
        /// Checkouts that ended without a request.
        var refusedHolds = 0
        var answeredSearches = 0
    }

    /// The recorded times by the steady clock; 0 if something hasn't happened.
    struct Journal: Sendable {
        let script: Script
        var schedule: Schedule
        var sent = 0
        var confirmed: [UInt64]
        var arrived: [UInt64]
        var hasReply: [Bool]
        /// The times of the replies to searches, by the number of the search.
        var searchReplies: [UInt64]
        /// The number of commands that ask for an answer.
        let expectedReplies: Int
        var counts = Counts()
        /// The first index without a confirm.
        var firstUnconfirmed = 0
        /// Repeated outcomes.
        var duplicates = 0
        /// Outcomes and answers other than those that were asked for.
        var rejected = 0
        /// The outcomes that were asked for, without duplicates.
        var correctOutcomes = 0
        /// The reply to the first refused hold.
        var firstRefusal: String?
        /// Replies that did not list exactly the matching flights, and the first of these replies.
        var wrongSearches = 0
        var firstWrongSearch: String?
        /// When the last outcome or answer arrived.
        var lastArrival: UInt64 = 0
    }

    let script: Script
    private let state: Locked<Journal>
    private let stopped = Atomic(false)
    private let scheduled = Atomic(true)

    init(_ script: Script, rate: Double?) {
        self.script = script
        let none = [UInt64](repeating: 0, count: script.count)
        state = Locked(
            Journal(
                script: script, schedule: Schedule(start: monotonicNow, rate: rate), confirmed: none, arrived: none,
                hasReply: Array(repeating: false, count: script.count),
                searchReplies: Array(repeating: 0, count: script.searches),
                expectedReplies: script.kind.expectsReplies ? script.steps.count { _ in true } : 0))
    }

    var journal: Journal { state.withLock { $0 } }
    var counts: Counts { state.withLock { $0.counts } }

    /// Every outcome and every answer has arrived.
    var isFinished: Bool {
        state.withLock { journal in
            let refused = journal.counts.refusedHolds
            return journal.counts.arrived + refused == script.count
                && journal.counts.replies + refused == journal.expectedReplies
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

    /// Records the confirm of a command; `multiple` includes all before it.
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

    /// Records an outcome.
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

    /// Records the answer to a command. Answers may come twice.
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

    /// Records that a checkout will have no outcome.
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

    /// Records that the reply to a search is wrong.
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
