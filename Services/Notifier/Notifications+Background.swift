import CarameloConnections
import CarameloContract
import CarameloRuntime
import ServiceLifecycle

/// notifier's startup, background jobs, shutdown and health report.
extension Notifications {
    /// How long the startup waits for the mail server.
    private static let startTimeout = Duration.seconds(2)

    /// The probe that tells the runtime whether this replica can send mails; nil if mails are only logged.
    var probe: ServerProbe? {
        mailer.map { mailer in
            ServerProbe(Mailer.serverName, delay: { mailer.monitor.delay }) { try await mailer.monitor.probe() }
        }
    }

    /// Connects to the mail server. If the server is unavailable, the service still starts so that it can reply to
    /// health queries, but it is not ready until it has connected.
    /// - Throws: ``DependencyUnavailable`` only in the quarantine's child process, which can do nothing without the
    ///   server.
    func start(_ service: ServiceContext) async throws {
        if service.isChild { return try await prepare() }
        let connecting = Task { try await prepare() }
        let timer = Task.after(Self.startTimeout) { connecting.cancel() }
        defer { timer.cancel() }
        do { try await connecting.value } catch { service.health.report(Mailer.serverName, "\(error)") }
    }

    func jobs(_ broker: BrokerAccess, peers: Peers) -> [BackgroundJob] {
        guard let mailer else { return [] }
        return [
            job("mail reports", every: .milliseconds(250)) { await self.reports.publish() },
            job("mail backlog", every: .milliseconds(250), wokenBy: backlog.activity) {
                await self.backlog.measure(broker)
            },
            job("mail progress", every: .milliseconds(250)) { self.reportProgress(to: broker.health) },
            job("mail comparison", every: .seconds(10)) {
                guard mailer.monitor.stall() != nil, await peers.count() != 1, let others = await peers.ask() else {
                    return
                }
                mailer.monitor.compare(with: others.replies.compactMap(\.dependencies.first))
            },
        ]
    }

    /// Tells the runtime whether all mails fail. The replica then has the lowest priority, so that another replica either
    /// sends the mails or confirms the failure. Wrong addresses are no reason for an alert.
    func reportProgress(to health: Health) {
        let stall = mailer?.monitor.stall()
        health.reportStall(
            of: QueueName.notifierSettled, .service, mailer?.monitor.isStallExcused() == true ? nil : stall)
        health.setUnableToWork(stall != nil)
    }

    /// At shutdown, publishes the remaining reports. It takes at most a second.
    func finish() async { try? await withTimeout(.seconds(1)) { await self.reports.publish() } }

    /// Adds the mail server's state to the reply to a health query.
    func describe(_ health: inout ServiceHealth) async {
        guard let monitor = mailer?.monitor else { return health.dependencies.append(MailWithoutServer.log.server) }
        let state = await monitor.state()
        var server = ServiceHealth.Dependency("mail", problem: state.problem, note: state.note)
        server.usage = monitor.usage()
        health.dependencies.append(server)
    }

    /// Creates a periodic job that ends when the shutdown begins, so that it never runs concurrently with ``finish()``.
    /// While no mails arrive, the job runs at most once a second.
    private func job(
        _ name: String, every interval: Duration, wokenBy signal: Signal? = nil,
        work: @escaping @Sendable () async -> Void
    ) -> BackgroundJob {
        BackgroundJob(name, initialDelay: interval, retryDelay: interval, wokenBy: signal) {
            if Task.isShuttingDownGracefully { return .never }
            await cancelWhenGracefulShutdown(work)
            return .after(self.backlog.isIdle ? max(interval, .seconds(1)) : interval)
        }
    }
}
