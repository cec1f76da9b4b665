import CarameloAMQP
import CarameloContract

/// Publishes checkouts: a hold, and then a request at the price in the hold's reply.
///
/// The replies to holds arrive on the publishing connection, so a request follows without a switch of threads.
struct CheckoutPublisher {
    /// The limit of unfinished checkouts. Each holds one seat, and this is the default of `HOLD_MAX_SEATS`.
    private static let checkoutWindow = 2_000

    private let publisher: Publisher
    private let batch: RequestBatch
    /// The number of checkouts that have started.
    private var started = 0
    private var awaitedHolds: Set<Int> = []
    /// The checkout of each published message, in the order of the delivery tags; nil for a hold.
    private var published: [Int?] = []
    /// The number of messages up to the last confirm with `multiple`.
    private var settled = 0

    init(_ publisher: Publisher, _ batch: RequestBatch) {
        self.publisher = publisher
        self.batch = batch
    }

    /// Returns when each checkout has a request that the broker has confirmed, or a refused hold.
    mutating func publish(on connection: inout AMQPConnection) throws {
        try connection.openChannel(2)
        let replies = try connection.declareQueue("", isDurable: false, channel: 2).name
        try connection.consume(replies, prefetch: 0, channel: 2, noAck: true)
        let schedule = batch.begin()
        var counts = batch.counts
        while counts.confirmed + counts.refusedHolds < batch.script.count {
            if batch.isStopped { throw CancellationError() }
            let end = min(started + Publisher.burst, limit(counts))
            while started < end, schedule.due(started) <= steadyNow, connection.isWritable {
                let hold = publisher.messages.hold(for: batch.script.step(at: started), replyQueue: replies)
                try publisher.send(hold, on: &connection)
                published.append(nil)
                awaitedHolds.insert(started)
                started += 1
            }
            batch.send(started)
            while let incoming = try connection.next() {
                try Publisher.check(incoming)
                if case .confirmed(let tag, let multiple) = incoming { confirm(Int(tag), multiple: multiple) }
                if case .delivery(let reply) = incoming { try book(after: reply.message, on: &connection) }
            }
            try connection.flush()
            counts = batch.counts
            let canSend = started < limit(counts) && connection.isWritable
            Publisher.pause(connection.socket, until: canSend ? schedule.due(started) : nil)
        }
    }

    /// The number of checkouts that may have started.
    private func limit(_ counts: RequestBatch.Counts) -> Int {
        min(batch.script.count, counts.answers + counts.refusedHolds + Self.checkoutWindow)
    }

    /// Confirms requests singly, because several replicas can answer the holds in any order.
    private mutating func confirm(_ tag: Int, multiple: Bool) {
        let start = multiple ? min(settled, tag) : tag - 1
        for case let index? in published[start..<tag] { batch.confirm(index..<index + 1, multiple: false) }
        if multiple { settled = tag }
    }

    private mutating func book(after reply: AMQPMessage, on connection: inout AMQPConnection) throws {
        let messages = publisher.messages
        guard let index = messages.index(ofAnswer: reply), awaitedHolds.remove(index) != nil else { return }
        guard let seat = try? JSON.decode(HoldAnswer.self, from: reply.body).flights.first else {
            return batch.refuseHold(String(decoding: reply.body, as: UTF8.self))
        }
        let request = messages.message(for: batch.script.step(at: index), replyQueue: publisher.replyQueue, held: seat)
        try publisher.send(request, on: &connection)
        published.append(index)
    }
}
