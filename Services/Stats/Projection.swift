import CarameloContract
import CarameloLocking
import CarameloRedis
import CarameloRuntime

/// The statistics in Redis: a projection of the booking events, which can be rebuilt from PostgreSQL.
final class Projection: Sendable {
    /// A version of the statistics: the generation, and the number of batches counted.
    struct Version: Sendable, Comparable {
        var generation = 0
        var batches = 0

        static func < (left: Version, right: Version) -> Bool {
            (left.generation, left.batches) < (right.generation, right.batches)
        }
    }

    /// The connection for counting and reconciling.
    let writeConnection: RedisConnection
    /// A separate connection for queries, so that they do not wait behind a backlog of events.
    let readConnection: RedisConnection
    /// The setting `CURRENCY`, which is shown only while the statistics are empty. Counted amounts always have the
    /// currency that is stored with them.
    let configuredCurrency: Currency
    /// The broker's virtual host, which distinguishes most installations from each other.
    let virtualHost: String
    /// The number of the database on the Redis server.
    let databaseNumber: Int
    /// The highest version that Redis has reported. If Redis later reports a lower version, it has lost data.
    private let latest = Locked(Version())
    /// The number of calls that Redis has completed.
    let responses = Locked(0)

    /// The version of the key format, which `Scripts/control.lua` describes. Format 1 had no months, refunds or daily
    /// counts.
    private static let format = 2
    /// The time zone of the days and the key format, such as `America/Bogota 2`.
    private let zone: String
    private let claim: Locked<Claim>

    /// This process's claim to count in its time zone. If replicas have different zones, the replica that started last
    /// wins.
    private struct Claim {
        var startedAt: Int
        /// When Redis refused this claim because another zone was in use, and the version of the statistics at that
        /// time.
        var refusal: (version: Version, at: ContinuousClock.Instant)?
    }

    /// With this limit a script call takes about 15 ms, during which Redis is blocked.
    private static let maxDeltasPerCall = 1_024

    /// - Parameters:
    ///   - timeZone: the zone in which days begin.
    ///   - isChild: whether this is the quarantine's child process, whose parent may have an outdated zone.
    init(address: RedisAddress, virtualHost: String, timeZone: String, currency: Currency, isChild: Bool) {
        self.virtualHost = virtualHost
        databaseNumber = address.database
        configuredCurrency = currency
        zone = "\(timeZone) \(Self.format)"
        claim = Locked(Claim(startedAt: isChild ? 0 : Int(Timestamp.now.milliseconds)))
        writeConnection = RedisConnection(address: address)
        readConnection = RedisConnection(address: address)
    }

    /// The thread on which counting waits for Redis.
    var thread: any TaskExecutor { writeConnection.thread }

    /// Reads the current generation, and begins a generation if Redis is empty.
    /// - Throws: ``DependencyUnavailable`` if Redis does not reply; ``ClusterNotSupported`` if Redis is a cluster.
    func prepare() async throws {
        do {
            // Test both connections, because Redis may be close to its connection limit.
            for redis in [writeConnection, readConnection] {
                _ = try await checkingAvailability { try await redis.evaluate(Scripts.probe) }
            }
        } catch let refusal as RedisError {
            throw ClusterNotSupported(refusal: refusal)
        }
        let version = try await count([], in: 0)
        latest.withLock { $0 = max($0, version) }
    }

    /// Counts messages, ignoring duplicates. This takes one script call, or several during a rebuild.
    /// - Returns: the number of messages that were skipped because the statistics are in another currency.
    func apply(_ messages: [DeltaSet]) async throws -> Int {
        var skippedCount = 0
        var slice: [DeltaSet] = []
        var size = 0
        for message in messages {
            if size + message.deltas.count > Self.maxDeltasPerCall, size > 0 {
                skippedCount += try await applySlice(slice)
                slice = []
                size = 0
            }
            slice.append(message)
            size += message.deltas.count
        }
        return skippedCount + (try await applySlice(slice))
    }

    /// Counts messages that fit into one script call, and returns the number of skipped messages.
    ///
    /// The script writes nothing if the generation has changed, for example while this process was frozen. The messages
    /// that are valid in the new generation are then sent again.
    private func applySlice(_ messages: [DeltaSet]) async throws -> Int {
        if messages.isEmpty { return 0 }
        let before = latest.withLock { $0 }
        var expected = before.generation
        var version = before
        repeat {
            expected = version.generation
            do {
                version = try await count(
                    messages.filter { $0.generation == nil || $0.generation == expected }, in: expected)
            } catch let conflict as CurrencyConflict {
                let own = messages.filter { $0.currency == nil || $0.currency == conflict.stored }
                return messages.count - own.count + (try await applySlice(own))
            }
        } while version.generation != expected
        // Counting this batch must have raised the version. Otherwise Redis has lost data.
        if version <= before {
            version = try Version(
                await evaluate(
                    Scripts.renew, ["\(before.generation)", "\(version.generation)", "0", "Redis went back in time"]))
        }
        latest.withLock { $0 = max($0, version) }
        return 0
    }

