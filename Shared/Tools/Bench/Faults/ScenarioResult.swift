/// The latency of the requests in one fault scenario.
struct ScenarioResult: Codable, Sendable {
    /// The latency of the requests that were due while the fault was active.
    struct AffectedRequests: Codable, Sendable {
        /// The time until the publisher confirm, which is how long a publisher waits.
        let confirm: Latency
        /// The time until the outcome, which is how long the caller of a synchronous API would wait.
        let outcome: Latency
        /// The fractions of the requests whose outcome is missing, or took longer than 2 s or 30 s.
        let slowerThan2Seconds, slowerThan30Seconds: Double

        enum CodingKeys: String, CodingKey {
            case confirm, outcome
            case slowerThan2Seconds = "givenUpAfter2"
            case slowerThan30Seconds = "givenUpAfter30"
        }
    }

    /// The highest latencies among the requests that were due in one interval of 250 ms.
    struct Interval: Codable, Sendable {
        /// The start of the interval, in seconds since the first request was due.
        let second: Double
        /// The times until the publisher confirm and until the outcome, in milliseconds.
        let confirm, outcome: Double
    }

    let scenario: FaultScenario
    let sent, outcomes: Int
    /// The start and end of the fault, in seconds since the first request was due.
    let faultStart, faultEnd: Double
    let affected: AffectedRequests
    /// The time from the end of the fault until all earlier requests had their outcomes.
    let secondsToCatchUp: Double
    let intervals: [Interval]

    enum CodingKeys: String, CodingKey {
        case sent, outcomes, secondsToCatchUp
        case scenario = "scene"
        case faultStart = "troubleFrom"
        case faultEnd = "troubleTo"
        case affected = "troubled"
        case intervals = "moments"
    }

    /// - Parameter fault: the start and end of the fault, on the monotonic clock.
    init(_ scenario: FaultScenario, _ journal: RequestBatch.Journal, fault: ClosedRange<UInt64>) {
        let schedule = journal.schedule
        func seconds(_ time: UInt64) -> Double { Double(max(time, schedule.start) - schedule.start) / 1e9 }
        self.scenario = scenario
        sent = journal.confirmed.count
        outcomes = journal.counts.arrived
        faultStart = seconds(fault.lowerBound)
        faultEnd = seconds(fault.upperBound)
        let all = journal.confirmed.indices
        let start = all.first { schedule.due($0) >= fault.lowerBound } ?? 0
        let end = max(start, all.first { schedule.due($0) >= fault.upperBound } ?? all.upperBound)
        let duringFault = start..<end
        let outcomeWaits = journal.waits(until: journal.arrived, of: duringFault)
        func fraction(slowerThan seconds: UInt64) -> Double {
            let missing = duringFault.count - outcomeWaits.count
            let slow = outcomeWaits.count { $0 > seconds * 1_000_000_000 }
            return duringFault.isEmpty ? 0 : Double(slow + missing) / Double(duringFault.count)
        }
        affected = AffectedRequests(
            confirm: Latency(nanoseconds: journal.waits(until: journal.confirmed, of: duringFault)),
            outcome: Latency(nanoseconds: outcomeWaits), slowerThan2Seconds: fraction(slowerThan: 2),
            slowerThan30Seconds: fraction(slowerThan: 30))
        let lastOutcome = journal.arrived[..<end].max() ?? 0
        secondsToCatchUp = Double(max(lastOutcome, fault.upperBound) - fault.upperBound) / 1e9
        intervals = Self.intervals(of: journal)
    }

    private static func intervals(of journal: RequestBatch.Journal) -> [Interval] {
        guard let rate = journal.schedule.rate else { return [] }
        let size = max(1, Int(rate / 4))
        return stride(from: 0, to: journal.confirmed.count, by: size).map { start in
            let indices = start..<min(start + size, journal.confirmed.count)
            func longest(_ times: [UInt64]) -> Double {
                Double(journal.waits(until: times, of: indices).max() ?? 0) / 1e6
            }
            return Interval(
                second: Double(start) / rate, confirm: longest(journal.confirmed), outcome: longest(journal.arrived))
        }
    }
}
