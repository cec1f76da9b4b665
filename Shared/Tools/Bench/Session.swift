import CarameloAMQP
import CarameloClient
import CarameloCommandLine
import CarameloHarness
import CarameloLanguages
import CarameloLocking

/// A client of one measured system, which sends commands and records their outcomes.
final class Session: Sendable {
    let requests: NumberedRequests
    let client: BookingClient
    let catalog: Catalog
    let log: ProgressLog
    /// The system whose resources and mails are measured; nil to measure neither.
    private let testbed: Testbed?
    private let address: AMQPAddress
    private let shop: Listener.Source
    private let currentListener: Locked<Listener>
    private let batches = Locked<[RequestBatch]>([])

    /// How long to wait without progress before giving up on the missing outcomes.
    static let stallTimeout = Duration.seconds(60)

    /// - Parameter hasDurableQueue: whether the shop receives its outcomes through a quorum queue, which remains in the
    ///   vhost after the session.
    /// - Parameter prefix: begins the name in the run's ids and addresses.
    init(
        amqpURL: String, prefix: String = "bench", hasDurableQueue: Bool = false, testbed: Testbed? = nil,
        log: ProgressLog
    ) async throws {
        let addresses = try AMQPAddress.list(amqpURL)
        let listener = try await Listener.start(at: addresses[0], to: .allPublishers)
        requests = NumberedRequests(prefix: prefix + String(UInt32.random(in: .min ... .max), radix: 36))
        client = BookingClient(addresses: addresses, name: "caramelo-bench")
        catalog = Catalog(client, destinations: requests.destinations)
        address = addresses[0]
        shop = .publisher(requests.prefix, isDurable: hasDurableQueue)
        currentListener = Locked(listener)
        self.testbed = testbed
        self.log = log
    }

    private var listener: Listener { currentListener.withLock { $0 } }

    /// Sends commands for `count` outcomes, at a rate per second or as fast as the broker confirms them, and waits for
    /// the outcomes.
    func measure(_ kind: LoadKind = .plain, rate: Double?, count: Int) async throws -> Measurement {
        let batch = try await newBatch(kind, rate: rate, count: count)
        if kind.mails > 0, let testbed { return try await measureWithMails(batch, on: testbed) }
        return try await measure(batch, settlingFor: .zero)
    }

    /// Publishes a batch, and waits for its results.
    /// - Parameter settlingTime: how long to keep recording resources and duplicates after the last result.
    func measure(_ batch: RequestBatch, settlingFor settlingTime: Duration) async throws -> Measurement {
        var recorder = PartsRecorder(testbed?.parts ?? [])
        let sending = Task { try await publish(batch) }
        try await waitForOutcomes(of: batch, sending) { recorder.sample() }
        try await Task.sleep(for: settlingTime)
        if let reply = batch.journal.firstRefusal { log.line("  A hold was refused: \(reply.printable)") }
        if let reply = batch.journal.firstWrongSearch {
            log.line("  A search got a wrong reply: \(String(reply.prefix(500)).printable)")
        }
        var measurement = Measurement(batch.journal)
        if let sales = measurement.sales, sales.wrong > 0 {
            log.line("  \(sales.wrong) of \(sales.count) sales did not get exactly \(measurement.kind.mails) mails")
        }
        measurement.parts = recorder.parts(requests: batch.script.count)
        return measurement
    }

    /// Creates the next batch with the flights and earlier bookings that it needs, and starts recording outcomes in
    /// that batch. A batch of plain requests can be created while the services are stopped.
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

    /// Replaces the listener if its source differs. Only one listener runs at a time, because each listener costs the
    /// broker an additional delivery of every outcome.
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

    /// Waits until the batch is finished, or has made no progress for ``stallTimeout``.
    /// - Parameters:
    ///   - sending: the task that is still publishing the batch.
    ///   - everySecond: a closure that is called about once per second.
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
                    let mails = batch.script.kind.mails > 0 ? ", \(NumberFormat.count(counts.mails)) mails" : ""
                    log.line("  \(part) confirmed, \(NumberFormat.count(counts.arrived)) outcomes\(mails)")
                }
            }
        } catch {
            sending?.cancel()
            // Wait for the publisher to stop, because the clean-up needs the ids of all sent requests.
            _ = await sending?.result
            throw error
        }
        if batch.counts.confirmed < batch.script.count { sending?.cancel() }
        // An error from publishing explains the missing outcomes.
        if case .failure(let error) = await sending?.result, !(error is CancellationError) { throw error }
    }

    /// The totals according to the outcomes received so far.
    var tally: Tally { batches.withLock { $0 }.reduce(into: Tally()) { $0.add($1.journal) } }

    /// Returns the ids of the booking requests that were sent, or only of those that the broker has confirmed.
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
