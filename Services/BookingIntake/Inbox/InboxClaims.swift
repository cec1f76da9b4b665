import CarameloLocking
import CarameloPostgres
import CarameloRuntime

/// Marks where the claimable commands of one publisher begin.
///
/// A claim starts its index scan at `first`. It therefore avoids the deleted rows that remain in the index while a dump
/// holds a snapshot.
struct ClaimCursor: Sendable {
    let publisher: String
    /// The lowest number of a claimable command.
    let first: Int

    /// Wraps an INSERT or UPDATE of the inbox, so that it returns a cursor for each publisher of the affected rows.
    static func of(_ change: PostgresStatement, table: PostgresStatement = "inbox") -> PostgresStatement {
        """
        WITH changed AS (\(change) RETURNING \(table).publisher, \(table).number)
        SELECT publisher, min(number) AS first FROM changed GROUP BY publisher ORDER BY first
        """
    }
}

extension ClaimCursor {
    init(_ row: PostgresRow) throws(PostgresError) {
        self.init(publisher: try row.string("publisher"), first: try row.int("first"))
    }
}

/// Claims due commands for this replica's executors, with round-robin fair queuing among publishers.
///
/// A claim only avoids duplicate work: row locks and the column `state` ensure that a command is executed once. Claims
/// can therefore expire quickly, which lets another replica take over soon from a dead or frozen replica.
final class InboxClaims: Sendable {
    private struct State {
        /// The publishers with claimable commands, in the order in which they are served.
        var order: [String] = []
        /// The ``ClaimCursor/first`` of each publisher in ``order``.
        var firstNumbers: [String: Int] = [:]
        /// The commands that this replica's executors are working on.
        var held: Set<Int> = []
        /// The commands whose batch has failed, and whose claims could not be released yet.
        var interrupted: [Int] = []
    }

    /// The limits of a batch. They bound how long the batch's bookings stay locked.
    private static let batch = (commands: 128, bytes: 2 << 20, publishers: 16)
    /// A command that has been started this often without finishing is executed alone, to identify a poison message
    /// that crashes the process.
    private static let maxStartsInBatch = 2

    /// The expiry time of a claim that is made now.
    static let end: PostgresStatement = "clock_timestamp() + interval '2 seconds'"
    /// The SET list that releases a claim without counting it as a start.
    static let release: PostgresStatement = "starts = greatest(starts - 1, 0), claimed_until = NULL"
    /// Whether a row needs an executor and has no valid claim. A claim that expires too far in the future was made
    /// before the clock was set back, and is ignored.
    static let isClaimable: PostgresStatement = """
        (state IN ('due', 'done') OR publisher = '')
            AND (claimed_until BETWEEN clock_timestamp() AND \(end)) IS NOT TRUE
        """

    /// Is signalled when there are commands to claim.
    let due = Signal()
    private let database: Database
    private let state = Locked(State())

    init(database: Database) { self.database = database }

    var isIdle: Bool { state.withLock { $0.order.isEmpty && $0.held.isEmpty } }

    func holds(_ number: Int) -> Bool { state.withLock { $0.held.contains(number) } }

    func add(_ cursors: [ClaimCursor]) {
        if cursors.isEmpty { return }
        state.withLock { state in
            for cursor in cursors {
                if state.firstNumbers[cursor.publisher] == nil { state.order.append(cursor.publisher) }
                state.firstNumbers[cursor.publisher] = min(cursor.first, state.firstNumbers[cursor.publisher] ?? .max)
            }
        }
        due.wake()
    }

