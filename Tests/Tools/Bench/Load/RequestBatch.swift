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
}

/// The requests of one measurement, with the times of their confirms and outcomes. The publisher and the listener
/// record them from their threads.
final class RequestBatch: Sendable {
    /// The recorded times by the steady clock; 0 if something hasn't happened.
    struct Journal: Sendable {
        var schedule: Schedule
        var sent = 0
        var confirmed: [UInt64]
        var arrived: [UInt64]
        var confirmedCount = 0
        /// The index of the first unconfirmed request.
        var oldest = 0
        var arrivedCount = 0
        /// Repeated outcomes.
        var duplicates = 0
        /// Outcomes other than confirmations.
        var rejected = 0
        /// When the last outcome arrived.
        var last: UInt64 = 0
    }

    /// The number of the first request.
    let first: Int
    let count: Int
    private let state: Mutex<Journal>
    private let stopped = Atomic(false)

    init(first: Int, count: Int, rate: Double?) {
        self.first = first
        self.count = count
        let none = [UInt64](repeating: 0, count: count)
        state = Mutex(Journal(schedule: Schedule(start: steadyNow, rate: rate), confirmed: none, arrived: none))
    }

    var journal: Journal { state.withLock { $0 } }
    var counts: (confirmed: Int, arrived: Int) { state.withLock { ($0.confirmedCount, $0.arrivedCount) } }

    /// Starts the schedule now.
    func begin() -> Schedule {
        state.withLock { journal in
            journal.schedule.start = steadyNow
            return journal.schedule
        }
    }

    /// Records how many requests have been sent.
    func send(_ count: Int) { state.withLock { $0.sent = count } }

    /// Records a confirm by its delivery tag; `multiple` includes all requests before it.
    func confirm(_ tag: Int, multiple: Bool) {
        let now = steadyNow
        state.withLock { journal in
            for index in (multiple ? min(journal.oldest, tag) : tag - 1)..<tag where journal.confirmed[index] == 0 {
                journal.confirmed[index] = now
                journal.confirmedCount += 1
            }
            while journal.oldest < count, journal.confirmed[journal.oldest] != 0 { journal.oldest += 1 }
        }
    }

    /// Records an outcome by the request's number.
    func arrive(_ number: Int, isConfirmed: Bool) {
        let now = steadyNow
        let index = number - first
        guard 0..<count ~= index else { return }
        state.withLock { journal in
            guard journal.arrived[index] == 0 else {
                journal.duplicates += 1
                return
            }
            journal.arrived[index] = now
            journal.arrivedCount += 1
            if !isConfirmed { journal.rejected += 1 }
            journal.last = now
        }
    }

    /// Stops publishing.
    func stop() { stopped.store(true, ordering: .relaxed) }
    var isStopped: Bool { stopped.load(ordering: .relaxed) }
}
