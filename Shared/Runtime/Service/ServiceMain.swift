import CarameloAMQP
import CarameloContract
import Glibc
import Logging
import Metrics
import NIOCore
import ServiceLifecycle
import Tracing
import UnixSignals

/// Describes a service to the runtime: its subscriptions, its preparation, its background jobs and its web pages.
package struct ServicePlan: Sendable {
    /// Handles an HTTP request for a web page.
    package typealias Pages = @Sendable (Request) async -> Response

    let subscriptions: [Subscription]
    let prepare: @Sendable () async throws -> Void
    let probe: ServerProbe?
    let recheck: @Sendable () async throws -> Void
    let jobs: @Sendable (BrokerAccess) -> [BackgroundJob]
    let finish: @Sendable (BrokerAccess) async -> Void
    let pages: Pages?
    let hangLimit: Duration

    /// - Parameters:
    ///   - subscriptions: the queues to consume.
    ///   - prepare: is repeated until it succeeds. Consuming starts only afterwards.
    ///   - probe: determines the state of the service's server.
    ///   - recheck: is called while a handler is stuck although the probe passes. If it throws, the replica leaves
    ///     that handler's queue to the other replicas.
    ///   - jobs: returns the background jobs, which run from the end of `prepare` until after `finish`.
    ///   - finish: is called after the last handler has ended, before the connections are closed.
    ///   - pages: serves web pages on the operations port.
    ///   - hangLimit: how long a handler may take for a batch before the process exits. It must be far longer than any
    ///     wait in a handler (a database statement may take 30 s).
    package init(
        _ subscriptions: [Subscription], prepare: @escaping @Sendable () async throws -> Void = {},
        probe: ServerProbe? = nil, recheck: @escaping @Sendable () async throws -> Void = {},
        jobs: @escaping @Sendable (BrokerAccess) -> [BackgroundJob] = { _ in [] },
        finish: @escaping @Sendable (BrokerAccess) async -> Void = { _ in },
        pages: Pages? = nil, hangLimit: Duration = .seconds(300)
    ) {
        self.subscriptions = subscriptions
        self.prepare = prepare
        self.probe = probe
        self.recheck = recheck
        self.jobs = jobs
        self.finish = finish
        self.pages = pages
        self.hangLimit = hangLimit
    }
}

/// Runs a service until SIGTERM or SIGINT, and then ends the process. The exit status is 0 after a drain, and 78 if a
/// setting is invalid.
/// - Parameters:
///   - name: the service's name.
///   - defaultPort: the operations port if `HTTP_PORT` is not set.
///   - plan: reads the service's own settings, and returns the service's plan.
package func runService(
    _ name: String, defaultPort: Int, plan: @Sendable (ServiceContext) throws -> ServicePlan
) async -> Never {
    // Until the service starts consuming there is nothing to drain, so these signals end the process immediately.
    for number in [SIGTERM, SIGINT] { signal(number) { _ in _exit(0) } }
    limitFreeMemory()
    do {
        let settings = try Settings(defaultPort: defaultPort)
        let registry = PrometheusRegistry()
        LoggingSystem.bootstrap { label in
            LineLogHandler(label: label, isJSON: settings.logsJSON, logLevel: settings.logLevel)
        }
        MetricsSystem.bootstrap(registry)
        let context = ServiceContext(name, settings, registry, TracingSettings(settings, service: name))
        CrashLog.install(context.logger)
        if let tracer = context.tracer { InstrumentationSystem.bootstrap(tracer) }
        Task { await BackgroundJob.memoryTrimming.run(logger: context.logger) }
        let plan = try plan(context)
        if !context.isChild {
            Gauge(label: "caramelo.version", dimensions: [("version", Contract.version)]).record(1)
            if !DeepHeaders.areReadable { context.health.warn("librabbitmq", unsafeLibraryWarning) }
        }
        // Consuming waits until the operations port is open, because a service whose port is in use must exit.
        let (opening, opened) = AsyncStream<Void>.makeStream()
        // These shut down in reverse order, so the operations port stays open until the consumers are drained.
        let services: [ServiceGroupConfiguration.ServiceConfiguration] =
            ChildProcess.isThisProcess
            // The worker ends by itself when the quarantine stays empty.
            ? [
                .init(
                    service: QuarantineWorker(plan: plan, service: context),
                    successTerminationBehavior: .gracefullyShutdownGroup)
            ]
            : (context.tracer.map { [.init(service: $0.exporter)] } ?? []) + [
                .init(service: OperationsPort.server(context, pages: plan.pages, opened: opened)),
                .init(service: Consumers(plan: plan, service: context, after: opening)),
                .init(service: context.shutdownNotice),
            ]
        var groupLogger = context.logger
        groupLogger.logLevel = .error
        do {
            let group = ServiceGroupConfiguration(
                services: services, gracefulShutdownSignals: [.sigterm, .sigint], logger: groupLogger)
            try await ServiceGroup(configuration: group).run()
        } catch {
            // Only the operations port can fail: the consumers don't throw.
            let isPort = [EADDRINUSE, EACCES].contains((error as? IOError)?.errnoCode)
            throw ConfigurationError(isPort ? "HTTP_PORT" : "HTTP_HOST", "can't listen on this address: \(error)")
        }
        context.logger.info(context.isChild ? "the quarantine's process has ended" : "stopped")
        // Use `_exit`, here and elsewhere: `exit` runs the libraries' clean-up while other threads still use them.
        _exit(0)
    } catch let problem as ConfigurationError {
        printError("\(name): \(problem)")
        _exit(78)
    } catch {
        printError("\(name): \(error)")
        _exit(1)
    }
}

private let unsafeLibraryWarning = """
    one message with deeply nested headers can stop a queue, because this librabbitmq is linked with \
    -Bsymbolic-functions, as on Ubuntu: use Debian's build of the library, or the container image
    """

private func printError(_ line: String) {
    // A setting may contain line breaks; the message stays on one line.
    let line = String(line.map { $0.isNewline || $0 == "\0" ? " " : $0 })
    Array((line + "\n").utf8).withUnsafeBytes { _ = write(STDERR_FILENO, $0.baseAddress, $0.count) }
}
