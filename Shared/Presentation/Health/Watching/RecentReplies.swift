import CarameloClient
import CarameloContract

/// The latest health reply of each replica. It decides which queries to send next, and turns the replies into samples.
/// Times are seconds since the watch began.
struct RecentReplies: Sendable {
    private struct Reply: Sendable {
        let health: ServiceHealth
        let arrival: Double
        let firstArrival: Double
        /// The replica's messages per second since its previous reply, by queue.
        var rates: [String: Double]?
    }

    /// How long a query waits for its reply. It is below ``maxAge``, so that an error is known when a reply expires.
    static let timeout = 4.0
    /// How long a reply describes its replica. A replica that has not replied for about this long is silent.
    static let maxAge = 5.0
    /// A replica is late if its latest reply is older than this.
    private static let lateAge = maxAge / 2
    /// How long a service is not queried after a refusal, which closes the client's channel.
    private static let refusalPause = 30.0

    private let start: Double
    /// The replies by replica id. Replicas of releases up to 1.0 have no id, and share the empty string.
    private var replies: [HealthReporter: [String: Reply]] = [:]
    private var failures: [HealthReporter: (error: ClientError, time: Double)] = [:]
    private var counts: (queues: [ServiceHealth.Queue], source: HealthReporter, arrival: Double)?
    /// When the query for ``counts`` was sent. A late reply to an earlier query must not replace newer counts.
    private var countsAskedAt = -Double.infinity
    private var lateSince: [HealthReporter: Double] = [:]
    private var hasEverReplied: Set<HealthReporter> = []
    /// booking-intake's unexpired replies. The oldest shows whether the pending bookings make progress.
    private var repliesOfIntake: [Reply] = []

    init(at time: Double) { start = time }

