import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// A group or an exchange gets its reply when its last booking is decided. Until then, its reply addresses are stored
/// in the table `group_askers`.
enum GroupReplies {
    /// Stores the commands' reply addresses. Commands without a `reply_to` are skipped.
    /// - Parameter commands: `id` is the key in the table `groups`.
    static func store(_ commands: [(id: String, delivery: Delivery)], on connection: isolated PostgresConnection) {
        let waiting = commands.compactMap { command in
            ReplyAddress(command.delivery).map { (groupID: command.id, address: $0) }
        }
        if waiting.isEmpty { return }
        connection.enqueue(
            """
            INSERT INTO group_askers (group_id, reply_to, correlation_id)
            SELECT * FROM unnest(\(waiting.map(\.groupID))::text[], \(waiting.map(\.address.storedReplyTo))::text[],
                \(waiting.map(\.address.storedCorrelationID))::text[])
            ON CONFLICT DO NOTHING
            """)
    }

    /// Deletes the addresses that are older than a day.
    static func deleteExpired(in database: Database) async throws {
        try await database.run("DELETE FROM group_askers WHERE asked_at < now() - interval '1 day'")
    }

    /// The replies to the senders of a party; empty while one of its bookings is pending.
    static func replies(to party: Party, causedBy delivery: Delivery) -> [Reply] {
        let bookings = party.requested
        guard let first = bookings.first, !bookings.hasPending else { return [] }
        let key = first.exchangeID == nil ? RoutingKey.bookingGroup : RoutingKey.tripExchange
        return party.replyAddresses.map { sender in
            let body: any Encodable =
                first.exchangeID == nil
                ? GroupAnswer(party.id, bookings)
                : ExchangeAnswer(bookings, inGroup: first.groupID, trip: party.trip)
            return sender.reply(type: key + ".answer", body: JSON.encode(body), causedBy: delivery)
        }
    }
}
