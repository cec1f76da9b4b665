import CarameloContract
import CarameloPostgres
import CarameloRuntime

// A group or an exchange gets its reply when its last booking is decided. Until then, its reply addresses are stored in
// the table `group_askers`.

/// A group or exchange whose reply waits for pending bookings. `id` is its key in the table `groups`, and `ignored`
/// lists the ignored fields for the reply.
typealias AwaitedGroup = (id: String, delivery: Delivery, ignored: [String])

extension PostgresConnection {
    /// Stores the commands' reply addresses. Commands without a `reply_to` are skipped.
    func storeReplyAddresses(ofGroups commands: [AwaitedGroup]) throws(PostgresError) {
        let waiting = commands.compactMap { command in
            ReplyAddress(command.delivery).map {
                (groupID: command.id, address: $0, ignored: command.ignored)
            }
        }
        if waiting.isEmpty { return }
        let ignored = waiting.map { IgnoredNames.json($0.ignored) }
        try run(
            """
            INSERT INTO group_askers (group_id, reply_to, correlation_id, ignored)
            SELECT * FROM unnest(\(waiting.map(\.groupID))::text[], \(waiting.map(\.address.storedReplyTo))::text[],
                \(waiting.map(\.address.storedCorrelationID))::text[], \(ignored)::text[])
            ON CONFLICT DO NOTHING
            """)
    }
}

extension BookingStore {
    /// The replies to the senders of the given groups that have no pending booking left.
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
            var replies: [Reply] = []
            for (id, address, ignored) in waiting {
                let members = (groups[id] ?? []).filter { $0.partyID == id }
                guard let first = members.first, !members.hasPending else { continue }
                var key = RoutingKey.bookingGroup
                var body: any Encodable = GroupAnswer(id, members, ignoring: ignored)
                if first.exchangeID != nil {
                    key = RoutingKey.tripExchange
                    body = try connection.reply(toExchangeOf: members, inGroup: first.groupID, ignoring: ignored)
                }
                replies.append(address.reply(type: key + ".answer", body: JSON.encode(body), causedBy: delivery))
            }
            return replies
        }
    }
}

/// The contents of the column `group_askers.ignored`.
private struct IgnoredNames: Codable {
    let names: [String]

    static func json(_ names: [String]) -> String? {
        names.isEmpty ? nil : String(decoding: JSON.encode(Self(names: UnknownFields.listed(names))), as: UTF8.self)
    }

    static func read(_ json: String?) -> [String] {
        json.flatMap { try? JSON.decode(Self.self, from: Array($0.utf8)).names } ?? []
    }
}
