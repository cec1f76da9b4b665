import CarameloConnections
import CarameloContract
import CarameloRuntime
import ServiceLifecycle

/// notifier's startup, background jobs, shutdown and health report.
extension Notifications {
    /// How long the start waits for the mail server.
    private static let startTimeout = Duration.seconds(2)

    /// Tells the runtime whether this replica can send mails; nil if it sends none.
    var probe: ServerProbe? {
        mailer.map { mailer in ServerProbe(Mailer.serverName) { try await mailer.monitor.probe() } }
    }

    /// Lets the service start without its mail server, so that it can answer health queries. It isn't ready before the
    /// server accepts us.
    /// - Throws: ``DependencyUnavailable`` in a quarantine's process, which has nothing to do without the server.
    func start(_ service: ServiceContext) async throws {
        if service.isChild { return try await prepare() }
        let connecting = Task { try await prepare() }
        let timer = Task.after(Self.startTimeout) { connecting.cancel() }
        defer { timer.cancel() }
        do { try await connecting.value } catch { service.health.report(Mailer.serverName, "\(error)") }
    }

    func jobs(_ broker: BrokerAccess) -> [BackgroundJob] {
        guard let mailer else { return [] }
        return [
            job("mail reports", every: .milliseconds(250)) { await reports.publish() },
            job("mail backlog", every: .milliseconds(250), wokenBy: backlog.activity) { await backlog.measure(broker) },
            job("follow-up mails", every: .seconds(1)) { await followUps.check() },
            job("recipient probe", every: .seconds(1)) { await mailer.monitor.probeRecipients() },
            job("mail progress", every: .seconds(5)) {
                broker.health.reportStall(of: QueueName.notifications, .service, mailer.monitor.stall())
            },
        ]
    }

    /// Reports and checks the last mails, for at most a second.
    func finish() async {
        let publishing = Task { await reports.publish() }
        let checking = Task { await followUps.check() }
        let timer = Task.after(.seconds(1)) {
            publishing.cancel()
            checking.cancel()
        }
        await publishing.value
        await checking.value
        timer.cancel()
    }

    /// Adds the mail server's state.
    func describe(_ health: inout ServiceHealth) async {
        let state = await mailer?.monitor.state()
        let note = mailer == nil ? "SMTP_URL is not set: mails are only logged" : state?.note
        health.dependencies.append(ServiceHealth.Dependency("mail", problem: state?.problem, note: note))
    }

    /// A job that ends when the shutdown begins, so that it doesn't run concurrently with ``finish()``. While no
    /// mail arrives, it runs at most once a second.
    private func job(
        _ name: String, every interval: Duration, wokenBy signal: Signal? = nil,
        work: @escaping @Sendable () async -> Void
    ) -> BackgroundJob {
        BackgroundJob(name, initialDelay: interval, retryDelay: interval, wokenBy: signal) {
            if Task.isShuttingDownGracefully { return .never }
            await cancelWhenGracefulShutdown(work)
            return .after(backlog.isIdle ? max(interval, .seconds(1)) : interval)
        }
    }
}
