import CarameloAMQP
import CarameloContract
import CarameloLocking
import Foundation

/// Receives outcomes and replies on its own connection and thread.
final class Listener: Sendable {
    /// The publishers whose outcomes the listener receives.
    enum Source: Equatable, Sendable {
        /// All publishers, through a temporary queue.
        case allPublishers
        /// One publisher, through a durable quorum queue or a temporary queue.
        case publisher(String, isDurable: Bool)
    }

    private struct State {
        var tracked: (batch: RequestBatch, messages: ScriptMessages)?
        var replyQueue = ""
        var failure: (any Error)?
        var isStopped = false
        var hasEnded = false
    }

    let source: Source
    private let state = Locked(State())

    private static let outcomeChannel: UInt16 = 1
    private static let replyChannel: UInt16 = 2

    private init(_ source: Source) { self.source = source }

    /// Starts a listener, and returns when its queue is bound.
    static func start(at address: AMQPAddress, to source: Source) async throws -> Listener {
        let listener = Listener(source)
        try await withCheckedThrowingContinuation { ready in
            Thread.detachNewThread { listener.listen(at: address, ready) }
        }
        return listener
    }

    /// Records all subsequent outcomes and replies in this batch.
    func track(_ batch: RequestBatch, _ messages: ScriptMessages) {
        state.withLock { $0.tracked = (batch, messages) }
    }

    /// The temporary queue in which replies arrive.
    var replyQueue: String { state.withLock { $0.replyQueue } }

    /// The error that stopped the listener; nil while it is running.
    var failure: (any Error)? { state.withLock { $0.failure } }

    /// Stops the listener, and waits until its connection is closed, so that it cannot consume messages meant for the
    /// next listener.
    func stop() async {
        state.withLock { $0.isStopped = true }
        while !state.withLock({ $0.hasEnded }), !Task.isCancelled { try? await Task.sleep(for: .milliseconds(10)) }
    }

    private func listen(at address: AMQPAddress, _ ready: CheckedContinuation<Void, any Error>) {
        defer { state.withLock { $0.hasEnded = true } }
        var isReady = false
        do {
            var connection = try AMQPConnection(to: address, name: "caramelo-bench outcomes")
            try subscribe(on: &connection)
            isReady = true
            ready.resume()
            while !state.withLock({ $0.isStopped }) {
                if try receive(on: &connection) == 0 { wait(for: connection.socket, until: monotonicNow + 100_000_000) }
            }
            connection.close()
        } catch {
            if isReady { state.withLock { $0.failure = error } } else { ready.resume(throwing: error) }
        }
    }

    private var isDurable: Bool {
        if case .publisher(_, isDurable: true) = source { true } else { false }
    }

    private func subscribe(on connection: inout AMQPConnection) throws {
        let channel = Self.outcomeChannel
        try connection.openChannel(channel)
        let queue: String
        if case .publisher(let name, isDurable: true) = source {
            queue = name + ".outcomes"
            try connection.declareQueue(queue, arguments: ["x-queue-type": .text("quorum")], channel: channel)
        } else {
            queue = try connection.declareQueue("", isDurable: false, channel: channel).name
        }
        if case .publisher(let name, _) = source {
            try connection.bind(queue: queue, to: Exchange.bookingOutcomes, routingKey: name + ".*", channel: channel)
        } else {
            try connection.bind(queue: queue, to: Exchange.bookingNotifications, routingKey: "", channel: channel)
        }
        try connection.consume(queue, prefetch: 1_024, channel: channel, noAck: !isDurable)

        try connection.openChannel(Self.replyChannel)
        let replies = try connection.declareQueue("", isDurable: false, channel: Self.replyChannel).name
        try connection.consume(replies, prefetch: 0, channel: Self.replyChannel, noAck: true)
        state.withLock { $0.replyQueue = replies }
    }

    /// Handles up to 256 messages that have already arrived, acknowledges them together, and returns their number.
    private func receive(on connection: inout AMQPConnection) throws -> Int {
        var count = 0
        var lastOutcome: UInt64?
        while count < 256, let incoming = try connection.next() {
            guard case .delivery(let delivery) = incoming else { continue }
            handle(delivery)
            count += 1
            if delivery.channel == Self.outcomeChannel { lastOutcome = delivery.tag }
        }
        if isDurable, let lastOutcome {
            try connection.acknowledge(lastOutcome, multiple: true, channel: Self.outcomeChannel)
        }
        return count
    }

    private func handle(_ delivery: AMQPDelivery) {
        guard let (batch, messages) = state.withLock({ $0.tracked }) else { return }
        if delivery.channel == Self.replyChannel {
            if let (index, isCorrect) = messages.classify(reply: delivery.message) {
                batch.recordReply(index, isCorrect: isCorrect)
            }
        } else if let (index, isCorrect) = messages.classify(event: delivery.message) {
            batch.recordOutcome(index, isCorrect: isCorrect)
        }
    }
}
