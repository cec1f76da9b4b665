import CarameloHarness
import CarameloLanguages

/// How many bookings waited for their outcomes, and for how long. Its property names are keys of `report.json`.
struct Waits: Codable, Sendable, Equatable {
    /// Single requests that got an outcome, whether they waited or not.
    var bookings = 0
    /// The bookings that waited for more than one second.
    var over1s = 0
    /// The bookings that waited for more than ten seconds. They are included in ``over1s``.
    var over10s = 0
    /// The longest wait, in seconds.
    var longest = 0.0

    fileprivate mutating func add(_ other: Waits) {
        bookings += other.bookings
        over1s += other.over1s
        over10s += other.over10s
        longest = max(longest, other.longest)
    }

    /// A summary such as `412 of 8,100 bookings waited over 1 s, 3 over 10 s, the longest 12 s`.
    var sentence: String {
        let many = "\(NumberFormat.count(over1s)) of \(NumberFormat.count(bookings, "booking")) waited over 1 s"
        return "\(many), \(NumberFormat.count(over10s)) over 10 s, the longest \(TimeFormat.brief(longest))"
    }
}

extension Verdict {
    /// Counts the waits for the whole run, for each fault in the timeline, and for each kind of fault. A request counts
    /// for a fault if it was due in a second that the fault overlaps.
    /// - Parameter samples: when each request was due and how long its outcome took, in seconds.
    mutating func recordWaits(_ samples: [(begun: Double, seconds: Double)]) {
        var bySecond: [Int: Waits] = [:]
        for (begun, seconds) in samples {
            let one = Waits(bookings: 1, over1s: seconds > 1 ? 1 : 0, over10s: seconds > 10 ? 1 : 0, longest: seconds)
            bySecond[Int(begun), default: Waits()].add(one)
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
