import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Deduplicates changes. A sender may publish one again, and that must not undo a later one. So the table `commands`
/// keeps the keys of each applied change for 30 days.
struct ChangeKeys {
    /// Of the decoded change, because packing adds a time or an id to each body.
    fileprivate let decoded: String
    /// Of the body, as 0.3 stores and looks for it.
    fileprivate let literal: String
    /// Whether a change with this `message_id` and these contents has been applied before.
    let areStored: Bool
}

extension PostgresConnection {
    /// Makes the keys of changes, and looks them up.
    /// - Returns: by the id of the delivery.
    func keys(of commands: [Received<BookingChange>]) throws(PostgresError) -> [Int: ChangeKeys] {
        if commands.isEmpty { return [:] }
        let decoded = commands.map { $0.delivery.identity(with: JSON.encode($0.message)) }
        let literal = commands.map { $0.delivery.identity(with: $0.delivery.body) }
        let rows = try run(
            """
            SELECT id, md5(decoded) AS decoded, md5(literal) AS literal, (
                SELECT count(*) FROM commands WHERE command = ANY(ARRAY[md5(decoded)::uuid, md5(literal)::uuid])
            ) > 0 AS are_stored
            FROM unnest(\(commands.map(\.delivery.id))::bigint[], \(decoded)::text[], \(literal)::text[])
                AS c(id, decoded, literal)
            """)
        var keys: [Int: ChangeKeys] = [:]
        for row in rows {
            keys[try row.int("id")] = ChangeKeys(
                decoded: try row.string("decoded"), literal: try row.string("literal"),
                areStored: try row.bool("are_stored"))
        }
        return keys
    }

    /// Stores the keys of changes. Call it in the transaction that applies them.
    func markApplied(_ amendments: [Amendment]) {
        // An erasure deletes the keys that are hashes of personal data.
        let erasable = amendments.map(\.command.message).map { change in
            change.passengerName != nil || change.email != nil || change.phone != nil ? change.requestID : nil
        }
        enqueue(
            """
            INSERT INTO commands (command, request_id)
            SELECT unnest(ARRAY[decoded, literal]), request_id
            FROM unnest(\(amendments.map(\.keys.decoded))::uuid[], \(amendments.map(\.keys.literal))::uuid[],
                \(erasable)::text[]) AS c(decoded, literal, request_id)
            ON CONFLICT DO NOTHING
            """)
    }
}

extension Delivery {
    /// A `uuid` that identifies a command with these contents.
    func deduplicationKey(of contents: [UInt8]) -> PostgresStatement { "md5(\(identity(with: contents))::text)::uuid" }

    /// What a command's key is the hash of: its id and contents, without U+0000, which PostgreSQL refuses. The inbox
    /// gives a random id to a command without one.
    func identity(with contents: [UInt8]) -> String {
        let bytes = Array((message.messageID ?? "").utf8) + [UInt8(ascii: " ")] + contents
        return String(decoding: bytes.filter { $0 != 0 }, as: UTF8.self)
    }
}