    /// A query for each replica; the broker distributes them round-robin. Only one query asks for the queues' counts,
    /// unless the previous counts have not arrived.
    func queries(at time: Double) -> [(HealthReporter, HealthQuery)] {
        let source = counts.flatMap { time - $0.arrival < 1.5 ? $0.source : nil }
        return HealthReporter.allCases.filter { !isPaused($0, at: time) }.flatMap { reporter in
            let count = min(max(consumers(of: reporter) ?? 0, reporter.hasServer ? 1 : 0), HealthReplies.maxReplicas)
            return (0..<count).map { index in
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
        case .failure(let error): failures[reporter] = (error, time)
        case .success(let health):
            failures[reporter] = nil
            hasEverReplied.insert(reporter)
            if askedAt > countsAskedAt, health.queues.contains(where: { $0.consumers != nil }) {
                counts = (health.queues, reporter, time)
                countsAskedAt = askedAt
            }
            record(health, of: reporter, at: time)
        }
    }

    private mutating func record(_ health: ServiceHealth, of reporter: HealthReporter, at time: Double) {
        let id = health.replica?.id ?? ""
        let previous = replies[reporter]?[id]
        var reply = Reply(health: health, arrival: time, firstArrival: previous?.firstArrival ?? time)
        if let old = previous?.health.replica, let new = health.replica {
            let seconds = Double(new.uptime - old.uptime) / 1_000
            // A second reply in the same round would give an erratic rate.
            guard seconds >= 0.5 else { return }
            reply.rates = new.handled.merging(old.handled, uniquingKeysWith: -).mapValues { Double($0) / seconds }
        } else if let new = health.replica, Double(new.uptime) / 1_000 < Self.maxAge {
            // A new replica may already have taken over all the work.
            reply.rates = new.handled.mapValues { Double($0) / max(1, Double(new.uptime) / 1_000) }
        }
        replies[reporter, default: [:]][id] = reply
        if reporter == .bookingIntake { repliesOfIntake.append(reply) }
    }

    /// The current state; `nil` while the first replies are awaited.
    mutating func sample(at time: Double) -> HealthSample? {
        replies = replies.mapValues { $0.filter { time - $0.value.arrival < Self.maxAge } }
        repliesOfIntake.removeAll { time - $0.arrival >= Self.maxAge }
        var sample = HealthSample(time: time)
        sample.lastReply = replies.values.flatMap(\.values).map(\.arrival).max()
        sample.replies.hasBrokerResponded = false
        sample.replies.earlier = repliesOfIntake.first?.health
        for reporter in HealthReporter.allCases { add(reporter, to: &sample) }
        // A first sample without these replies would show a frozen service as healthy.
        let isIncomplete = counts == nil || lateSince.keys.contains { sample.replies.silentReplicas[$0] == nil }
        return isIncomplete && time - start < Self.maxAge ? nil : sample
    }

    private mutating func add(_ reporter: HealthReporter, to sample: inout HealthSample) {
        let time = sample.time
        let counts = counts.flatMap { time - $0.arrival < Self.maxAge ? $0 : nil }
        sample.replicaCounts[reporter] = counts == nil ? nil : consumers(of: reporter)
        let current = currentReplies(of: reporter, connected: sample.replicaCounts[reporter])
        let punctual = current.filter { time - $0.arrival < Self.lateAge }
        sample.replies.silentReplicas[reporter] = silentReplicas(of: reporter, besides: punctual, in: sample)
        if var health = current.first?.health {
            for other in current.dropFirst() { health = health.addingProblems(of: other.health) }
            health.queues = counts?.queues ?? []
            sample.replies.byService[reporter] = health
            sample.replies.currencies[reporter] = Set(current.map { Currency(known: $0.health.currency) })
        } else if lateSince[reporter] != nil, sample.replies.silentReplicas[reporter] == nil {
            sample.replies.awaited.insert(reporter)
        } else if let failure = failures[reporter], time - failure.time < Self.maxAge || isPaused(reporter, at: time) {
            sample.replies.failures[reporter] = failure.error
        }
        // A new replica is listed when counts that include it have arrived.
        for reply in current where reply.firstArrival + 0.5 < counts?.arrival ?? 0 {
            guard let replica = reply.health.replica else { continue }
            let startTime = reply.arrival - Double(replica.uptime) / 1_000
            sample.replicas.append(
                HealthSample.Replica(
                    id: replica.id, service: reporter, startTime: startTime,
                    lostConnections: replica.lostConnections ?? 0, isStopping: replica.isStopping))
        }
        let rates = punctual.compactMap(\.rates)
        let isRateKnown = punctual.isEmpty ? sample.replicaCounts[reporter] == 0 : rates.count == punctual.count
        guard isRateKnown else { return }
        for step in HealthStep.allCases where step.reporter == reporter {
            sample.rates[step] = rates.flatMap { rates in step.queues.compactMap { rates[$0] } }.reduce(0, +)
        }
    }

    /// The replies of a service's running replicas, newest first. If there are more replies than connected replicas,
    /// the oldest replies are from replicas that are gone, unless they are newer than the count.
    private func currentReplies(of reporter: HealthReporter, connected: Int?) -> [Reply] {
        let all = replies[reporter, default: [:]].values.sorted { $0.arrival > $1.arrival }
        guard let connected, let counts else { return all }
        return all.prefix(connected) + all.dropFirst(connected).filter { $0.arrival > counts.arrival }
    }

    /// The number of connected replicas that have been late for too long; `nil` if there are none.
    private mutating func silentReplicas(
        of reporter: HealthReporter, besides punctual: [Reply], in sample: HealthSample
    ) -> Int? {
        let late = min(sample.replicaCounts[reporter] ?? 0, HealthReplies.maxReplicas) - punctual.count
        let areReplicasDistinguishable = punctual.allSatisfy { $0.health.replica != nil }
        // If all replies are late, the broker is the likely cause.
        let isAnyServicePunctual = sample.time - (sample.lastReply ?? 0) < Self.lateAge
        guard late > 0, areReplicasDistinguishable, isAnyServicePunctual, !isPaused(reporter, at: sample.time) else {
            lateSince[reporter] = nil
            return nil
        }
        let since = lateSince[reporter] ?? sample.time
        lateSince[reporter] = since
        return sample.time - since >= Self.lateAge ? late : nil
    }

    /// The number of consumers of a service's health queue. Each replica has exactly one, whereas some other queues
    /// have a single consumer in total.
    private func consumers(of reporter: HealthReporter) -> Int? {
        counts?.queues.first { $0.queue == QueueName.health(of: reporter) }?.consumers
    }

    private func isPaused(_ reporter: HealthReporter, at time: Double) -> Bool {
        guard let failure = failures[reporter], case .refused = failure.error else { return false }
        return !hasEverReplied.contains(reporter) && time - failure.time < Self.refusalPause
    }
}
