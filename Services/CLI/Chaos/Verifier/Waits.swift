import CarameloExperiments
import CarameloLanguages

/// How many bookings waited for their outcomes, and for how long. Its property names are keys of `report.json`.
struct Waits: Codable, Sendable, Equatable {
    /// The requested bookings, whether they waited or not. Each member of a group or an exchange counts.
    var bookings = 0
    /// The bookings that waited for more than one second.
    var over1s = 0
    /// The bookings that waited for more than ten seconds. They are included in ``over1s``.
    var over10s = 0
    /// The longest wait, in seconds.
    var longest = 0.0
    /// The bookings that still had no outcome at the end. Their waits count until then.
    var unfinished = 0

    fileprivate mutating func add(_ other: Waits) {
        bookings += other.bookings
        over1s += other.over1s
        over10s += other.over10s
        longest = max(longest, other.longest)
        unfinished += other.unfinished
    }

    /// A summary such as `412 of 8,100 bookings waited over 1 s, 3 over 10 s, the longest 12 s`.
    var sentence: String {
        let many = "\(NumberFormat.count(over1s)) of \(NumberFormat.count(bookings, "booking")) waited over 1 s"
        return "\(many), \(NumberFormat.count(over10s)) over 10 s, the longest \(TimeFormat.brief(longest))"
            + (unfinished > 0 ? "; \(NumberFormat.count(unfinished)) never got an outcome" : "")
    }
}

extension Verdict {
    /// Counts the waits for the whole run, for each fault in the timeline, and for each kind of fault. A request counts
    /// for a fault if it was due in a second that the fault overlaps.
    mutating func recordWaits(_ samples: [Latencies.Sample]) {
        var bySecond: [Int: Waits] = [:]
        for sample in samples {
            let (begun, seconds) = (sample.begun, sample.seconds)
            let one = Waits(
                bookings: 1, over1s: seconds > 1 ? 1 : 0, over10s: seconds > 10 ? 1 : 0, longest: seconds,
                unfinished: sample.isUnfinished ? 1 : 0)
            bySecond[Int(begun), default: Waits()].add(one)
            for second in Int(begun)...Int(begun + seconds) where second < timeline.seconds.count {
                let waited = min(seconds, Double(second + 1) - begun)
                timeline.seconds[second].longestWait = max(waited, timeline.seconds[second].longestWait ?? 0)
            }
        }
        func total(in seconds: some Sequence<Int>) -> Waits {
            seconds.reduce(into: Waits()) { $0.add(bySecond[$1] ?? Waits()) }
        }
        waits = total(in: bySecond.keys)
        for (index, fault) in timeline.faults.enumerated() { timeline.faults[index].waits = total(in: fault.seconds) }
        waitsByFault = Dictionary(grouping: timeline.faults, by: \.fault).mapValues { faults in
            total(in: Set(faults.flatMap(\.seconds)))
        }
    }

    /// A row for each kind of fault, the longest wait first.
    var tableOfWaits: ResultTable {
        let sorted = waitsByFault.sorted { ($1.value.longest, $0.key) < ($0.value.longest, $1.key) }
        let rows = sorted.map { fault, waits in
            let counts = [waits.bookings, waits.over1s, waits.over10s].map { NumberFormat.count($0) }
            return [fault] + counts + [TimeFormat.brief(waits.longest)]
        }
        return ResultTable(
            "Waits", "bookings requested during each kind of fault; faults overlap",
            headings: ["Fault", "Bookings", "Over 1 s", "Over 10 s", "Longest"], rows: rows)
    }
}
