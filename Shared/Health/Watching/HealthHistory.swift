import CarameloContract
import CarameloLanguages

/// The measurements and incidents of an installation over the time of watching it.
package struct HealthHistory: Sendable {
    /// A quantity that is drawn over time.
    enum Measure: Hashable {
        case replicas(HealthStep)
        case rate(HealthStep)
        case backlog(HealthStep)
        case retries, quarantined, openLetters, bookingTime
    }

    private(set) var times: [Double] = []
    /// The value of each measure at each of the ``times``; nil where it is unknown.
    private(set) var values: [Measure: [Double?]] = [:]
    package private(set) var latest: HealthSample?
    /// When the newest reply arrived.
    package private(set) var lastReply: Double?
    private var log = IncidentLog()
    /// Since when each problem that may be transient has been present, by code.
    private var transientSince: [String: Double] = [:]

    package init() {}

    /// The incidents, oldest first.
    package var incidents: [Incident] { log.incidents.sorted { ($0.begins, $0.code) < ($1.begins, $1.code) } }

    /// The total backlog of the steps and retry queues in the latest sample; nil if a count is unknown.
    package var backlog: Int? {
        let measures = HealthStep.allCases.filter { !$0.isOptional }.map(Measure.backlog) + [.retries]
        let counts = measures.compactMap(current)
        return counts.count == measures.count ? Int(counts.reduce(0, +)) : nil
    }

    /// Whether the latest sample shows no problem, and no message or booking that waits.
    package var isIdle: Bool {
        guard let latest, backlog == 0 else { return false }
        let report = HealthReport(latest.replies, in: .english)
        return report.status == .ok && report.pending.count == 0 && report.quarantined.count == 0
    }

    /// The current value of a measure; nil if it is unknown. Not every sample has a booking, so the time of a booking
    /// stays current for as long as a reply.
    func current(_ measure: Measure) -> Double? {
        guard measure == .bookingTime else { return values[measure]?.last ?? nil }
        let recent = times.count { latest?.time ?? 0 < $0 + RecentReplies.maxAge }
        return values[measure]?.suffix(recent).compactMap(\.self).last
    }

    /// The number of replicas that have replied at some time, but no longer do so.
    package var endedReplicas: Int { log.trackers.map(\.ended.count).reduce(0, +) }

    package mutating func add(_ sample: HealthSample) {
        let report = HealthReport(sample.replies, in: .english)
        let unconfirmed = unconfirmedProblems(of: report, at: sample.time)
        latest = sample
        latest?.replies.unconfirmedProblems = unconfirmed
        lastReply = sample.lastReply ?? lastReply
        log.add(sample, report)
        for tracker in log.trackers {
            latest?.replies.losses[tracker.service] = tracker.losses(since: sample.time - 60)
            let (replaced, missing) = tracker.lost
            latest?.replies.lost[tracker.service] = missing
            // A crash loop must not fill the list.
            latest?.replies.replaced[tracker.service] = replaced.suffix(3)
        }
        latest?.replies.hasLastingFault = log.incidents.contains { $0.ends == nil }
        times.append(sample.time)
        for step in report.steps {
            let replicas = step.step.reporter.flatMap { sample.replies.byService[$0] }?.count { !$0.isStarting }
            append(replicas ?? (step.state == .failing ? 0 : step.consumers), to: .replicas(step.step))
            append(step.messages, to: .backlog(step.step))
            values[.rate(step.step), default: []].append(sample.rates[step.step])
        }
        values[.bookingTime, default: []].append(sample.bookingTime)
        append(report.retries.count, to: .retries)
        append(report.quarantined.count, to: .quarantined)
        append(report.letters.count, to: .openLetters)
    }

    package mutating func forget(before time: Double) {
        let count = times.prefix { $0 < time }.count
        times.removeFirst(count)
        values = values.mapValues { Array($0.dropFirst(count)) }
        log.forget(before: time)
    }

    /// As in a single check, a problem such as a queue without a consumer during a takeover must last to count. The
    /// problems of the first sample count at once, because their age is unknown.
    private mutating func unconfirmedProblems(of report: HealthReport, at time: Double) -> Set<String> {
        let codes = Set(report.findings.filter { $0.level == .problem }.map(\.code))
        let since = codes.intersection(HealthReplies.transientProblems).map {
            ($0, transientSince[$0] ?? (times.isEmpty ? -.infinity : time))
        }
        transientSince = Dictionary(uniqueKeysWithValues: since)
        return Set(transientSince.filter { time - $0.value < Double(HealthReplies.maxRechecks) }.keys)
    }

    private mutating func append(_ count: Int?, to measure: Measure) {
        values[measure, default: []].append(count.map(Double.init))
    }
}
