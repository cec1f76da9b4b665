import CarameloAMQP
import CarameloContract
import CarameloSupport

/// Publishes the commands of a batch on its own connection: persistent, mandatory and with confirms.
struct Publisher: Sendable {
    let address: AMQPAddress
    let messages: ScriptMessages
    let replyQueue: String

    /// The limit of unconfirmed requests when they are sent as fast as the broker confirms them.
    static let window = 1_000
    /// The limit when they are sent at a rate. Beyond it the broker can't keep up, and the rest waits.
    private static let scheduledWindow = 20_000
    /// The limit of commands that wait for their answer. A service drops answers if too many pile up in it.
    private static let answerWindow = 5_000
    /// The number of requests sent before confirms are read again.
    private static let burst = 64

    /// Publishes a batch when its commands are due, and returns when the broker has confirmed all of them.
    /// - Throws: `CancellationError` if the batch is stopped.
    func publish(_ batch: RequestBatch) throws {
        var connection = try AMQPConnection(to: address, name: "caramelo-bench")
        try connection.openChannel(1)
        try connection.selectConfirms(channel: 1)
        let script = batch.script
        let schedule = batch.begin()
        let room = schedule.rate == nil ? Self.window : Self.scheduledWindow
        // The indices of each command's outcomes, in the order of the delivery tags.
        var published: [Range<Int>] = []
        var next = 0
        var counts = batch.counts
        func hasRoom() -> Bool {
            let unanswered = script.kind.isAnswered ? published.count - counts.answers : 0
            return next < script.count && next - counts.confirmed < room && unanswered < Self.answerWindow
        }
        while counts.confirmed < script.count {
            if batch.isStopped { throw CancellationError() }
            let end = next + Self.burst
            while next < end, hasRoom(), schedule.due(next) <= steadyNow, connection.isWritable {
                let step = script.step(at: next)
                try send(step, on: &connection)
                published.append(step.indices)
                next = step.indices.upperBound
            }
            try connection.flush()
            batch.send(next)
            while let incoming = try connection.next() { try note(incoming, published, batch) }
            counts = batch.counts
            let isHeld = !hasRoom() || !connection.isWritable
            let soon = steadyNow + 1_000_000
            wait(for: connection.socket, until: isHeld ? soon : min(schedule.due(next), soon + 100_000_000))
        }
        connection.close()
    }

    private func send(_ step: Script.Step, on connection: inout AMQPConnection) throws {
        let (key, message) = messages.message(for: step, replyQueue: replyQueue)
        try connection.publish(
            message, to: Exchange.bookings, routingKey: key, isMandatory: true, isHeld: true, channel: 1)
    }

    private func note(_ incoming: AMQPIncoming, _ published: [Range<Int>], _ batch: RequestBatch) throws {
        switch incoming {
        case .confirmed(let tag, let multiple): batch.confirm(published[Int(tag) - 1], multiple: multiple)
        case .refused: throw TestFailure("the broker refused a command")
        case .returned(_, let key, _, _): throw TestFailure("no queue takes \(key): start the services")
        case .delivery, .empty, .consumerCancelled, .blocked, .unblocked: break
        }
    }
}
