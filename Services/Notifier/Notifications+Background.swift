import CarameloContract
import CarameloRuntime
import ServiceLifecycle

/// What notifier does beside sending: it reports mails, follows up outdated ones, and says how it is.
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
        let timer = Task {
            try await Task.sleep(for: Self.startTimeout)
            connecting.cancel()
        }
        defer { timer.cancel() }
        do { try await connecting.value } catch { service.health.report(Mailer.serverName, "\(error)") }
    }

    /// Works until the service shuts down.
    func workInBackground() async {
        guard let mailer else { return }
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                group.addTask { await Self.every(.milliseconds(250), reports.publish) }
                group.addTask { await Self.every(.seconds(1), followUps.check) }
                group.addTask { await Self.every(.seconds(1)) { await mailer.monitor.probeRecipients() } }
            }
        }
    }

    /// Does the work for the last mails, as far as a second allows.
    func finish() async {
        let publishing = Task { await reports.publish() }
        let checking = Task { await followUps.check() }
        let timer = Task {
            try await Task.sleep(for: .seconds(1))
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

    private static func every(_ pause: Duration, _ work: () async -> Void) async {
        while (try? await Task.sleep(for: pause)) != nil { await work() }
    }
}
