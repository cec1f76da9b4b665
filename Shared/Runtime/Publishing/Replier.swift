import CarameloAMQP
import CarameloContract
import CarameloLocking
import Logging

/// Sends replies, best effort. Each address has its own backlog and channel, so no reply waits for another recipient.
package final class Replier: Sendable {
    private let service: ServiceContext
    private let toQueues: BrokerConnection<ChannelPoolRole>
    /// The connection for direct reply-to addresses, which share its single channel. They are kept apart because a
    /// malformed address makes the broker close the connection (541). The broker confirms these replies immediately.
    private let direct: BrokerConnection<ChannelPoolRole>
    let monitors: [ConnectionMonitor]
    private let waiting = Locked(WaitingReplies())

    /// How long the shutdown waits for a recipient that makes no progress.
    private static let finishTimeout = Duration.seconds(3)

    init(service: ServiceContext) {
        self.service = service
        let forQueues = ConnectionMonitor("replies", .essential, service: service)
        let forDirect = ConnectionMonitor("direct replies", .auxiliary, service: service)
        toQueues = service.connection(forQueues, ChannelPoolRole(maxChannels: 48))
        direct = service.connection(forDirect, ChannelPoolRole(maxChannels: 1))
        monitors = [forQueues, forDirect]
    }

    var connections: [any ManagedConnection] { [toQueues, direct] }

    /// Queues replies for sending, and returns immediately.
    package func send(_ replies: [Reply]) {
        for reply in replies { send(reply, else: nil) }
    }

    /// Queues a reply, and publishes the fallback if the reply is dropped.
    func send(_ reply: Reply, else fallback: WaitingReplies.Fallback?) {
        if service.topology.topology.owns(queue: reply.address) {
            drop(to: reply.address, "reply_to names one of Caramelo's queues", fallback)
        } else if reply.address.wireSize > AMQPMessage.maxPropertySize {
            drop(to: reply.address, "reply_to is longer than 255 bytes", fallback)
        } else {
            enqueue(reply.publication(by: service.name), else: fallback)
        }
    }

    /// Queues a reply, a fallback, or a query that is forwarded to the service that will reply.
    func enqueue(_ message: Publication, else fallback: WaitingReplies.Fallback? = nil) {
        let (isFirst, dropped) = waiting.withLock { $0.add(.init(publication: message, fallback: fallback)) }
        for entry in dropped {
            service.telemetry.replyDropped("overflow")
            if let fallback = entry.fallback { enqueue(fallback.publication()) }
        }
        guard isFirst else { return }
        let address = message.routingKey
        let connection = Reply.isDirect(address) ? direct : toQueues
        Task.detached(executorPreference: connection.thread) { await self.send(to: address, on: connection) }
    }

    /// Waits while many replies are queued for responsive recipients.
    func waitForRoom() async throws {
        while waiting.withLock({ $0.isBacklogged() }) { try await Task.sleep(for: .milliseconds(1)) }
    }

    /// Closes the connections once the queued replies are sent.
    func finish() async {
        while let progress = waiting.withLock({ $0.lastProgress }), .now - progress < Self.finishTimeout {
            guard (try? await Task.sleep(for: .milliseconds(5))) != nil else { break }
        }
        await toQueues.stop()
        await direct.stop()
    }

    private func send(to address: String, on connection: BrokerConnection<ChannelPoolRole>) async {
        while let batch = waiting.withLock({ $0.nextBatch(for: address) }) {
            await publish(batch, to: address, on: connection)
            waiting.withLock { $0.finish(batch) }
        }
    }

    /// Publishes a batch of replies. Replies that the broker refuses or returns are dropped. Replies that are lost with
    /// a connection are repeated once.
    private func publish(
        _ batch: [WaitingReplies.Entry], to address: String, on connection: BrokerConnection<ChannelPoolRole>
    ) async {
        var remaining = batch
        var mayRepeat = true
        while !remaining.isEmpty, let unconfirmed = try? await connection.publish(remaining.map(\.publication)) {
            var loss: AMQPError?
            for case .lost(let error?) in unconfirmed.map(\.reason) { loss = error }
            // Only a missing permission affects the service's health. Other failures may be caused by the reply
            // address.
            let denial = loss?.code == .server(403) ? loss?.description : nil
            service.health.report("sending replies", denial, until: .now + .seconds(60))
            let isMalformed = connection === direct && loss?.code == .server(541)
            let mayRepeatAfterError = mayRepeat && !isMalformed
            let repeats = loss == nil || mayRepeatAfterError
            for failure in unconfirmed where !(failure.reason.isLoss && repeats) {
                drop(to: address, loss?.description ?? failure.reason.description, remaining[failure.index].fallback)
            }
            remaining = repeats ? unconfirmed.filter(\.reason.isLoss).map { remaining[$0.index] } : []
            if loss != nil { mayRepeat = false }
        }
    }

    private func drop(to address: String, _ reason: String, _ fallback: WaitingReplies.Fallback?) {
        service.telemetry.replyDropped("address")
        service.logger.info("reply dropped", metadata: ["reply_to": "\(address)", "error": "\(reason)"])
        if let fallback { enqueue(fallback.publication()) }
    }
}