    /// Reconciles the statistics with a checkpoint.
    /// - Parameters:
    ///   - checkpoint: the counts and sums of the decided bookings in PostgreSQL.
    ///   - isFirstDelivery: whether the checkpoint comes directly from booking-intake, and is not redelivered.
    func reconcile(
        _ checkpoint: FiguresCheckpoint, isFirstDelivery: Bool, periods: ReconciliationPeriods
    ) async throws -> CheckpointResult {
        let seen = latest.withLock { $0 }
        let numbers: [Int] = [
            seen.generation, seen.batches, checkpoint.checkpoint, Int(checkpoint.madeAt.milliseconds),
            checkpoint.lastBooking, checkpoint.eventsWaiting, Int(periods.quiet / .milliseconds(1)),
            Int(periods.stall / .milliseconds(1)), checkpoint.candyMaxAge ?? -1,
            Int(checkpoint.wentBackAt?.milliseconds ?? 0),
        ]
        let gaps = (checkpoint.gaps ?? []).map { "\($0.first)-\($0.last)" }.joined(separator: " ")
        let chunks: [Int] = checkpoint.chunks.flatMap { chunk in
            [
                chunk.chunk, chunk.confirmed, chunk.rejected, chunk.cancelled, chunk.prices, chunk.times,
                Int(chunk.changedAt?.milliseconds ?? 0), chunk.passengers(youngerThan: checkpoint.candyMaxAge ?? 0),
                Int(chunk.confirmedFrom?.milliseconds ?? 0),
            ]
        }
        let texts = [
            gaps, checkpoint.currency.flatMap(Currency.init(_:))?.code ?? "",
            checkpoint.recent?.argument ?? "", virtualHost, isFirstDelivery ? "1" : "0",
            "\(Int(periods.observation / .milliseconds(1)))",
        ]
        let arguments = numbers.map { "\($0)" } + texts + chunks.map { "\($0)" }
        let result = try await CheckpointResult(evaluate(Scripts.checkpoint, arguments))
        latest.withLock { $0 = max($0, result.version) }
        if result.mustSweep { try await sweep() }
        return result
    }

    /// Whether one of these outcomes or cancellations is not counted.
    func lacks(_ outcomes: RecentOutcomes) async throws -> Bool {
        try await checkingAvailability { try await readConnection.evaluate(Scripts.lacks, [outcomes.argument]) }.int
            == 1
    }

    /// Deletes the keys of earlier generations in small steps, so that Redis is never blocked for long.
    private func sweep() async throws {
        while try await checkingAvailability({ try await readConnection.evaluate(Scripts.sweep) }).int == 1 {}
    }

    /// Counts messages if `generation` is the current generation.
    /// - Returns: the version of the statistics after the call.
    private func count(_ messages: [DeltaSet], in generation: Int) async throws -> Version {
        let deltas = messages.flatMap(\.deltas)
        let currencies = Set(messages.compactMap(\.currency?.code)).sorted().joined(separator: " ")
        let startedAt = claim.withLock(\.startedAt)
        let caller = ["\(generation)", zone, "\(startedAt)", currencies]
        var result = try await CountResult(evaluate(Scripts.count, caller + Delta.grouped(deltas).flatMap(\.arguments)))
        if result.refusal == .duplicate {
            result = try await CountResult(evaluate(Scripts.count, caller + deltas.flatMap(\.arguments)))
        }
        if case .currency(let stored) = result.refusal { throw CurrencyConflict(stored: Currency(known: stored)) }
        let version = result.version
        guard case .zone(let otherZone) = result.refusal else { return version }
        claim.withLock { claim in
            guard let refusal = claim.refusal, refusal.version == version else {
                claim.refusal = (version, .now)
                return
            }
            // If nothing was counted for a minute, the replica with the other zone is gone, and this replica renews its
            // claim. The other replica may have been an old replica that restarted during a rollout.
            if startedAt > 0, .now - refusal.at > .seconds(60) { claim.startedAt = Int(Timestamp.now.milliseconds) }
        }
        throw DependencyUnavailable("the report", TimeZoneConflict(otherZone, than: zone))
    }

    private func evaluate(_ script: RedisScript, _ arguments: [String]) async throws -> ScriptResult {
        try await ScriptResult(checkingAvailability { try await writeConnection.evaluate(script, arguments) })
    }

    /// Runs a Redis call, and converts an outage to ``DependencyUnavailable``.
    func checkingAvailability(_ body: () async throws -> RedisReply) async throws -> RedisReply {
        do {
            let reply = try await body()
            responses.withLock { $0 += 1 }
            return reply
        } catch let error as RedisError where error.isUnavailable {
            throw DependencyUnavailable("Redis", error)
        }
    }
}

extension RecentOutcomes {
    /// The form that `Scripts/events.lua` reads.
    fileprivate var argument: String { ([first, last, decided] + cancelled).map(String.init).joined(separator: " ") }
}

/// Redis is a cluster, where a script may use only keys that it declares and that are on one node.
private struct ClusterNotSupported: Error, CustomStringConvertible {
    let refusal: RedisError
    var description: String {
        "REDIS_URL points to a Redis cluster or a service that behaves like one; stats requires a non-clustered Redis "
            + "(\(refusal))"
    }
}

/// A batch has amounts in a different currency than the statistics.
private struct CurrencyConflict: Error {
    let stored: Currency
}

/// A replica that started later uses another time zone or key format.
private struct TimeZoneConflict: Error, CustomStringConvertible {
    let description: String

    init(_ zone: String, than ours: String) {
        let theirs = zone.prefix { $0 != " " }
        let ours = ours.prefix { $0 != " " }
        let replica = theirs == ours ? "of another version" : "with REPORT_TIME_ZONE=\(theirs)"
        description = "a replica \(replica) started after this one"
    }
}