    /// Claims a batch and passes it to `work`. Each command's start is counted beforehand, so that a crash is recorded.
    /// - Parameters:
    ///   - takesSuspects: whether to claim commands that may have crashed a process. Only one executor in each replica
    ///     does so, so that a crash counts against only one suspect.
    ///   - work: receives the commands in the order of their numbers, and returns cursors for the commands that have
    ///     become claimable.
    /// - Returns: false if no publisher has claimable commands.
    func withBatch(takesSuspects: Bool, _ work: ([InboxEntry]) async throws -> [ClaimCursor]) async throws -> Bool {
        try await releaseInterrupted()
        let (cursors, held) = state.withLock { state in
            let publishers = state.order.prefix(Self.batch.publishers)
            state.order.removeFirst(publishers.count)
            return (publishers.map { ($0, state.firstNumbers.removeValue(forKey: $0) ?? 0) }, Array(state.held))
        }
        if cursors.isEmpty { return false }
        let entries = try await claim(cursors, except: held, takesSuspects: takesSuspects)
        let numbers = entries.map(\.number)
        state.withLock { $0.held.formUnion(numbers) }
        do {
            let next = entries.isEmpty ? [] : try await work(entries)
            state.withLock { $0.held.subtract(numbers) }
            // The other executor has skipped any further suspects, so their publishers are queued again.
            let suspects = entries.filter { $0.starts > Self.maxStartsInBatch }
            add(next + suspects.map { ClaimCursor(publisher: $0.publisher, first: $0.number + 1) })
            return true
        } catch {
            state.withLock { state in
                state.held.subtract(numbers)
                state.interrupted += numbers
            }
            try? await releaseInterrupted()
            throw error
        }
    }

    private func releaseInterrupted() async throws {
        let numbers = state.withLock { $0.interrupted }
        if numbers.isEmpty { return }
        try await database.run("UPDATE inbox SET \(Self.release) WHERE number = ANY(\(numbers)::bigint[])")
        state.withLock { $0.interrupted.removeAll(where: Set(numbers).contains) }
    }

    /// Claims an equal share of the batch for each publisher. A publisher with further commands is queued again.
    private func claim(_ cursors: [(publisher: String, first: Int)], except held: [Int], takesSuspects: Bool)
        async throws -> [InboxEntry]
    {
        let share = PostgresBinding(.int(Self.batch.commands / cursors.count))
        let rows = try await database.inStatements { connection throws(PostgresError) in
            connection.commitAsynchronously()
            connection.enqueue(.avoidBitmapScans)
            return try connection.run(
                """
                WITH candidates AS (
                    SELECT i.*, t.turn, row_number() OVER (PARTITION BY t.turn ORDER BY i.number) AS place
                    FROM unnest(\(cursors.map(\.publisher))::text[], \(cursors.map(\.first))::bigint[])
                        WITH ORDINALITY AS t(name, first, turn),
                    LATERAL (
                        SELECT number, publisher, starts, octet_length(body) AS bytes FROM inbox
                        WHERE (publisher, number) >= (t.name, t.first) AND publisher <= t.name
                            AND \(Self.isClaimable) AND number <> ALL(\(held)::bigint[])
                            AND (\(takesSuspects)::boolean OR starts < \(constant: Self.maxStartsInBatch))
                            AND (publisher = '' OR (number > \(InboxLabel.firstMissing)) IS NOT TRUE)
                        ORDER BY publisher, number LIMIT \(share)::bigint + 1 FOR NO KEY UPDATE SKIP LOCKED) i
                ), ranked AS (
                    SELECT number AS first, publisher, row_number() OVER batch AS rank,
                        place <= \(share)::bigint AND max(starts) OVER batch < \(constant: Self.maxStartsInBatch)
                            AND sum(bytes) OVER batch <= \(constant: Self.batch.bytes) AS fits
                    FROM candidates WINDOW batch AS (ORDER BY place, turn)
                ), claimed AS (UPDATE inbox i SET starts = starts + 1, claimed_until = \(Self.end)
                    WHERE number = ANY(ARRAY(SELECT first FROM ranked WHERE fits OR rank = 1))
                    RETURNING \(InboxEntry.columns))
                SELECT * FROM ranked LEFT JOIN (SELECT number AS first, * FROM claimed) c USING (first, publisher)
                ORDER BY rank
                """)
        }
        add(try rows.filter { try $0.optionalInt("number") == nil }.map(ClaimCursor.init))
        return try rows.filter { try $0.optionalInt("number") != nil }.map(InboxEntry.init).sorted {
            $0.number < $1.number
        }
    }
}
