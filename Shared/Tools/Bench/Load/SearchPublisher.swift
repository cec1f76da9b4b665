import CarameloAMQP
import CarameloContract

/// Publishes the searches that precede the checkouts of `browse`, and checks their replies.
struct SearchPublisher {
    /// The maximum number of unanswered searches. In a longer queue, searches could reach their expiry time of 30 s.
    static let window = 200
    /// Distinguishes the correlation ids of searches from those of holds.
    private static let correlationPrefix = "s"

    private let timetable: Timetable
    private let appID: String
    private let batch: RequestBatch

    /// Nil if the batch has no searches.
    init?(_ messages: ScriptMessages, _ batch: RequestBatch) {
        guard let timetable = messages.timetable else { return nil }
        self.timetable = timetable
        appID = messages.requests.prefix
        self.batch = batch
    }

    /// Publishes a transient message. The channel must not be in confirm mode.
    func send(_ number: Int, replyQueue: String, on connection: inout AMQPConnection, channel: UInt16) throws {
        var message = AMQPMessage(body: JSON.encode(timetable.query(number)))
        message.contentType = "application/json"
        message.isPersistent = false
        message.appID = appID
        message.replyTo = replyQueue
        message.correlationID = "\(Self.correlationPrefix)\(number)"
        try connection.publish(
            message, to: Exchange.bookings, routingKey: RoutingKey.queryFlights, isMandatory: true, isBuffered: true,
            channel: channel)
    }

    /// Records a reply, if it belongs to a search.
    /// - Returns: the index of the search's checkout, if this reply was the last that the checkout waited for.
    func record(_ reply: AMQPMessage) -> Int? {
        guard let id = reply.correlationID, id.hasPrefix(Self.correlationPrefix), let number = Int(id.dropFirst())
        else {
            return nil
        }
        if !timetable.isCorrect(reply.body, forSearch: number) {
            batch.recordWrongSearch(String(decoding: reply.body, as: UTF8.self))
        }
        return batch.recordSearchReply(number)
    }
}
