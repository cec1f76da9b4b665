import CarameloConnections
import CarameloContract
import CarameloLocking
import CarameloRuntime
import Logging
import ServiceLifecycle

/// Keeps a replica without a mail server from discarding mails that another replica could send.
///
/// A query of the other replicas needs a new connection. So the replica watches the number of replicas, which is cheap,
/// and queries the replicas when that number changes, and otherwise only rarely.
final class Standby: Sendable {
    private struct Knowledge {
        var state = StandbyState.undecided(since: .now)
        var replicaCount: Int?
        var isConclusive = false
        var nextCount = ContinuousClock.now
        /// The earliest time for another query while the number of replicas is unchanged.
        var restEnd = ContinuousClock.now
        var refresh: Task<Void, Never>?
    }

    private let peers: Peers
    private let logger: Logger
    private let knowledge = Locked(Knowledge())

    /// How long the startup waits for the broker. The replica then starts on standby.
    private static let startTimeout = Duration.seconds(2)
    private static let minInterval = Duration.milliseconds(250)
    private static let idleInterval = Duration.seconds(2)
    /// How long a conclusive result is used, because a restart may leave the number of replicas unchanged.
    private static let resultLifetime = (busy: Duration.seconds(5), idle: Duration.seconds(30))
    /// Mails wait for a count or a query, so a rest follows, which is this multiple of the time taken.
    private static let restFactor = 4

    init(_ service: ServiceContext) {
        peers = service.peers
        logger = service.logger
    }

    var state: StandbyState { knowledge.withLock(\.state) }

    /// Makes the first decision, so that a replica usually consumes as soon as it is ready.
    func start() async {
        try? await withTimeout(Self.startTimeout) { try await self.peers.waitForBroker() }
        await refresh(lifetime: .zero)
    }

    var job: BackgroundJob {
        BackgroundJob("standby", initialDelay: Self.minInterval, retryDelay: Self.idleInterval) {
            if Task.isShuttingDownGracefully { return .never }
            await self.refresh(lifetime: Self.resultLifetime.idle)
            if case .undecided = self.state { return .after(Self.minInterval) }
            return .after(Self.idleInterval)
        }
    }

    /// Whether a mail may be discarded now. A replica with a mail server may have started since the job's last run.
    func allowsLogging() async -> Bool {
        if state == .logging { await refresh(lifetime: Self.resultLifetime.busy) }
        return state == .logging
    }

    /// Updates the state if that is due. Concurrent calls share one update.
    private func refresh(lifetime: Duration) async {
        let task = knowledge.withLock { knowledge in
            if knowledge.refresh == nil, .now >= knowledge.nextCount {
                knowledge.refresh = Task {
                    await self.update(lifetime: lifetime)
                    self.knowledge.withLock { $0.refresh = nil }
                }
            }
            return knowledge.refresh
        }
        await task?.value
    }

    private func update(lifetime: Duration) async {
        let (count, countRestEnd) = await Self.resting { await peers.count() }
        let known = knowledge.withLock { knowledge in
            knowledge.nextCount = countRestEnd
            return knowledge
        }
        let isUndecided = if case .undecided = known.state { true } else { false }
        // An undecided replica may not be consuming its health queue yet, so the only consumer may be another replica.
        if count == 1, !isUndecided { return record(PeerReplies(replies: [], isComplete: true), count: count) }
        let isSettled = known.isConclusive && [.logging, .besideSender].contains(known.state)
        guard count != known.replicaCount || .now >= known.restEnd + (isSettled ? lifetime : .zero) else { return }
        let (replies, restEnd) = await Self.resting { await peers.ask() }
        knowledge.withLock { $0.restEnd = restEnd }
        record(replies, count: count)
    }

    private func record(_ replies: PeerReplies?, count: Int?) {
        let (old, new) = knowledge.withLock { knowledge in
            let old = knowledge.state
            knowledge.state = old.next(after: replies, now: .now)
            knowledge.replicaCount = count
            knowledge.isConclusive = replies?.isConclusive == true
            return (old, knowledge.state)
        }
        if old.knowsSender == new.knowsSender { return }
        logger.warning(
            new.knowsSender
                ? "SMTP_URL is not set, so mails are left to the replicas that have a mail server"
                : "no replica has a mail server any longer, so mails are only logged")
    }

    /// Runs `work`, and also returns the end of the rest that must follow.
    private static func resting<Result>(after work: () async -> Result) async -> (Result, ContinuousClock.Instant) {
        let start = ContinuousClock.now
        let result = await work()
        return (result, .now + max(minInterval, (.now - start) * restFactor))
    }
}
