import CarameloAMQP
import CarameloContract

/// Publishes checkouts: a hold, and then a request or group at the prices in the hold's reply. If the kind has
/// searches, the hold is sent after all searches of the checkout have been answered. A checkout is identified by the
/// index of its first outcome.
///
/// The replies arrive on the publishing connection, so the next command is sent without a thread switch.
struct CheckoutPublisher {
    /// The maximum number of seats in unfinished checkouts, which equals the default of `HOLD_MAX_SEATS`.
    private static let seatWindow = 2_000
    /// The channel for replies and searches, which does not use publisher confirms.
    private static let replyChannel: UInt16 = 2

    private let publisher: Publisher
    private let batch: RequestBatch
    private let searches: SearchPublisher?
    private var replyQueue = ""
    /// The number of the next search, or the index of the next checkout if the kind has no searches.
    private var started = 0
    private var awaitedHolds: Set<Int> = []
    /// The indices of each published message's outcomes, in the order of the delivery tags; nil for a hold.
    private var published: [Range<Int>?] = []
    /// The delivery tag of the last confirm that had `multiple` set.
    private var confirmedThrough = 0

    init(_ publisher: Publisher, _ batch: RequestBatch) {
        self.publisher = publisher
        self.batch = batch
        searches = SearchPublisher(publisher.messages, batch)
    }

    /// Returns when, for every checkout, the broker has confirmed the request or the hold was refused.
    mutating func publish(on connection: inout AMQPConnection) throws {
        try connection.openChannel(Self.replyChannel)
        replyQueue = try connection.declareQueue("", isDurable: false, channel: Self.replyChannel).name
        try connection.consume(replyQueue, prefetch: 0, channel: Self.replyChannel, noAck: true)
        let kind = batch.script.kind
        let schedule = batch.begin().messages(of: kind)
        var counts = batch.counts
        while counts.confirmed + counts.refusedHolds * kind.checkoutSize < batch.script.count {
            if batch.isStopped { throw CancellationError() }
            let end = min(started + Publisher.burst, sendLimit(counts))
            while started < end, schedule.due(started) <= monotonicNow, connection.isWritable {
                if let searches {
                    try searches.send(started, replyQueue: replyQueue, on: &connection, channel: Self.replyChannel)
                } else {
                    try hold(started, on: &connection)
                }
                started += kind.checkoutSize
            }
            batch.recordSent(started / kind.scheduledMessages)
            while let incoming = try connection.next() {
                try Publisher.check(incoming)
                if case .confirmed(let tag, let multiple, _) = incoming { confirm(Int(tag), multiple: multiple) }
                guard case .delivery(let reply) = incoming else { continue }
                if let index = searches?.record(reply.message) { try hold(index, on: &connection) }
                try book(after: reply.message, on: &connection)
            }
            try connection.flush()
            counts = batch.counts
            let canSend = started < sendLimit(counts) && connection.isWritable
            Publisher.pause(connection.socket, until: canSend ? schedule.due(started) : nil)
        }
    }

    /// The highest value of ``started`` that the windows currently allow.
    private func sendLimit(_ counts: RequestBatch.Counts) -> Int {
        let finishedSeats = (counts.replies + counts.refusedHolds) * batch.script.kind.checkoutSize
        let seats = min(batch.script.count, finishedSeats + Self.seatWindow)
        guard searches != nil else { return seats }
        return min(seats * batch.script.kind.searches, counts.answeredSearches + SearchPublisher.window)
    }

    /// Records the confirm of each request individually. Requests are not published in checkout order, because several
    /// replicas can reply to the holds in any order.
    private mutating func confirm(_ tag: Int, multiple: Bool) {
        let start = multiple ? min(confirmedThrough, tag) : tag - 1
        for case let indices? in published[start..<tag] { batch.recordConfirm(indices, multiple: false) }
        if multiple { confirmedThrough = tag }
    }

    private mutating func hold(_ index: Int, on connection: inout AMQPConnection) throws {
        let hold = publisher.messages.hold(for: batch.script.step(at: index), replyQueue: replyQueue)
        try publisher.send(hold, on: &connection)
        published.append(nil)
        awaitedHolds.insert(index)
    }

    /// Sends the request or group of a checkout, if `reply` answers that checkout's hold.
    private mutating func book(after reply: AMQPMessage, on connection: inout AMQPConnection) throws {
        let messages = publisher.messages
        guard let index = messages.index(ofReply: reply), awaitedHolds.remove(index) != nil else { return }
        guard let answer = try? JSON.decode(HoldAnswer.self, from: reply.body) else {
            return batch.recordRefusedHold(String(decoding: reply.body, as: UTF8.self))
        }
        let step = batch.script.step(at: index)
        let request = messages.message(for: step, replyQueue: publisher.replyQueue, held: answer.flights)
        try publisher.send(request, on: &connection)
        published.append(step.indices)
    }
}
