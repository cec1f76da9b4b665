import CarameloAMQP
import CarameloContract
import CarameloRuntime
import Logging

/// The broker operations of ``RefusedEvents``. Tests implement them without a broker.
protocol Listeners: Sendable {
    /// Publishes events once, and returns for each whether the broker has accepted it.
    func offer(_ events: [Publication]) async throws -> [Bool]
    /// Publishes an event to its publisher's queue alone, and returns why that queue did not take it.
    func offer(toPublisher event: Publication) async throws -> PublisherQueue.Fault?
}

extension BrokerAccess: Listeners {}

/// Stores the events that a listener's queue has refused, and publishes them again when the queue has room.
///
/// Each attempt also sends a duplicate to all other listeners. An attempt therefore begins with a single event, which
/// differs each time, and continues only while the broker accepts the events. A publisher's event is first offered to
/// that publisher alone, so that a publisher who never reads its queue causes no duplicates.
struct RefusedEvents: Sendable {
    let database: Database

    private static let maxBatchSize = 256

    private var rows: RefusedEventRows { RefusedEventRows(database: database) }

    /// Handles `event.refused` by storing the events.
    func handle(_ batch: [Received<RefusedEvent>]) async throws -> [Disposition] {
        let readable = batch.map { $0.message.publication == nil ? nil : $0.message }
        try await rows.add(readable.compactMap(\.self))
        return readable.map { event in
            event == nil ? Disposition(failure: Unreadable(.unexpectedFields, "the properties are damaged")) : .done()
        }
    }

    /// Makes an attempt for each routing key that is due.
    func runOnce(_ listeners: some Listeners) async throws {
        while !Task.isCancelled, let key = try await rows.claimKey() { try await publish(key, to: listeners) }
    }

    private func publish(_ key: RefusedKey, to listeners: some Listeners) async throws {
        var batchSize = 1
        while true {
            let events = try await rows.events(of: key, limit: batchSize)
            if events.isEmpty { break }
            let publications = try events.map { event in
                guard let publication = event.publication else {
                    throw Unreadable(.unexpectedFields, "the stored properties of \(event.eventID) are damaged")
                }
                return publication
            }
            if batchSize == 1, key.exchange == PublisherQueue.exchange {
                let fault = try await listeners.offer(toPublisher: publications[0])
                try await rows.record(fault, of: key)
                if fault != nil { return }
            }
            let accepted = zip(events, try await listeners.offer(publications)).filter(\.1).map(\.0)
            try await rows.delete(accepted, of: key)
            if accepted.count < events.count { return }
            batchSize = min(batchSize * 2, Self.maxBatchSize)
        }
        guard try await rows.deleteIfUnused(key) else { return }
        database.logger.info(
            "no refused events are left",
            metadata: ["exchange": "\(key.exchange)", "routing_key": "\(key.routingKey)"])
    }
}
