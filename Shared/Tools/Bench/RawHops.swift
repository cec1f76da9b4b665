import CarameloAMQP
import CarameloContract
import CarameloHarness
import CarameloLocking
import Synchronization

/// Measures the broker's limit (`--raw`). Messages follow the path of a booking through quorum queues, with the same
/// client library, but are only forwarded and not processed.
final class RawHops: Sendable {
    private struct Hop: Sendable {
        let queue, source, key: String
        /// Where the hop forwards its messages; nil for a final hop.
        let target: (exchange: String, key: String)?
    }

    private static let hops = [
        Hop(
            queue: "raw.requests", source: Exchange.bookings, key: RoutingKey.bookingRequest,
            target: (Exchange.bookings, RoutingKey.bookingAccepted)),
        Hop(
            queue: "raw.accepted", source: Exchange.bookings, key: RoutingKey.bookingAccepted,
            target: (Exchange.bookings, RoutingKey.bookingPriced)),
        Hop(
            queue: "raw.priced", source: Exchange.bookings, key: RoutingKey.bookingPriced,
            target: (Exchange.bookingNotifications, "")),
        Hop(queue: "raw.candies", source: Exchange.bookingNotifications, key: "", target: nil),
        Hop(queue: "raw.figures", source: Exchange.bookingNotifications, key: "", target: nil),
        Hop(queue: "raw.notifications", source: Exchange.bookingNotifications, key: "", target: nil),
    ]

    private let failed = Locked<(any Error)?>(nil)
    private let isStopped = Atomic(false)

    /// Declares the queues in an empty vhost, and starts a thread for each hop.
    static func start(at address: AMQPAddress) throws -> RawHops {
        let raw = RawHops()
        var connection = try AMQPConnection(to: address, name: "caramelo-bench raw")
        try connection.openChannel(1)
        try connection.declareExchange(Exchange.bookings, type: "topic", channel: 1)
        try connection.declareExchange(Exchange.bookingNotifications, type: "fanout", channel: 1)
        for hop in hops {
            try connection.declareQueue(hop.queue, arguments: ["x-queue-type": .text("quorum")], channel: 1)
            try connection.bind(queue: hop.queue, to: hop.source, routingKey: hop.key, channel: 1)
        }
        connection.close()
        for hop in hops {
            Task {
                do { try await onThread { try raw.relay(hop, at: address) } } catch {
                    raw.failed.withLock { $0 = error }
                }
            }
        }
        return raw
    }

    /// The error that stopped a hop; nil while all hops are running.
    var failure: (any Error)? { failed.withLock { $0 } }

    func stop() { isStopped.store(true, ordering: .relaxed) }

    /// Forwards messages in batches of up to 256, and acknowledges each batch after the broker has confirmed it.
    private func relay(_ hop: Hop, at address: AMQPAddress) throws {
        var input = try AMQPConnection(to: address, name: hop.queue)
        var output = try AMQPConnection(to: address, name: hop.queue)
        try input.openChannel(1)
        try output.openChannel(1)
        try output.selectConfirms(channel: 1)
        try input.consume(hop.queue, prefetch: 512, channel: 1)
        var published = 0
        while !isStopped.load(ordering: .relaxed) {
            var batch: [AMQPDelivery] = []
            while batch.count < 256, let incoming = try input.next() {
                if case .delivery(let delivery) = incoming { batch.append(delivery) }
            }
            guard let last = batch.last else {
                wait(for: input.socket, until: monotonicNow + 500_000_000)
                // Keep answering heartbeats while this hop is idle, such as during a measurement of the services.
                while try output.next() != nil {}
                continue
            }
            if let target = hop.target {
                for delivery in batch {
                    try output.publish(
                        delivery.message, to: target.exchange, routingKey: target.key, isMandatory: false,
                        isBuffered: true, channel: 1)
                }
                try output.flush()
                try Self.awaitConfirms(published + 1...published + batch.count, on: &output)
                published += batch.count
            }
            try input.acknowledge(last.tag, multiple: true, channel: 1)
        }
        input.close()
        output.close()
    }

    private static func awaitConfirms(_ tags: ClosedRange<Int>, on connection: inout AMQPConnection) throws {
        var unconfirmed = Set(tags)
        while !unconfirmed.isEmpty {
            guard let incoming = try connection.next() else {
                wait(for: connection.socket, until: monotonicNow + 500_000_000)
                continue
            }
            guard case .confirmed(let tag, let multiple, _) = incoming else { continue }
            if multiple { unconfirmed = unconfirmed.filter { $0 > Int(tag) } } else { unconfirmed.remove(Int(tag)) }
        }
    }
}

/// Runs ``RawHops`` in a vhost of its own.
final class RawRun: Sendable {
    let session: Session
    private let system: TestSystem
    private let hops: RawHops

    init(_ log: ProgressLog) async throws {
        system = try await TestSystem(hasBrokerUsers: false)
        do {
            hops = try RawHops.start(at: AMQPAddress.list(system.amqpURL)[0])
            session = try await Session("raw", amqpURL: system.amqpURL, log)
        } catch {
            await system.stop()
            throw error
        }
    }

    func stop() async {
        if let failure = hops.failure { session.log.line("raw failed: \(failure)") }
        hops.stop()
        await session.close()
        await system.stop()
    }
}
