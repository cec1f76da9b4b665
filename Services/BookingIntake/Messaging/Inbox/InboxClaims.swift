import CarameloLocking
import CarameloPostgres
import CarameloRuntime

/// A publisher that has commands to claim, and the lowest number among them.
///
/// A claim starts at that number. So it never passes the deleted rows that a dump's snapshot keeps in the index.
struct ClaimCursor: Sendable {
    let publisher: String
    let first: Int

    /// Extends an INSERT or UPDATE of the inbox, so that it returns the turns of its rows.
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

/// Hands the commands that are due to this replica's executors, and takes their publishers in turn.
///
/// A claim only saves work: row locks and the column `state` keep a command from being executed twice. So a claim can
/// end soon, and another replica soon continues for one that has died or is frozen.
final class InboxClaims: Sendable {
    private struct State {
        /// The publishers in the order of their turns.
        var order: [String] = []
        var firstNumbers: [String: Int] = [:]
        /// The commands that this replica's executors are working on.
        var held: Set<Int> = []
        /// The commands whose batch has failed, and whose claims could not be released yet.
        var interrupted: [Int] = []
    }

    /// The limits of a batch. Its bookings are locked while it is executed.
    private static let batch = (commands: 128, bytes: 2 << 20, publishers: 16)
    /// After so many starts without an end a command is executed alone, to find the one that ends the process.
    private static let maxStartsInBatch = 2

    static let end: PostgresStatement = "clock_timestamp() + interval '2 seconds'"
    /// Ends a claim, whose start then does not count.
    static let release: PostgresStatement = "starts = greatest(starts - 1, 0), claimed_until = NULL"
    /// A claim that ends too far in the future was made before the clock was set back.
    static let isClaimable: PostgresStatement = """
        (state IN ('due', 'done') OR publisher = '')
            AND (claimed_until BETWEEN clock_timestamp() AND \(end)) IS NOT TRUE
        """

    /// Rings when there are commands to claim.
    let due = Signal()
    private let store: BookingStore
    private let state = Locked(State())

    init(store: BookingStore) { self.store = store }

    var isIdle: Bool { state.withLock { $0.order.isEmpty && $0.held.isEmpty } }

    func add(_ cursors: [ClaimCursor]) {
        if cursors.isEmpty { return }
        state.withLock { state in
            for cursor in cursors {
                if state.firstNumbers[cursor.publisher] == nil { state.order.append(cursor.publisher) }
                state.firstNumbers[cursor.publisher] = min(cursor.first, state.firstNumbers[cursor.publisher] ?? .max)
            }
        }
        due.ring()
    }

    /// Claims a batch for `work`, and counts the start of its commands before that happens.
    /// - Parameters:
    ///   - takesSuspects: whether to claim commands that may have crashed a process. Only one executor of a replica
    ///     does, so that a crash counts against one suspect only.
    ///   - work: gets the commands in the order of their numbers, and returns the turns that it has caused.
    /// - Returns: false if it was no publisher's turn.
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
            // The other executor has passed over any further suspects.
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
        try await store.run("UPDATE inbox SET \(Self.release) WHERE number = ANY(\(numbers)::bigint[])")
        state.withLock { $0.interrupted.removeAll(where: Set(numbers).contains) }
    }

    /// Each publisher gets an equal share of the batch. A publisher with further commands gets another turn.
    private func claim(_ cursors: [(publisher: String, first: Int)], except held: [Int], takesSuspects: Bool)
        async throws
        -> [InboxEntry]
    {
        let share = PostgresBinding(.int(Self.batch.commands / cursors.count))
        let rows = try await store.inStatements { connection throws(PostgresError) in
            connection.commitAsynchronously()
            connection.avoidBitmapScans()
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
                ), claimed AS (
                    UPDATE inbox i SET starts = starts + 1, claimed_until = \(Self.end)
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
