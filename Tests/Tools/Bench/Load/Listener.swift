import CarameloAMQP
import CarameloContract
import Foundation
import Synchronization

/// Receives all outcomes on its own connection and thread.
final class Listener: Sendable {
    private struct State {
        var batch: RequestBatch?
        var failure: (any Error)?
        var isOver = false
    }
    private let state = Mutex(State())
    private let requests: NumberedRequests

    private init(_ requests: NumberedRequests) { self.requests = requests }

    /// Starts to listen, and returns when its queue is bound.
    static func start(at address: AMQPAddress, _ requests: NumberedRequests) async throws -> Listener {
        let listener = Listener(requests)
        try await withCheckedThrowingContinuation { ready in
            Thread.detachNewThread { listener.listen(at: address, ready) }
        }
        return listener
    }

    /// Records the outcomes in this batch from now on.
    func follow(_ batch: RequestBatch?) { state.withLock { $0.batch = batch } }

    /// The reason why it has stopped; nil while it is listening.
    var failure: (any Error)? { state.withLock { $0.failure } }

    func stop() { state.withLock { $0.isOver = true } }

    private func listen(at address: AMQPAddress, _ ready: CheckedContinuation<Void, any Error>) {
        var isReady = false
        do {
            var connection = try AMQPConnection(to: address, name: "caramelo-bench outcomes")
            try connection.openChannel(1)
            let queue = try connection.declareQueue("", isDurable: false, channel: 1).name
            try connection.bind(queue: queue, to: Exchange.bookingNotifications, routingKey: "", channel: 1)
            try connection.consume(queue, prefetch: 0, channel: 1, noAck: true)
            isReady = true
            ready.resume()
            while !state.withLock({ $0.isOver }) {
                while let incoming = try connection.next() {
                    if case .delivery(let delivery) = incoming { take(delivery.message) }
                }
                wait(for: connection.socket, until: steadyNow + 500_000_000)
            }
            connection.close()
        } catch {
            if isReady { state.withLock { $0.failure = error } } else { ready.resume(throwing: error) }
        }
    }

    private func take(_ message: AMQPMessage) {
        guard let number = requests.number(in: message.body) else { return }
        if message.type == RoutingKey.bookingCancelled { return }
        // With `--raw` the messages have no type.
        let isConfirmed = message.type == nil || message.type == RoutingKey.bookingConfirmed
        state.withLock { $0.batch }?.arrive(number, isConfirmed: isConfirmed)
    }
}
