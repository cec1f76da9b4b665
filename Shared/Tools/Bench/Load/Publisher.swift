import CarameloAMQP
import CarameloContract
import CarameloHarness

/// Publishes the commands of a batch on its own connection: persistent, mandatory and with confirms.
struct Publisher: Sendable {
    let address: AMQPAddress
    let messages: ScriptMessages
    let replyQueue: String

    /// The maximum number of unconfirmed requests when they are sent as fast as the broker confirms them.
    static let window = 1_000
    /// The maximum number of unconfirmed requests when they are sent at a fixed rate. At this limit the broker is not
    /// keeping up, and further requests wait.
    private static let scheduledWindow = 20_000
    /// The maximum number of commands that await a reply. A service drops replies if too many accumulate.
    private static let replyWindow = 5_000
    /// The number of requests sent before confirms are read again.
    static let burst = 64

    /// Publishes each command when it is due, and returns when the broker has confirmed the whole batch.
    /// - Throws: `CancellationError` if the batch is stopped.
    func publish(_ batch: RequestBatch) throws {
        var connection = try AMQPConnection(to: address, name: "caramelo-bench")
        try connection.openChannel(1)
        try connection.selectConfirms(channel: 1)
        if batch.script.kind.holdsSeats {
            var checkouts = CheckoutPublisher(self, batch)
            try checkouts.publish(on: &connection)
        } else {
            try publishCommands(of: batch, on: &connection)
        }
        connection.close()
    }

    private func publishCommands(of batch: RequestBatch, on connection: inout AMQPConnection) throws {
        let script = batch.script
        let schedule = batch.begin()
        let maxUnconfirmed = schedule.rate == nil ? Self.window : Self.scheduledWindow
        // The indices of each command's outcomes, in the order of the delivery tags.
        var published: [Range<Int>] = []
        var next = 0
        var counts = batch.counts
        func canPublish() -> Bool {
            let unanswered = script.kind.expectsReplies ? published.count - counts.replies : 0
            return next < script.count && next - counts.confirmed < maxUnconfirmed && unanswered < Self.replyWindow
        }
        func due() -> UInt64 { batch.keepsSchedule ? schedule.due(next) : schedule.start }
        while counts.confirmed < script.count {
            if batch.isStopped { throw CancellationError() }
            let end = next + Self.burst
            while next < end, canPublish(), due() <= monotonicNow, connection.isWritable {
                let step = script.step(at: next)
                try send(messages.message(for: step, replyQueue: replyQueue), on: &connection)
                published.append(step.indices)
                next = step.indices.upperBound
            }
            try connection.flush()
            batch.recordSent(next)
            while let incoming = try connection.next() {
                try Self.check(incoming)
                guard case .confirmed(let tag, let multiple, _) = incoming else { continue }
                batch.recordConfirm(published[Int(tag) - 1], multiple: multiple)
            }
            counts = batch.counts
            Self.pause(connection.socket, until: canPublish() && connection.isWritable ? due() : nil)
        }
    }

    func send(_ command: (key: String, message: AMQPMessage), on connection: inout AMQPConnection) throws {
        try connection.publish(
            command.message, to: Exchange.bookings, routingKey: command.key, isMandatory: true, isBuffered: true,
            channel: 1
        )
    }

    /// Waits until the broker sends something or the next command is due.
    /// - Parameter due: nil if no command can be sent at present.
    static func pause(_ socket: Int32, until due: UInt64?) {
        let soon = monotonicNow + 1_000_000
        wait(for: socket, until: min(due ?? soon, soon + 100_000_000))
    }

    /// Throws if the broker did not accept a command.
    static func check(_ incoming: AMQPIncoming) throws {
        switch incoming {
        case .refused: throw TestFailure("the broker refused a command")
        case .returned(_, let key, _, _): throw TestFailure("no queue takes \(key): start the services")
        case .confirmed, .delivery, .empty, .consumerCancelled, .blocked, .unblocked: break
        }
    }
}
