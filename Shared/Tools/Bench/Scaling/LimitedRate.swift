/// The throughput of CPU-limited replicas of booking-intake for one kind of command.
struct LimitedRate: Codable, Sendable {
    /// The period during which the replicas were limited.
    struct Period: Sendable {
        /// The start and end, on the monotonic clock.
        let times: ClosedRange<UInt64>
        /// The CPU time of all replicas.
        let processorSeconds: Double
    }

    let kind: LoadKind
    let replicas: Int
    /// The size of the backlog, and the outcomes that arrived while the replicas were limited.
    let sent, measured: Int
    let seconds: Double
    let outcomesPerSecond: Double
    /// The fraction of their CPU limit that the replicas used. A value well below 1 indicates another bottleneck.
    let utilization: Double
    let isComplete: Bool

    /// - Parameter journals: one for each publisher.
    init(_ kind: LoadKind, replicas: Int, coresPerReplica: Double, _ journals: [RequestBatch.Journal], _ period: Period)
    {
        self.kind = kind
        self.replicas = replicas
        sent = journals.reduce(0) { $0 + $1.script.count }
        measured = journals.flatMap(\.arrived).count(where: period.times.contains)
        seconds = max(Double(period.times.upperBound - period.times.lowerBound), 1) / 1e9
        outcomesPerSecond = Double(measured) / seconds
        utilization = period.processorSeconds / (seconds * coresPerReplica * Double(replicas))
        isComplete = journals.allSatisfy { Measurement($0).isComplete }
    }
}
