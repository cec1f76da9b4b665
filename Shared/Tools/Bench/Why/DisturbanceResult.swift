/// The waiting times of callers during a disturbance.
struct DisturbanceResult: Codable, Sendable {
    /// The requests that were due during the disturbance.
    struct Troubled: Codable, Sendable {
        /// The time until the broker confirmed them. A caller waits this long.
        let confirm: Latency
        /// The time until their outcomes arrived. With a synchronous call a caller would wait this long.
        let outcome: Latency
        /// The share of requests (0 to 1) whose outcome took longer than 2 or 30 seconds.
        let givenUpAfter2, givenUpAfter30: Double
    }
    /// The longest waits of the requests due in a quarter of a second, in milliseconds.
    struct Moment: Codable, Sendable {
        let second, confirm, outcome: Double
    }

    let scene: Disturbance
    let sent, outcomes: Int
    /// The start and end of the disturbance, in seconds since the first request was due.
    let troubleFrom, troubleTo: Double
    let troubled: Troubled
    /// The time from the end of the disturbance until all earlier requests had their outcomes.
    let secondsToCatchUp: Double
    let moments: [Moment]

    /// - Parameter trouble: the start and end of the disturbance by the steady clock.
    init(_ disturbance: Disturbance, _ journal: RequestBatch.Journal, trouble: ClosedRange<UInt64>) {
        let schedule = journal.schedule
        func seconds(_ time: UInt64) -> Double { Double(max(time, schedule.start) - schedule.start) / 1e9 }
        scene = disturbance
        sent = journal.confirmed.count
        outcomes = journal.counts.arrived
        troubleFrom = seconds(trouble.lowerBound)
        troubleTo = seconds(trouble.upperBound)
        let all = journal.confirmed.indices
        let from = all.first { schedule.due($0) >= trouble.lowerBound } ?? 0
        let to = max(from, all.first { schedule.due($0) >= trouble.upperBound } ?? all.upperBound)
        let outcomes = journal.waits(until: journal.arrived, of: from..<to)
        func share(over seconds: UInt64) -> Double {
            let late = outcomes.count { $0 > seconds * 1_000_000_000 } + (to - from - outcomes.count)
            return to > from ? Double(late) / Double(to - from) : 0
        }
        troubled = Troubled(
            confirm: Latency(nanoseconds: journal.waits(until: journal.confirmed, of: from..<to)),
            outcome: Latency(nanoseconds: outcomes), givenUpAfter2: share(over: 2), givenUpAfter30: share(over: 30))
        let last = journal.arrived[..<to].max() ?? 0
        secondsToCatchUp = Double(max(last, trouble.upperBound) - trouble.upperBound) / 1e9
        moments = Self.moments(journal)
    }

    private static func moments(_ journal: RequestBatch.Journal) -> [Moment] {
        guard let rate = journal.schedule.rate else { return [] }
        let size = max(1, Int(rate / 4))
        return stride(from: 0, to: journal.confirmed.count, by: size).map { start in
            let indices = start..<min(start + size, journal.confirmed.count)
            func longest(_ times: [UInt64]) -> Double {
                Double(journal.waits(until: times, of: indices).max() ?? 0) / 1e6
            }
            return Moment(
                second: Double(start) / rate, confirm: longest(journal.confirmed), outcome: longest(journal.arrived))
        }
    }
}
