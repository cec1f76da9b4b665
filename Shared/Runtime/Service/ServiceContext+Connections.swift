import CarameloAMQP
import CarameloConnections
import Logging

extension ServiceContext {
    /// The longest delay between two attempts to connect, which adds to the duration of an outage.
    static let maxBackoff = Duration.seconds(5)

    /// A connection to the broker whose state is logged, measured, and part of the service's readiness.
    func connection<Role: ConnectionRole>(_ name: String, _ role: sending Role) -> BrokerConnection<Role> {
        health.report(name, "not connected yet")
        telemetry.blocked(name, false)
        return BrokerConnection(name, to: settings.broker, role: role, maxBackoff: Self.maxBackoff) {
            [logger, telemetry, health] event in
            switch event {
            case .connected(let node):
                logger.info("connected", metadata: ["connection": "\(name)", "broker": "\(node.authority)"])
            case .ready: health.report(name, nil)
            case .lost(let error):
                logger.warning("no connection", metadata: ["connection": "\(name)", "error": "\(error)"])
                health.report(name, error.description)
                health.report("\(name) blocked", nil)
                telemetry.blocked(name, false)
                telemetry.reconnected(name)
            case .blocked(let reason):
                logger.warning("the broker is blocked by an alarm", metadata: ["reason": "\(reason)"])
                health.report("\(name) blocked", "the broker has an alarm: \(reason)")
                telemetry.blocked(name, true)
            case .unblocked:
                logger.info("the broker's alarm has cleared")
                health.report("\(name) blocked", nil)
                telemetry.blocked(name, false)
            }
        }
    }

    /// The connection of one queue. A queue without a leader is a stall, and leaves the service ready for other work.
    /// - Parameters:
    ///   - isFirst: whether this connection stands for all consuming connections in metrics and routine log lines.
    ///   - thread: another connection's thread, to share.
    func connection(
        consuming queue: String, _ role: sending ConsumeRole, isFirst: Bool, thread: ConnectionThread?
    ) -> BrokerConnection<ConsumeRole> {
        let name = "consume \(queue)"
        var logger = logger
        logger[metadataKey: "connection"] = "consume"
        logger[metadataKey: "queue"] = "\(queue)"
        health.report(name, "not connected yet")
        telemetry.blocked("consume", false)
        return BrokerConnection(name, to: settings.broker, role: role, thread: thread, maxBackoff: Self.maxBackoff) {
            [logger, telemetry, health] event in
            switch event {
            case .connected(let node):
                logger.log(level: isFirst ? .info : .debug, "connected", metadata: ["broker": "\(node.authority)"])
            case .ready:
                health.report(name, nil)
                health.reportStall(of: queue, .connection, nil)
            case .lost(let error):
                let hasNoLeader = error.code == ConsumeRole.noLeader
                let isNews = isFirst || hasNoLeader || !health.hasProblem(name)
                logger.log(level: isNews ? .warning : .debug, "no connection", metadata: ["error": "\(error)"])
                health.report(name, hasNoLeader ? nil : error.description)
                health.reportStall(of: queue, .connection, hasNoLeader ? error.description : nil)
                if isFirst { telemetry.reconnected("consume") }
            case .blocked, .unblocked: break
            }
        }
    }
}
