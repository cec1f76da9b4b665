import Histogram

/// The result of one batch. Counts are in outcomes: a family booking counts as three, and a single change or
/// cancellation as one.
struct Measurement: Codable, Sendable {
    /// The resources that one part of the system used.
    struct Part: Codable, Sendable {
        let name: String
        let processes: Int
        /// Processor time per request.
        let processorMilliseconds: Double
        /// The memory (RssAnon) of the part's largest process.
        let megabytesBefore, megabytesPeak, megabytesAfter: Double

        enum CodingKeys: String, CodingKey {
            case name, processes, processorMilliseconds, megabytesBefore, megabytesAfter
            case megabytesPeak = "megabytesMost"
        }
    }

    /// The results of the searches that precede the checkouts.
    struct Searches: Codable, Sendable {
        /// The numbers of searches, of replies, and of wrong replies.
        let asked, answers, wrong: Int
        /// Correct replies per second.
        let perSecond: Double
        /// The time from when a search was due until its reply arrived; nil without a rate.
        let latency: Latency?
    }

    let kind: LoadKind
    /// Requests per second; nil if requests were sent as fast as the broker confirmed them.
    let rate: Double?
    let sent, confirmed, outcomes, duplicates, rejected: Int
    /// The number of commands that expect a reply, and the number that received a reply.
    let asked, answers: Int
    /// The time from when the first request was due until the last outcome, reply or mail arrived.
    let seconds: Double
    let outcomesPerSecond: Double
    /// The time from when a request was due until the broker confirmed it; nil without a rate.
    let confirm: Latency?
    /// The time from when a request was due until its outcome arrived; nil without a rate.
    let outcome: Latency?
    /// Nil if the kind has no searches.
    let searches: Searches?
    /// Nil unless the kind is `sale`.
    let sales: Sales?
    var parts: [Part] = []

    init(_ journal: RequestBatch.Journal) {
        kind = journal.script.kind
        rate = journal.schedule.rate
        sent = journal.confirmed.count
        confirmed = journal.counts.confirmed
        outcomes = journal.counts.arrived
        duplicates = journal.duplicates
        rejected = journal.rejected
        asked = journal.expectedReplies
        answers = journal.counts.replies
        let start = journal.schedule.start
        seconds = Double(max(journal.lastArrival, start) - start) / 1e9
        outcomesPerSecond = seconds > 0 ? Double(journal.correctOutcomes) / seconds : 0
        searches = kind.searches > 0 ? Searches(journal, seconds: seconds) : nil
        sales = kind == .sale ? Sales(journal, outcomesPerSecond: outcomesPerSecond) : nil
        guard rate != nil else {
            confirm = nil
            outcome = nil
            return
        }
        confirm = Latency(nanoseconds: journal.waits(until: journal.confirmed))
        outcome = Latency(nanoseconds: journal.waits(until: journal.arrived))
    }

    /// Whether every command was confirmed and has its correct outcomes and reply, every search has a correct reply,
    /// and every sale has exactly its mails.
    var isComplete: Bool {
        let areSearchesComplete = searches.map { $0.answers == $0.asked && $0.wrong == 0 } ?? true
        let areMailsComplete = sales.map { $0.wrong == 0 } ?? true
        let areCommandsComplete = confirmed == sent && outcomes == sent && answers == asked && rejected == 0
        return areCommandsComplete && areSearchesComplete && areMailsComplete
    }
}

extension Measurement.Searches {
    init(_ journal: RequestBatch.Journal, seconds: Double) {
        asked = journal.script.searches
        answers = journal.counts.answeredSearches
        wrong = journal.wrongSearches
        perSecond = seconds > 0 ? Double(answers - wrong) / seconds : 0
        latency = journal.schedule.rate == nil ? nil : Latency(nanoseconds: journal.searchWaits)
    }
}

extension RequestBatch.Journal {
    /// Returns the nanoseconds from each request's due time to its entry in `times`. Entries of 0 are skipped.
    func waits(until times: [UInt64], of indices: Range<Int>? = nil) -> [UInt64] {
        (indices ?? times.indices).compactMap { index in
            // A family is due when its first member is due, and a checkout when its last search is due.
            let first = script.step(at: index).indices.lowerBound
            return wait(ofMessage: (first + 1) * script.kind.scheduledMessages - 1, until: times[index])
        }
    }

    /// The nanoseconds from each answered search's due time to its reply.
    var searchWaits: [UInt64] { searchReplies.enumerated().compactMap { wait(ofMessage: $0, until: $1) } }

    private func wait(ofMessage number: Int, until time: UInt64) -> UInt64? {
        let due = schedule.messages(of: script.kind).due(number)
        return time == 0 ? nil : max(time, due) - due
    }
}

/// The distribution of waiting times: an HdrHistogram in microseconds up to an hour, exact to three digits.
///
/// Each time is measured from when the request was due, and a late request does not delay the schedule. A stall
/// therefore counts for every request that it affects, and there is no "coordinated omission" to correct.
struct Latency: Codable, Sendable {
    /// A point of the percentile plot.
    struct Point: Codable, Sendable {
        let percentile: Double
        let milliseconds: Double
    }

    let count: Int
    let p50, p90, p99, p999, max, mean: Double
    /// The points get closer together towards 100 percent.
    let curve: [Point]

    private static let hour: UInt64 = 3_600_000_000

    init(nanoseconds: some Sequence<UInt64>) {
        var histogram = Histogram<UInt64>(highestTrackableValue: Self.hour, numberOfSignificantValueDigits: .three)
        for time in nanoseconds { histogram.record(Swift.min(time / 1_000, Self.hour)) }
        func milliseconds(_ microseconds: UInt64) -> Double { Double(microseconds) / 1_000 }
        func percentile(_ percentile: Double) -> Double { milliseconds(histogram.valueAtPercentile(percentile)) }
        count = Int(histogram.totalCount)
        p50 = percentile(50)
        p90 = percentile(90)
        p99 = percentile(99)
        p999 = percentile(99.9)
        let highest = percentile(100)
        max = highest
        mean = count == 0 ? 0 : histogram.mean / 1_000
        curve = histogram.percentiles(ticksPerHalfDistance: 5).map {
            // The histogram returns the upper end of a bucket, which may be above the highest recorded value.
            Point(percentile: $0.percentileLevelIteratedTo, milliseconds: Swift.min(milliseconds($0.value), highest))
        }
    }
}
