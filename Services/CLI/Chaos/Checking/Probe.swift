import CarameloAMQP
import CarameloContract
import CarameloExperiments
import CarameloLocking
import CarameloModel
import Foundation

/// Collects the events that the system publishes. The probe has durable queues and reconnects automatically, so it
/// misses no events when the broker restarts.
package final class Probe: Sendable {
    /// An exchange and a binding key to listen to.
    package struct Source: Sendable {
        let exchange: String
        let key: String

        package static let notifications = Source(exchange: Exchange.bookingNotifications, key: "")
        package static let customers = Source(exchange: Exchange.customerEvents, key: "")
        package static let accepted = Source(exchange: Exchange.bookings, key: RoutingKey.bookingAccepted)
        package static let priced = Source(exchange: Exchange.bookings, key: RoutingKey.bookingPriced)
        package static let candies = Source(exchange: Exchange.bookings, key: RoutingKey.candyAccounted)
        package static let loyalty = Source(exchange: Exchange.bookings, key: RoutingKey.loyaltyAwarded)

        package static func outcomes(of publisher: String) -> Source {
            Source(exchange: Exchange.bookingOutcomes, key: publisher + ".*")
        }
    }

    private let name: String
    private let url: String
    private let sources: [Source]
    private let onOutcome: @Sendable (String, Bool) -> Void
    private let seenEvents: Locked<SeenEvents>
    private let isStopped = Locked(false)
    private let state = Locked<Result<Void, any Error>?>(nil)

    /// Binds the queues and starts to listen. The services must have declared the exchanges.
    /// - Parameters:
    ///   - name: the prefix of the probe's queue names.
    ///   - onOutcome: is called with the request id of each new outcome or cancellation, and with whether the booking
    ///     has been confirmed.
    package init(
        _ url: String, name: String = "probe", to sources: [Source], _ seenEvents: SeenEvents,
        onOutcome: @escaping @Sendable (String, Bool) -> Void = { _, _ in }
    ) async throws {
        self.name = name
        self.url = url
        self.sources = sources
        self.onOutcome = onOutcome
        self.seenEvents = Locked(seenEvents)
        // Reading from the connection blocks, so it needs a thread instead of a task.
        Thread.detachNewThread { self.listen() }
        try await eventually("the probe is listening") { state.withLock { $0 } != nil }
        try state.withLock { $0 }?.get()
    }

    package var seen: SeenEvents { seenEvents.withLock { $0 } }

    /// The outcomes of the given requests that have been received so far.
    package func outcomes(of ids: Set<String>) -> [String: Outcomes] {
        seenEvents.withLock { seen in seen.outcomes.filter { ids.contains($0.key) } }
    }

    /// The number of distinct events with this name that have been received so far.
    package func count(of name: String) -> Int { seenEvents.withLock { $0.counts[name, default: 0] } }

    package func isDecided(_ id: String) -> Bool { seenEvents.withLock { $0.outcomes[id]?.decided != nil } }

    /// Stops listening. The broker deletes the queues after ten minutes.
    package func stop() { isStopped.withLock { $0 = true } }

    private func listen() {
        var node = 0
        while !isStopped.withLock({ $0 }) {
            do {
                try receiveEvents(at: node)
            } catch {
                node += 1
                // The first attempt must succeed; later the broker may be down for a while.
                if state.withLock({ $0 }) == nil { return state.withLock { $0 = .failure(error) } }
                usleep(300_000)
            }
        }
    }

    private func receiveEvents(at node: Int) throws {
        var raw = try RawChannel(url, node: node, rpcSeconds: AMQPConnection.Limits.rpcSeconds)
        for (index, source) in sources.enumerated() {
            try raw.listen("\(name)-\(index)", to: source.exchange, key: source.key, expires: .seconds(600))
        }
        state.withLock { $0 = .success(()) }
        while !isStopped.withLock({ $0 }) {
            for delivery in try raw.take(1, within: 0.05) {
                let requestID = seenEvents.withLock { seen in
                    seen.add(delivery.message, isRedelivered: delivery.isRedelivered)
                }
                guard let requestID else { continue }
                onOutcome(requestID, seenEvents.withLock { $0.outcomes[requestID]?.decided?.status == .confirmed })
            }
        }
    }
}
