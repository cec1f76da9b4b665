import CarameloAMQP
import CarameloContract
import Glibc
import Logging
import Metrics
import NIOCore
import ServiceLifecycle
import Tracing
import UnixSignals

/// What all parts of a service share.
package struct ServiceContext: Sendable {
    /// The service's name, such as `pricing`; it is the `app_id` of what it publishes.
    package let name: String
    package let settings: Settings
    package let logger: Logger
    package let telemetry = Telemetry()
    package let health: Health
    /// The delays of retries.
    package let retrySchedule: RetrySchedule
    /// What is declared at the broker.
    package let topology: TopologyDeclaration
    /// Whether this process only handles quarantined messages, as a child of the service's main process.
    package var isChild: Bool { QuarantineWorker.isThisProcess }
    let registry: PrometheusRegistry
    let broker = BrokerSlot()
    let clientConnections = ClientConnections()
    let refusals = RefusalLog()
    let hangingListeners = HangingListeners()
    /// Nil where nothing is traced.
    let tracer: MessageTracer?

    init(
        _ name: String, _ settings: Settings, _ registry: PrometheusRegistry, _ tracing: TracingSettings
    ) {
        self.name = name
        self.settings = settings
        self.registry = registry
        retrySchedule = RetrySchedule(fast: settings.fastRetry)
        logger = Logger(label: name)
        let missing = MissingParts(service: name, logger: logger)
        health = Health(missing: missing, logger: logger)
        topology = TopologyDeclaration(
            Topology(retrySchedule: retrySchedule, isOperators: settings.checksTopology), missing: missing)
        // The main process has logged this already.
        for problem in tracing.ignored where !QuarantineWorker.isThisProcess {
            logger.warning("invalid tracing setting", metadata: ["setting": "\(problem)"])
        }
        // The child process traces nothing itself: messages keep the context that they came with.
        let collector = QuarantineWorker.isThisProcess ? nil : tracing.collector
        tracer = collector.map { [logger] collector in
            MessageTracer(
                sampler: tracing.sampler,
                exporter: SpanExporter(collector, resource: tracing.resource, logger: logger))
        }
    }
}

/// What a service consists of: the queues that it consumes, and what must be ready first.
package struct ServicePlan: Sendable {
    /// Answers a request for a page.
    package typealias Pages = @Sendable (Request) async -> Response

    let subscriptions: [Subscription]
    let prepare: @Sendable () async throws -> Void
    let probe: ServerProbe?
    let jobs: @Sendable (BrokerAccess) -> [BackgroundJob]
    let finish: @Sendable (BrokerAccess) async -> Void
    let pages: Pages?
    let hangLimit: Duration

    /// - Parameters:
    ///   - subscriptions: the queues to consume.
    ///   - prepare: repeated until it succeeds; nothing is consumed before.
    ///   - probe: tells whether this replica can work. Without one, `prepare` is run again when a handler is stuck.
    ///   - jobs: lists the background jobs, which run from the end of `prepare` until after `finish`.
    ///   - finish: called after the last handler has ended, before the connections are closed.
    ///   - pages: pages for people, on the operations port.
    ///   - hangLimit: how long a handler may take for a batch. After that the process ends itself. It must be far
    ///     longer than any wait in a handler (a statement may take 30 s).
    package init(
        _ subscriptions: [Subscription], prepare: @escaping @Sendable () async throws -> Void = {},
        probe: ServerProbe? = nil, jobs: @escaping @Sendable (BrokerAccess) -> [BackgroundJob] = { _ in [] },
        finish: @escaping @Sendable (BrokerAccess) async -> Void = { _ in },
        pages: Pages? = nil, hangLimit: Duration = .seconds(300)
    ) {
        self.subscriptions = subscriptions
        self.prepare = prepare
        self.probe = probe
        self.jobs = jobs
        self.finish = finish
        self.pages = pages
        self.hangLimit = hangLimit
    }
}

/// Runs a service until SIGTERM or SIGINT and ends the process: status 0 after a drain, 78 where a setting is wrong.
/// - Parameters:
///   - name: the service's name.
///   - defaultPort: its operations port where `HTTP_PORT` is not set.
///   - plan: reads the service's own settings and says what it is made of.
package func runService(
    _ name: String, defaultPort: Int, plan: @Sendable (ServiceContext) throws -> ServicePlan
) async -> Never {
    // Before the service consumes anything there is nothing to drain.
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
        // Don't consume before the operations port is open: a service whose port is taken must end.
        let (opening, opened) = AsyncStream<Void>.makeStream()
        // These shut down in reverse order, so the operations port stays open until the consumers are drained.
        let services: [ServiceGroupConfiguration.ServiceConfiguration] =
            QuarantineWorker.isThisProcess
            // It ends by itself when there is nothing left.
            ? [
                .init(
                    service: QuarantineWorker(plan: plan, service: context),
                    successTerminationBehavior: .gracefullyShutdownGroup)
            ]
            : (context.tracer.map { [.init(service: $0.exporter)] } ?? []) + [
                .init(service: OperationsPort.server(context, pages: plan.pages, opened: opened)),
                .init(service: Consumers(plan: plan, service: context, after: opening)),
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
        context.logger.info("stopped")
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
