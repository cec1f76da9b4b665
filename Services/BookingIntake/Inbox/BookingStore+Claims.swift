import CarameloPostgres

/// The statements by which an executor takes commands from the inbox, and deletes them.
extension BookingStore {
    /// The most commands in a batch, and the size of their bodies at which it ends sooner.
    private static let inboxBatch = (commands: 512, bytes: 4 << 20)
    /// After so many starts without an end a command is executed alone, to find the one that ends the process.
    private static let startsTogether = 2

    /// Claims the next commands, and counts their start before it happens.
    /// - Parameter interrupted: commands whose last start does not count, because the database was unavailable.
    /// - Returns: none if none is due, or another replica is at work.
    func claimFromInbox(interrupted: [Int]) async throws -> [InboxEntry] {
        try await inTransaction { connection throws(PostgresError) in
            try connection.lockInbox(isDurable: false)
            if !interrupted.isEmpty {
                try connection.run(
                    """
                    UPDATE inbox SET starts = greatest(starts - 1, 0), claimed_until = NULL
                    WHERE number = ANY(\(interrupted)::bigint[])
                    """)
            }
            // With a constant limit PostgreSQL plans for a nearly empty table, and sorts a whole backlog each time.
            let next = try connection.run(
                """
                SELECT number, starts, octet_length(body) AS bytes,
                    coalesce(claimed_until BETWEEN clock_timestamp() AND \(.claimEnd), false) AS is_claimed
                FROM inbox WHERE state IN ('due', 'done') ORDER BY number LIMIT \(Self.inboxBatch.commands)::bigint
                """)
            var numbers: [Int] = []
            var bytes = 0
            var isComplete = false
            for row in next {
                if try row.bool("is_claimed") { return [] }
                let isSuspect = try row.int("starts") >= Self.startsTogether
                if !isComplete, !isSuspect || numbers.isEmpty { numbers.append(try row.int("number")) }
                bytes += try row.int("bytes")
                if isSuspect || bytes >= Self.inboxBatch.bytes { isComplete = true }
            }
            if numbers.isEmpty { return [] }
            let rows = try connection.run(
                """
                UPDATE inbox SET starts = starts + 1, claimed_until = \(.claimEnd)
                WHERE number = ANY(\(numbers)::bigint[]) RETURNING \(InboxEntry.columns)
                """)
            return try rows.map { row throws(PostgresError) in try InboxEntry(row) }.sorted { $0.number < $1.number }
        }
    }

    /// Deletes commands whose events the broker has, and their changes from the outbox. If the commit is lost in a
    /// crash, they are published again.
    func deleteFromInbox(_ numbers: [Int], with changes: [ChangeID]) async throws {
        if numbers.isEmpty { return }
        try await inTransaction { connection throws(PostgresError) in
            try connection.lockInbox(isDurable: false)
            try connection.run("DELETE FROM inbox WHERE number = ANY(\(numbers)::bigint[])")
            try connection.deleteFromOutbox(changes: changes)
        }
    }
}

extension PostgresStatement {
    /// A claim only saves work: the lock and the column `state` keep a command from being executed twice. So it can
    /// end soon, and another replica soon continues for one that has died.
    static let claimEnd: PostgresStatement = "clock_timestamp() + interval '2 seconds'"
}

extension PostgresConnection {
    /// Lets one transaction at a time change the inbox's rows. Appending needs no lock.
    /// - Parameter isDurable: whether the commit waits for the disk.
    func lockInbox(isDurable: Bool) throws(PostgresError) {
        // The number is arbitrary.
        let lock: PostgresStatement = "SELECT pg_advisory_xact_lock(7236180942)"
        try run(isDurable ? lock : "\(lock), set_config('synchronous_commit', 'off', true)")
    }
}
