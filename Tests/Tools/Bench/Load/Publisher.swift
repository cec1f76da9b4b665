import CarameloAMQP
import CarameloContract
import CarameloSupport

/// Publishes requests on its own connection: persistent, mandatory and with confirms.
struct Publisher: Sendable {
    let address: AMQPAddress
    let requests: NumberedRequests

    /// The limit of unconfirmed requests when they are sent as fast as the broker confirms them.
    static let window = 1_000
    /// The limit when they are sent at a rate. Beyond it the broker can't keep up, and the rest waits.
    private static let scheduledWindow = 20_000
    /// The number of requests sent before confirms are read again.
    private static let burst = 64

    /// Publishes a batch when its requests are due, and returns when the broker has confirmed all of them.
    /// - Throws: `CancellationError` if the batch is stopped.
    func publish(_ batch: RequestBatch) throws {
        var connection = try AMQPConnection(to: address, name: "caramelo-bench")
        try connection.openChannel(1)
        try connection.selectConfirms(channel: 1)
        let schedule = batch.begin()
        let room = schedule.rate == nil ? Self.window : Self.scheduledWindow
        var next = 0
        var confirmed = 0
        while confirmed < batch.count {
            if batch.isStopped { throw CancellationError() }
            let end = min(batch.count, next + Self.burst)
            while next < end, next - confirmed < room, schedule.due(next) <= steadyNow,
                connection.isWritable
            {
                try send(batch.first + next, on: &connection)
                next += 1
            }
            try connection.flush()
            batch.send(next)
            while let incoming = try connection.next() { try note(incoming, batch) }
            confirmed = batch.counts.confirmed
            let isHeld = next == batch.count || next - confirmed >= room || !connection.isWritable
            let soon = steadyNow + 1_000_000
            wait(for: connection.socket, until: isHeld ? soon : min(schedule.due(next), soon + 100_000_000))
        }
        connection.close()
    }

    private func send(_ number: Int, on connection: inout AMQPConnection) throws {
        let request = requests.request(number)
        var message = AMQPMessage(body: request.body)
        message.contentType = "application/json"
        message.messageID = request.id
        try connection.publish(
            message, to: Exchange.bookings, routingKey: RoutingKey.bookingRequest, isMandatory: true, isHeld: true,
            channel: 1)
    }

    private func note(_ incoming: AMQPIncoming, _ batch: RequestBatch) throws {
        switch incoming {
        case .confirmed(let tag, let multiple): batch.confirm(Int(tag), multiple: multiple)
        case .refused: throw TestFailure("the broker refused a request")
        case .returned: throw TestFailure("no queue takes requests: start the services")
        case .delivery, .empty, .consumerCancelled, .blocked, .unblocked: break
        }
    }
}
