import CarameloContract
import CarameloPostgres
import CarameloRuntime

// A group is answered when its last booking is decided. Until then its reply addresses are in the table `group_askers`.

extension PostgresConnection {
    /// Stores the reply addresses of those commands that have one.
    func storeReplyAddresses(ofGroups commands: [Groups.Entry]) throws(PostgresError) {
        let waiting = commands.compactMap { command in
            ReplyAddress(command.delivery).map {
                (groupID: command.message.groupID, address: $0, ignored: command.ignored)
            }
        }
        if waiting.isEmpty { return }
        let ignored = waiting.map { IgnoredNames.json($0.ignored) }
        try run(
            """
            INSERT INTO group_askers (group_id, reply_to, correlation_id, ignored)
            SELECT * FROM unnest(\(waiting.map(\.groupID))::text[], \(waiting.map(\.address.replyTo))::text[],
                \(waiting.map(\.address.correlationID))::text[], \(ignored)::text[])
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
                SELECT group_id, reply_to, correlation_id, ignored FROM group_askers
                WHERE group_id = ANY(\(Array(groupIDs))::text[])
                """)
            let waiting = try rows.map { row throws(PostgresError) in
                (
                    groupID: try row.string("group_id"), address: try ReplyAddress(row),
                    ignored: IgnoredNames.read(try row.optionalString("ignored"))
                )
            }
            let groups = try connection.members(ofGroups: waiting.map(\.groupID))
            return waiting.compactMap { groupID, address, ignored in
                guard let members = groups[groupID], !members.hasPending else { return nil }
                let body = JSON.encode(GroupAnswer(groupID, members, ignoring: ignored))
                return address.reply(type: RoutingKey.bookingGroup + ".answer", body: body, causedBy: delivery)
            }
        }
    }
}

/// The column `group_askers.ignored`.
private struct IgnoredNames: Codable {
    let names: [String]

    static func json(_ names: [String]) -> String? {
        names.isEmpty ? nil : String(decoding: JSON.encode(Self(names: UnknownFields.listed(names))), as: UTF8.self)
    }

    static func read(_ json: String?) -> [String] {
        json.flatMap { try? JSON.decode(Self.self, from: Array($0.utf8)).names } ?? []
    }
}
