import CarameloAMQP
import CarameloPostgres
import CarameloRuntime

/// Thrown when a consumer appends messages after its term of the lease has ended. The broker redelivers the messages to
/// the next consumer.
struct LeaseLost: Error, CustomStringConvertible {
    let description = "another consumer has taken over the queue"
}

extension CommandInbox {
    /// Appends messages from one queue to the inbox. If the queue has a lease, redelivered messages that are already in
    /// the inbox are skipped.
    /// - Returns: a cursor for each publisher that has new commands.
    /// - Throws: ``LeaseLost``.
    func insert(_ batch: [Delivery], labels: [InboxLabel]) async throws -> [ClaimCursor] {
        guard let first = batch.first else { return [] }
        let messages = Array(zip(batch.map { StoredMessage($0) }, labels))
        guard let term = first.term else {
            return try await database.run(Self.insertion(messages[...])).map(ClaimCursor.init)
        }
        let fingerprints = batch.map(\.fingerprint)
        let repeats = batch.prefix(while: \.isRepeat).count
        let isAnonymous = [first.message.messageID, first.message.correlationID].allSatisfy {
            MessageID.ifSet($0) == nil
        }
        let appended = try await database.inTransaction { connection throws(PostgresError) -> PostgresRows? in
            let lease = try connection.run(
                """
                SELECT array_to_string(recent, ' ') AS recent FROM leases
                WHERE queue = \(first.queue) AND term = \(term) FOR UPDATE
                """)
            guard let row = lease.first else { return nil }
            let recent = try row.string("recent").split(separator: " ").compactMap { Int($0) }
            var known = Self.overlap(of: recent, with: fingerprints.prefix(repeats))
            // A command without any id may be a new command that equals the previous command. Executing the same
            // command twice in a row is harmless, so it is stored in case of doubt.
            if isAnonymous, Set(fingerprints.prefix(known)).count == 1 { known = 0 }
            let latest = Array((recent + fingerprints.dropFirst(known)).suffix(Subscription.leaseWindow))
            connection.enqueue("UPDATE leases SET recent = \(latest)::bigint[] WHERE queue = \(first.queue)")
            return try connection.run(Self.insertion(messages.dropFirst(known)))
        }
        guard let appended else { throw LeaseLost() }
        return try appended.map(ClaimCursor.init)
    }

    /// The length of the longest suffix of `stored` that is also a prefix of `redelivered`.
    ///
    /// A consumer acknowledges in order, so the broker redelivers a suffix of the stored messages, followed by the
    /// messages that were not stored. Comparing sequences needs no `message_id`, and does not mistake the last command
    /// of A, B, A for a duplicate.
    static func overlap(of stored: [Int], with redelivered: ArraySlice<Int>) -> Int {
        let lengths = (0...min(stored.count, redelivered.count)).reversed()
        return lengths.first { stored.suffix($0) == redelivered.prefix($0) } ?? 0
    }

    private static func insertion(_ messages: ArraySlice<(StoredMessage, InboxLabel)>) -> PostgresStatement {
        let stored = [
            InputColumn("queue", "text", .texts(messages.map(\.0.queue))),
            InputColumn("properties", "text", .texts(messages.map(\.0.properties))),
            InputColumn("body", "text", .texts(messages.map(\.0.body))),
            InputColumn("is_repeat", "boolean", .bools(messages.map(\.0.isRepeat))),
        ]
        let input =
            stored + InboxLabel.input(messages.map(\.1)) + [InputColumn("place", "int", .ints(Array(messages.indices)))]
        return ClaimCursor.of(
            """
            INSERT INTO inbox (\(stored.names), publisher, subject, affects)
            SELECT \(stored.names), publisher, subject, \(InboxLabel.affects) FROM \(input.allRows) ORDER BY place
            """)
    }
}
