import CarameloContract
import CarameloPostgres
import CarameloRuntime

// A group is answered when its last booking is decided. Until then its reply addresses are in the table `group_askers`.

extension PostgresConnection {
    /// Stores the reply addresses of those commands that have one.
    func storeReplyAddresses(ofGroups commands: [Groups.Entry]) throws(PostgresError) {
        let waiting = commands.compactMap { command in
            ReplyAddress(command.delivery).map { (groupID: command.message.groupID, address: $0) }
        }
        if waiting.isEmpty { return }
        try run(
            """
            INSERT INTO group_askers (group_id, reply_to, correlation_id)
            SELECT * FROM unnest(\(waiting.map(\.groupID))::text[], \(waiting.map(\.address.replyTo))::text[],
                \(waiting.map(\.address.correlationID))::text[])
            ON CONFLICT DO NOTHING
            """)
    }
}

extension BookingStore {
    /// The replies to the senders of those groups that have no pending booking left.
    func replies(toGroups groupIDs: Set<String>, causedBy delivery: Delivery) async throws -> [Reply] {
        try await inStatements { connection throws(PostgresError) in
            let rows = try connection.run(
                """
                SELECT group_id, reply_to, correlation_id FROM group_askers
                WHERE group_id = ANY(\(Array(groupIDs))::text[])
                """)
            let waiting = try rows.map { row throws(PostgresError) in
                (groupID: try row.string("group_id"), address: try ReplyAddress(row))
            }
            let groups = try connection.members(ofGroups: waiting.map(\.groupID))
            return waiting.compactMap { groupID, address in
                guard let members = groups[groupID], !members.hasPending else { return nil }
                let body = JSON.encode(GroupAnswer(groupID, members))
                return address.reply(type: RoutingKey.bookingGroup + ".answer", body: body, causedBy: delivery)
            }
        }
    }
}
