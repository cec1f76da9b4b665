import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// The offers on which a command can have an effect.
enum AwaitedOffers: Sendable {
    case flight(String)
    /// All offers that are outdated when the command is executed.
    case all
}

/// A command that changes prices gets its reply when the new prices are on sale. Until then, the reply is stored in the
/// table `offer_askers`, so that the command leaves the inbox, and delays no later command.
enum OfferReplies {
    /// Stores the reply if one of the awaited offers is outdated, unless the command has no `reply_to`.
    /// - Returns: whether one of these offers is outdated.
    static func store(
        _ reply: CommandReply, to delivery: Delivery, until awaited: AwaitedOffers,
        on connection: isolated PostgresConnection
    ) throws(PostgresError) -> Bool {
        var subject: String?
        var last: PostgresStatement = "SELECT max(number) AS number FROM outdated_offers"
        if case .flight(let id) = awaited {
            subject = Subject.flight(id).key
            last = "\(last) WHERE subject = \(subject)"
        }
        guard let number = try connection.run(last)[0].optionalInt("number") else { return false }
        guard let address = ReplyAddress(delivery), let answer = Reply.to(delivery, reply).first else { return true }
        // PostgreSQL cannot store U+0000.
        let traceparent = delivery.traceparent?.text.flatMap { $0.utf8.contains(0) ? nil : $0 }
        connection.enqueue(
            """
            INSERT INTO offer_askers (command, subject, last_number, reply_to, correlation_id, traceparent, type, reply)
            VALUES (\(delivery.id), \(subject), \(number), \(address.storedReplyTo), \(address.storedCorrelationID),
                \(traceparent), \(answer.type), \(String(decoding: answer.body, as: UTF8.self)))
            """)
        return true
    }

    /// Deletes the replies whose offers are stored.
    /// - Returns: these replies, in the order of their commands.
    static func takeDue(in database: Database) async throws -> [Reply] {
        try await database.run(
            """
            WITH due AS (DELETE FROM offer_askers WHERE command = ANY(ARRAY(
                SELECT command FROM offer_askers a WHERE (CASE
                    WHEN a.subject IS NULL THEN (SELECT min(number) FROM outdated_offers)
                    ELSE (SELECT number FROM outdated_offers WHERE subject = a.subject) END <= a.last_number) IS NOT TRUE
                FOR UPDATE SKIP LOCKED)) RETURNING *)
            SELECT reply_to, correlation_id, traceparent, type, reply FROM due ORDER BY command
            """
        ).map { row in
            let address = try ReplyAddress(row)
            return Reply(
                to: address.replyTo, correlationID: address.correlationID,
                traceparent: try row.optionalString("traceparent").map(AMQPValue.text), type: try row.string("type"),
                body: Array(try row.string("reply").utf8))
        }
    }
}
