import CarameloAMQP
import CarameloClient
import CarameloCommandLine
import CarameloHarness
import CarameloLanguages
import CarameloLocking

/// A connection to one measured system: it sends commands and records their outcomes.
final class Session: Sendable {
    /// The parts of the system with their main processes; empty if they run elsewhere.
    typealias Parts = @Sendable () -> [(name: String, processes: [Int32])]

    let requests: NumberedRequests
    let client: BookingClient
    let catalog: Catalog
    let log: ProgressLog
    /// The name of the measured system: `caramelo`, or `raw` for the broker alone.
    let subject: String
    private let address: AMQPAddress
    private let shop: Listener.Source
    private let currentListener: Locked<Listener>
    private let parts: Parts
    private let batches = Locked<[RequestBatch]>([])

    /// How long to wait without any outcome before the missing ones are given up.
    static let stallTimeout = Duration.seconds(60)

    /// - Parameter hasDurableQueue: the shop's outcomes come through a quorum queue, which stays in the vhost.
    init(
        _ subject: String, amqpURL: String, hasDurableQueue: Bool = false, _ log: ProgressLog,
        parts: @escaping Parts = { [] }
    ) async throws {
        let addresses = try AMQPAddress.list(amqpURL)
        let listener = try await Listener.start(at: addresses[0], to: .allPublishers)
        requests = NumberedRequests(prefix: "bench\(String(UInt32.random(in: .min ... .max), radix: 36))")
        client = BookingClient(addresses: addresses, name: "caramelo-bench")
        catalog = Catalog(client, destinations: requests.destinations)
        address = addresses[0]
        shop = .publisher(requests.prefix, isDurable: hasDurableQueue)
        currentListener = Locked(listener)
        self.subject = subject
        self.log = log
        self.parts = parts
    }

    private var listener: Listener { currentListener.withLock { $0 } }

    /// Sends commands for `count` outcomes, at a rate per second or as fast as the broker confirms them, and waits for
    /// the outcomes.
    func measure(_ kind: LoadKind = .plain, rate: Double?, count: Int) async throws -> Measurement {
        let batch = try await newBatch(kind, rate: rate, count: count)
        var recorder = PartsRecorder(parts())
        let sending = Task { try await publish(batch) }
        try await waitForOutcomes(of: batch, sending) { recorder.sample() }
        if let reply = batch.journal.firstRefusal { log.line("  A hold was refused: \(reply.printable)") }
        if let reply = batch.journal.firstWrongSearch {
            log.line("  A search got a wrong reply: \(String(reply.prefix(500)).printable)")
        }
        var measurement = Measurement(subject, batch.journal)
        measurement.parts = recorder.parts(requests: count)
        return measurement
    }

    /// Makes the next batch, with the flights and earlier bookings that it needs, and records outcomes in it from now
    /// on. A plain one needs no running service.
    func newBatch(_ kind: LoadKind = .plain, rate: Double?, count: Int) async throws -> RequestBatch {
        let earlier = Script(kind, first: 0, count: count).earlierBookings
        if earlier > 0 { _ = try await measure(kind.preparation, rate: nil, count: earlier) }
        let first = batches.withLock { $0.last.map { $0.script.first + $0.script.count } ?? 0 }
        let batch = RequestBatch(Script(kind, first: first, count: count), rate: rate)
        batches.withLock { $0.append(batch) }
        let messages = ScriptMessages(script: batch.script, requests: requests)
        try await catalog.schedule(messages.flights)
        try await listen(to: kind.isFromShop ? shop : .allPublishers)
        listener.track(batch, messages)
        return batch
    }

    /// Only one listens at a time, since each costs the broker a delivery of every outcome.
    private func listen(to source: Listener.Source) async throws {
        guard listener.source != source else { return }
        await listener.stop()
        let next = try await Listener.start(at: address, to: source)
        currentListener.withLock { $0 = next }
    }

    /// Publishes a batch, unless the task is cancelled.
    func publish(_ batch: RequestBatch) async throws {
        let publisher = Publisher(
            address: address, messages: ScriptMessages(script: batch.script, requests: requests),
            replyQueue: listener.replyQueue)
        try await withTaskCancellationHandler {
            try await onThread { try publisher.publish(batch) }
        } onCancel: {
            batch.stop()
        }
    }

    /// Waits until every outcome and answer has arrived, or until none has for a minute.
    /// - Parameters:
    ///   - sending: the task that still publishes the batch.
    ///   - everySecond: is called about once per second.
    func waitForOutcomes(
        of batch: RequestBatch, _ sending: Task<Void, any Error>? = nil, everySecond: () -> Void = {}
    ) async throws {
        var ticks = 0
        var last = batch.counts
        var lastProgress = ContinuousClock.now
        do {
            while !batch.isFinished {
                let counts = batch.counts
                if counts != last {
                    last = counts
                    lastProgress = .now
                }
                if let failure = listener.failure { throw failure }
                guard ContinuousClock.now - lastProgress < Self.stallTimeout else { break }
                try await Task.sleep(for: .milliseconds(50))
                ticks += 1
                if ticks.isMultiple(of: 20) { everySecond() }
                if ticks.isMultiple(of: 100) {
                    let part = "\(NumberFormat.count(counts.confirmed)) of \(NumberFormat.count(batch.script.count))"
                    log.line("  \(part) confirmed, \(NumberFormat.count(counts.arrived)) outcomes")
                }
            }
        } catch {
            sending?.cancel()
            // Whoever cleans up must know all that was sent.
            _ = await sending?.result
            throw error
        }
        if batch.counts.confirmed < batch.script.count { sending?.cancel() }
        // An error from publishing explains the missing outcomes.
        if case .failure(let error) = await sending?.result, !(error is CancellationError) { throw error }
    }

    /// What the outcomes so far have told.
    var tally: Tally { batches.withLock { $0 }.reduce(into: Tally()) { $0.add($1.journal) } }

    /// The ids of the sent requests, or only of the confirmed ones.
    func ids(onlyConfirmed: Bool = false) -> Set<String> {
        var ids: Set<String> = []
        for journal in batches.withLock({ $0 }).map(\.journal) {
            for index in 0..<journal.sent where journal.script.step(at: index).action.isBooking {
                if !onlyConfirmed || journal.confirmed[index] > 0 {
                    ids.insert(requests.id(journal.script.first + index))
                }
            }
        }
        return ids
    }

    func close() async {
        await listener.stop()
        await client.close()
    }
}
