import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// The progress and findings of a `customer.forget`, stored as JSON between its steps.
///
/// A sender publishes the command repeatedly until it gets a reply. All copies share one row of the table `erasures`,
/// so the bookings are scanned once, and each copy gets the same reply. ``OpenErasure`` has the erased bookings.
struct ErasureProgress: Codable {
    /// A bounded list of distinct request ids.
    struct List: Codable {
        /// Exceeds the number of ids in dead-letter's reply, so that dead-letter can tell when the list is truncated.
        /// Two full lists still fit into a message.
        static let limit = 250

        private(set) var ids: [String] = []

        var isFull: Bool { ids.count >= Self.limit }

        mutating func add(_ more: [String]) {
            for id in more where !isFull && !ids.contains(id) { ids.append(id) }
        }
    }

    /// The key of the erasure's audit record in the table `forgotten`. That row is permanent, so the key must not be
    /// derived from the address.
    var record = MessageID.random()
    /// The number of the last inbox command that has been scanned; `nil` when the inbox is done.
    var lastCommand: Int? = 0
    /// The number of the last booking that is scanned.
    var lastBooking = 0
    /// The number of erased bookings.
    var bookings = 0
    /// The bookings that are confirmed for a future flight. They are erased only with `force`.
    var upcoming = List()
    /// The bookings that could not be erased, because they are not decided yet.
    var pending = List()
    /// The request ids of the most recent erased bookings. This property and ``isFinished`` are optional, because
    /// release 0.4 did not store them.
    private(set) var emptied: [String]?
    var isFinished: Bool?
    /// The request ids of related bookings that were erased before, if release 2.0 has executed a step.
    private var erasedBefore: [String]?
    /// When the last step was taken, by the clock that also dates booking-intake's dead letters.
    var decidedAt: Timestamp?
    /// Whether bookings outside the command's `request_ids` have the address.
    var isAddressShared: Bool?

    /// The space that remains for ``emptied`` in a reply with all other lists.
    private static let maxEmptiedBytes = 21_000

    /// Counts erased bookings, and keeps the most recent ids for the reply.
    mutating func add(emptied ids: [String]) {
        bookings += ids.count
        emptied = Self.last(of: (emptied ?? []) + ids, bytes: Self.maxEmptiedBytes)
    }

    /// The message with which dead-letter continues a finished erasure.
    func message(for command: CustomerForget, by author: String) -> CustomerForgotten {
        var message = CustomerForgotten(email: command.email, bookings: bookings)
        message.upcoming = upcoming.ids
        message.pending = pending.ids
        message.emptied = emptied
        message.erasedBefore = erasedBefore
        message.by = author
        message.isPreview = command.preview
        message.isForced = command.force
        let keepsUnlisted = pending.isFull || upcoming.isFull && command.force != true
        // Even if no other booking has the address, a dead letter may be another customer's order.
        message.isAddressShared = command.requestIDs != nil || keepsUnlisted ? true : nil
        message.decidedAt = decidedAt
        return message
    }

    private static func last(of ids: [String], bytes limit: Int) -> [String] {
        var kept = ids[...]
        // In JSON each id has two quotes and a comma.
        var size = kept.reduce(0) { $0 + $1.utf8.count + 3 }
        while size > limit { size -= kept.removeFirst().utf8.count + 3 }
        return Array(kept)
    }
}

extension ErasureProgress {
    /// Loads the row of a command.
    /// - Returns: the progress, the key of the row, and the number of purged dead letters if the erasure is complete.
    static func load(of received: Received<CustomerForget>, on connection: isolated PostgresConnection)
        throws(PostgresError) -> (progress: ErasureProgress, key: String, purged: Int?)
    {
        let identity = received.delivery.identity(with: JSON.encode(received.message))
        let row = try connection.run(
            """
            SELECT key, progress, purged, \(milliseconds: "at") AS at_ms
            FROM md5(\(identity)::text) AS key LEFT JOIN erasures ON command = key::uuid
            """)[0]
        let stored = try row.optionalString("progress").flatMap {
            try? JSON.decode(ErasureProgress.self, from: Array($0.utf8))
        }
        var progress = stored ?? ErasureProgress()
        // Release 2.0 stores no time of the decision.
        if progress.isFinished == true, progress.decidedAt == nil { progress.decidedAt = try row.time("at_ms") }
        return (progress, try row.string("key"), try row.optionalInt("purged"))
    }

    /// Stores the progress. The rows of a finished preview are deleted when no copy of the command remains in the inbox.
    /// The row of a real erasure is kept for a sender that has missed the reply.
    static func store(
        _ progress: ErasureProgress, of received: Received<CustomerForget>, key: String,
        on connection: isolated PostgresConnection
    ) throws(PostgresError) {
        if progress.isFinished == true, received.isPreview,
            try !hasCopy(ofCommand: received.delivery.id, on: connection)
        {
            try connection.run("DELETE FROM erasures WHERE command = \(key)::uuid")
            try connection.run("DELETE FROM open_erasures WHERE command = \(key)::uuid")
            return
        }
        let json = String(decoding: JSON.encode(progress), as: UTF8.self)
        try connection.run(
            """
            INSERT INTO erasures (command, progress) VALUES (\(key)::uuid, \(json))
            ON CONFLICT (command) DO UPDATE SET progress = excluded.progress, at = now()
            WHERE erasures.progress <> excluded.progress
            """)
    }

    private static func hasCopy(ofCommand number: Int, on connection: isolated PostgresConnection) throws(PostgresError)
        -> Bool
    {
        let own = PostgresBinding(.int(number))
        let copies = try connection.run(
            """
            SELECT 1 FROM inbox WHERE subject = \(Subject.erasures.key) AND state <> 'done'
                AND number <> \(own)::bigint AND body = (SELECT body FROM inbox WHERE number = \(own)::bigint)
            LIMIT 1
            """)
        return !copies.isEmpty
    }

    /// Deletes the progress of erasures after 30 days, for which all commands are deduplicated. Until then, a copy of
    /// the command cannot erase the bookings that the person has made since.
    static func deleteExpired(in database: Database) async throws {
        try await database.run("DELETE FROM erasures WHERE at < now() - interval '30 days'")
        try await OpenErasure.deleteUnused(in: database)
    }
}
