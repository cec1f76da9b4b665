import CarameloAMQP
import CarameloLocking
import Logging

/// Logs the state of one broker connection, and makes its failures part of the replica's readiness and metrics.
final class ConnectionMonitor: Sendable {
    /// How a connection affects the replica's readiness.
    enum Kind: Equatable {
        /// The replica is not ready while the connection is closed or blocked.
        case essential
        /// The broker may close the connection during normal work, for example after a malformed reply address. The
        /// replica is not ready while the connection cannot be opened.
        case auxiliary
        /// The connection that consumes one queue. A queue without a leader is reported as a stall, and leaves the
        /// replica ready for other work. The first consuming connection represents all of them in metrics and routine
        /// log lines.
        case consumer(queue: String, isFirst: Bool)
    }

    let name: String
    private let kind: Kind
    private let logger: Logger
    private let health: Health
    private let telemetry: Telemetry
    private let state = Locked<(isOpen: Bool, failingSince: ContinuousClock.Instant?, error: String)>((false, nil, ""))

    /// How long the connection must fail before ``outage`` reports the failure: two connection attempts at the longest
    /// backoff.
    private static let minOutage = ServiceContext.maxBackoff * 2

    init(_ name: String, _ kind: Kind, service: ServiceContext) {
        self.name = name
        self.kind = kind
        health = service.health
        telemetry = service.telemetry
        var logger = service.logger
        logger[metadataKey: "connection"] = "\(name)"
        if case .consumer(let queue, _) = kind {
            logger[metadataKey: "connection"] = "consume"
            logger[metadataKey: "queue"] = "\(queue)"
        }
        self.logger = logger
        guard kind != .auxiliary else { return }
        health.report(name, Health.notConnectedYet)
        telemetry.blocked(kind == .essential ? name : "consume", false)
    }

    var isOpen: Bool { state.withLock(\.isOpen) }

    /// The connection's error, if the connection has been closed for longer than a restart of the broker would explain.
    var outage: String? {
        state.withLock { state in
            state.failingSince.flatMap { .now - $0 >= Self.minOutage ? "\(name): \(state.error)" : nil }
        }
    }

    func record(_ event: ConnectionEvent) {
        switch event {
        case .connected(let node):
            state.withLock { $0 = (true, nil, "") }
            let isSignificant = kind == .essential || isFirstConsumer
            logger.log(level: isSignificant ? .info : .debug, "connected", metadata: ["broker": "\(node.authority)"])
        case .ready:
            health.report(name, nil)
            if case .consumer(let queue, _) = kind { health.reportStall(of: queue, .connection, nil) }
        case .lost(let error): recordFailure(error)
        case .blocked(let reason) where kind == .essential:
            logger.warning("the broker is blocked by an alarm", metadata: ["reason": "\(reason)"])
            recordAlarm(reason)
        case .unblocked where kind == .essential:
            logger.info("the broker's alarm has cleared")
            recordAlarm(nil)
        case .stopped where kind == .auxiliary: health.report(name, nil)
        case .blocked, .unblocked, .stopped: break
        }
    }

    private var isFirstConsumer: Bool { if case .consumer(_, true) = kind { true } else { false } }

    private func recordFailure(_ error: AMQPError) {
        let before = state.withLock { state in
            defer { state = (false, state.failingSince ?? .now, error.description) }
            return state
        }
        if kind != .auxiliary {
            health.recordOutage()
            if before.isOpen { health.recordLostConnection() }
        }
        switch kind {
        case .essential:
            health.report(name, error.description)
            recordAlarm(nil)
            telemetry.reconnected(name)
        case .auxiliary:
            if !before.isOpen { health.report(name, error.description) }
        case .consumer(let queue, let isFirst):
            let hasNoLeader = error.code == .noLeader
            health.report(name, hasNoLeader ? nil : error.description)
            health.reportStall(of: queue, .connection, hasNoLeader ? error.description : nil)
            if isFirst { telemetry.reconnected("consume") }
        }
        // A replica has many connections, so only some of them log a warning for each failed attempt.
        let isSignificant = kind == .essential || isFirstConsumer || error.description != before.error
        logger.log(level: isSignificant ? .warning : .debug, "no connection", metadata: ["error": "\(error)"])
    }

    private func recordAlarm(_ reason: String?) {
        // The metric is set first, so that it agrees with the readiness probe as soon as that reports the alarm.
        telemetry.blocked(name, reason != nil)
        health.report("\(name) blocked", reason.map { "the broker has an alarm: \($0)" })
    }
}
