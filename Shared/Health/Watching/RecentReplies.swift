import CarameloClient
import CarameloContract

/// The latest health reply of each replica. It decides which queries to send next, and turns the replies into samples.
/// Times are seconds since the watch began.
struct RecentReplies: Sendable {
    /// How long a query waits for its reply. It is below ``maxAge``, so that an error is known when a reply expires.
    static let timeout = 4.0
    /// How long a reply describes its replica. A replica that has not replied for this long is silent.
    static let maxAge = 5.0
    /// A replica is late if its latest reply is older than this.
    private static let lateAge = 2.0
    /// How long a service is not queried after a refusal, which closes the client's channel.
    private static let refusalPause = 30.0

    private let start: Double
    private var rosters: [HealthReporter: ReplicaRoster] = [:]
    private var failures: [HealthReporter: (error: ClientError, time: Double)] = [:]
    private var counts: (queues: [ServiceHealth.Queue], source: HealthReporter, arrival: Double)?
    /// When the query for ``counts`` was sent. A late reply to an earlier query must not replace newer counts.
    private var countsAskedAt = -Double.infinity
    /// The latest period in which replies have arrived without a pause. During a pause, the broker is the likely cause.
    private var arrivals = -Double.infinity ... -Double.infinity
    /// Since when each service's health queue has had a consumer.
    private var listeningSince: [HealthReporter: Double] = [:]
    private var hasEverReplied: Set<HealthReporter> = []
    /// booking-intake's unexpired replies. The oldest shows whether the pending bookings make progress.
    private var repliesOfIntake: [(health: ServiceHealth, arrival: Double)] = []

    init(at time: Double) { start = time }

    /// The queries of the next round. Only one query asks for the queues' counts, unless the previous counts have not
    /// arrived.
    mutating func queries(at time: Double) -> [(HealthReporter, HealthQuery)] {
        let source = counts.flatMap { time - $0.arrival < 1.5 ? $0.source : nil }
        return HealthReporter.allCases.filter { !isPaused($0, at: time) }.flatMap { reporter in
            let expected = max(consumers(of: reporter) ?? 0, reporter.hasServer ? 1 : 0)
            return (0..<rosters[reporter, default: .init()].beginRound(expected: expected, at: time)).map { index in
                var query = HealthQuery()
                let asksForCounts = index == 0 && (source == nil || source == reporter)
                query.omitsQueues = !asksForCounts
                return (reporter, query)
            }
        }
    }

    mutating func record(
        _ result: Result<ServiceHealth, ClientError>, of reporter: HealthReporter, askedAt: Double, at time: Double
    ) {
        switch result {
        case .failure(let error):
            failures[reporter] = (error, time)
            rosters[reporter]?.recordFailure(inRound: askedAt)
        case .success(var health):
            failures[reporter] = nil
            hasEverReplied.insert(reporter)
            arrivals = (time - arrivals.upperBound < Self.lateAge ? arrivals.lowerBound : time)...time
            if askedAt > countsAskedAt, health.queues.contains(where: { $0.consumers != nil }) {
                counts = (health.queues, reporter, time)
                countsAskedAt = askedAt
            }
            health.queues = []
            guard rosters[reporter]?.record(health, inRound: askedAt, at: time) == true else { return }
            if reporter == .bookingIntake, health.hasBacklogs { repliesOfIntake.append((health, time)) }
        }
    }

    /// The current state; `nil` while the first replies are awaited.
    mutating func sample(at time: Double) -> HealthSample? {
        repliesOfIntake.removeAll { time - $0.arrival >= Self.maxAge }
        var sample = HealthSample(time: time)
        sample.lastReply = time - arrivals.upperBound < Self.maxAge ? arrivals.upperBound : nil
        sample.replies.hasBrokerResponded = false
        sample.replies.earlier = repliesOfIntake.first?.health
        for reporter in HealthReporter.allCases { add(reporter, to: &sample) }
        // A first sample without these replies would show a frozen service as healthy.
        let isIncomplete = counts == nil || !sample.replies.awaited.isEmpty
        return isIncomplete && time - start < Self.maxAge ? nil : sample
    }

    private mutating func add(_ reporter: HealthReporter, to sample: inout HealthSample) {
        let time = sample.time
        let queues = counts.flatMap { time - $0.arrival < Self.maxAge ? $0.queues : nil }
        // The last replica has no other replica to answer its queries.
        let isQueueUnused = queues != nil && consumers(of: reporter) == 0
        listeningSince[reporter] = isQueueUnused ? nil : listeningSince[reporter] ?? time
        rosters[reporter]?.remove(at: time) {
            time - $0.arrival > Self.lateAge && (isQueueUnused || $0.health.replica?.isStopping == true)
        }
        let roster = rosters[reporter] ?? ReplicaRoster()
        let entries = roster.entries.values.sorted { $0.arrival > $1.arrival }
        var replying = entries.filter { time - $0.arrival < Self.maxAge }.map(\.health)
        let doRepliesArrive = time - arrivals.upperBound < Self.lateAge && time - arrivals.lowerBound > Self.lateAge
        let silent = doRepliesArrive ? entries.dropFirst(replying.count).map(\.health) : []
        if !silent.isEmpty { sample.replies.silent[reporter] = silent }
        let isNew = time - (listeningSince[reporter] ?? -.infinity) < Self.maxAge
        if !replying.isEmpty {
            replying[0].queues = queues ?? []
            sample.replies.byService[reporter] = replying
            let arePunctual = entries.allSatisfy { time - $0.arrival < Self.lateAge }
            if roster.incompleteRounds > 1, arePunctual { sample.replies.unanswered.insert(reporter) }
        } else if sample.lastReply != nil, silent.isEmpty, isNew || !entries.isEmpty, !isPaused(reporter, at: time) {
            sample.replies.awaited.insert(reporter)
        } else if let failure = failures[reporter], time - failure.time < Self.maxAge || isPaused(reporter, at: time) {
            sample.replies.failures[reporter] = failure.error
        }
        sample.replicas[reporter] = roster.settled(ignoringBefore: time - Self.maxAge)
        addRates(
            of: entries.filter { time - $0.arrival < Self.lateAge }, reporter, isStopped: isQueueUnused, to: &sample)
    }

    private func addRates(
        of replicas: [ReplicaRoster.Entry], _ reporter: HealthReporter, isStopped: Bool, to sample: inout HealthSample
    ) {
        for step in HealthStep.allCases where step.reporter == reporter && (isStopped || !replicas.isEmpty) {
            let rates = replicas.compactMap { $0.rate(of: step.queues) }
            if rates.count == replicas.count { sample.rates[step] = rates.reduce(0, +) }
        }
        let confirmations = replicas.compactMap(\.confirmations)
        let count = confirmations.map(\.count).reduce(0, +)
        if count > 0 { sample.bookingTime = Double(confirmations.map(\.milliseconds).reduce(0, +)) / Double(count) }
    }

    /// The number of consumers of a service's health queue. It may be outdated, so it never proves a loss by itself.
    private func consumers(of reporter: HealthReporter) -> Int? {
        counts?.queues.first { $0.queue == QueueName.health(of: reporter) }?.consumers
    }

    private func isPaused(_ reporter: HealthReporter, at time: Double) -> Bool {
        guard let failure = failures[reporter], case .refused = failure.error else { return false }
        return !hasEverReplied.contains(reporter) && time - failure.time < Self.refusalPause
    }
}
