import CarameloAMQP
import CarameloContract
import CarameloLocking
import Logging

/// Sends replies on a connection of their own, so that an invalid `reply_to` affects nothing else.
package final class Replier: Sendable {
    private let publisher: Publisher
    private let service: ServiceContext
    private let waiting = Locked(WaitingReplies())
    private let arrived = Signal()
    /// The tasks in ``waitForRoom()``. Taken after the lock of `waiting`.
    private let heldBack = Locked<[CheckedContinuation<Void, Never>]>([])

    init(service: ServiceContext) {
        self.service = service
        publisher = Publisher("replies", service: service)
    }

    var connection: BrokerConnection<PublishingRole> { publisher.connection }

    /// Queues replies; never waits.
    package func send(_ replies: [Reply]) {
        for reply in replies {
            if service.topology.topology.owns(queue: reply.address) {
                drop(to: reply.address, "it names a queue of ours")
            } else if reply.address.utf8.count > 255 {
                drop(to: reply.address, "it is longer than 255 bytes")
            } else if waiting.withLock({ $0.add(reply) }) {
                arrived.ring()
            } else {
                service.telemetry.replyDropped("overflow")
            }
        }
    }

    /// Waits while many replies are queued, until the next of them are being sent.
    func waitForRoom() async {
        await withCheckedContinuation { task in
            waiting.withLock { waiting in
                if waiting.isCrowded { heldBack.withLock { $0.append(task) } } else { task.resume() }
            }
        }
    }

    /// Sends queued replies until ``finish()``.
    func run() async {
        for await _ in arrived.rings {
            while let batch = waiting.withLock({ $0.nextBatch() }) {
                for task in heldBack.withLock({ exchange(&$0, with: []) }) { task.resume() }
                await publish(batch.map { Self.publication(of: $0, by: service.name) })
            }
        }
    }

    /// Ends ``run()`` once the queued replies are sent.
    func finish() { arrived.finish() }

    /// A malformed direct reply-to address makes the broker close the connection (541), which loses everything in
    /// flight on it. So only replies to queues share a round. The others, and those that were lost, go by address.
    private func publish(_ batch: [Publication]) async {
        let lost = await attempt(batch.filter { !Self.isDirect($0.routingKey) })
        let rest = lost + batch.filter { Self.isDirect($0.routingKey) }
        for (address, replies) in Dictionary(grouping: rest, by: \.routingKey) {
            let lostOnce = await attempt(replies)
            for _ in await attempt(lostOnce) { drop(to: address, "the broker closed the connection over it") }
        }
    }

    /// Publishes replies once, and drops those that the broker refuses or returns.
    /// - Returns: those that were in flight when the connection was lost.
    private func attempt(_ replies: [Publication]) async -> [Publication] {
        guard !replies.isEmpty, let unconfirmed = try? await connection.publish(replies) else { return [] }
        reportDenial(among: unconfirmed)
        for failure in unconfirmed where !failure.reason.isLoss {
            drop(to: replies[failure.index].routingKey, "\(failure.reason)")
        }
        return unconfirmed.filter(\.reason.isLoss).map { replies[$0.index] }
    }

    /// Reports a missing permission. Other failures may be caused by one sender's address.
    private func reportDenial(among unconfirmed: [Unconfirmed]) {
        var denial: String?
        for case .lost(let error?) in unconfirmed.map(\.reason) where error.code == .server(403) {
            denial = error.description
        }
        service.health.report("sending replies", denial, until: .now + .seconds(60))
    }

    static func publication(of reply: Reply, by appID: String) -> Publication {
        var message = AMQPMessage(
            json: reply.body, type: reply.type, id: MessageID.random(), time: Timestamp.now.unixSeconds)
        message.correlationID = reply.correlationID
        message.headers["traceparent"] = reply.traceparent
        message.appID = appID
        // The broker returns mandatory messages for direct reply-to as unroutable, even those it delivers.
        return Publication(message, to: "", routingKey: reply.address, isMandatory: !Self.isDirect(reply.address))
    }

    private static func isDirect(_ address: String) -> Bool { address.hasPrefix("amq.rabbitmq.reply-to.") }

    private func drop(to address: String, _ why: String) {
        service.telemetry.replyDropped("address")
        service.logger.info("reply dropped", metadata: ["reply_to": "\(address)", "error": "\(why)"])
    }
}
