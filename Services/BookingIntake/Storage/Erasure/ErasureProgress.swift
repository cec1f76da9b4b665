import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// How far a `customer.forget` has come, and what it has found.
///
/// A sender publishes the command again until it has a reply. All these copies share one row of the table `erasures`,
/// so the bookings are scanned once, and each copy gets the same reply.
struct ErasureProgress: Codable {
    /// Request ids without duplicates.
    struct List: Codable {
        /// More than dead-letter's reply takes, so that it sees what to report as cut. Two lists fit into a message.
        private static let limit = 250

        private(set) var ids: [String] = []

        mutating func add(_ more: [String]) {
            for id in more where ids.count < Self.limit && !ids.contains(id) { ids.append(id) }
        }
    }

    /// The key of its row in `forgotten`. That row stays, so its key must say nothing of the address.
    var record = MessageID.random()
    /// The number of the last command in the inbox that is scanned; `nil` when all are.
    var lastCommand: Int? = 0
    /// The number of the last booking that is scanned.
    var lastBooking = 0
    /// How many bookings are emptied.
    var bookings = 0
    var upcoming = List()
    var pending = List()
    /// The request ids of the latest emptied bookings. Like ``isFinished`` it is absent in the rows of 0.4.
    private(set) var emptied: [String]?
    var isFinished: Bool?

    /// The room for ``emptied`` in a message with both other lists and the ignored fields.
    private static let maxEmptiedBytes = 21_000

    /// Counts emptied bookings. The latest are the most likely to have dead letters, so their ids are kept.
    mutating func add(emptied ids: [String]) {
        bookings += ids.count
        var kept = ((emptied ?? []) + ids)[...]
        // In JSON each id has two quotes and a comma.
        var size = kept.reduce(0) { $0 + $1.utf8.count + 3 }
        while size > Self.maxEmptiedBytes { size -= kept.removeFirst().utf8.count + 3 }
        emptied = Array(kept)
    }
}

extension PostgresConnection {
    func progress(of received: Received<CustomerForget>) throws(PostgresError) -> ErasureProgress {
        let json = try run("SELECT progress FROM erasures WHERE command = \(received.key)").first?.string("progress")
        let stored = json.flatMap { try? JSON.decode(ErasureProgress.self, from: Array($0.utf8)) }
        return stored ?? ErasureProgress()
    }

    /// The row of a preview ends with its last copy. That of an erasure stays for a sender who has missed the reply.
    func store(_ progress: ErasureProgress, of received: Received<CustomerForget>) throws(PostgresError) {
        if progress.isFinished == true, received.isPreview, try !hasCopy(ofCommand: received.delivery.id) {
            try run("DELETE FROM erasures WHERE command = \(received.key)")
            return
        }
        let json = String(decoding: JSON.encode(progress), as: UTF8.self)
        try run(
            """
            INSERT INTO erasures (command, progress) VALUES (\(received.key), \(json))
            ON CONFLICT (command) DO UPDATE SET progress = excluded.progress, at = now()
            WHERE erasures.progress <> excluded.progress
            """)
    }

    private func hasCopy(ofCommand number: Int) throws(PostgresError) -> Bool {
        let own = PostgresBinding(.int(number))
        let copies = try run(
            """
            SELECT 1 FROM inbox WHERE subject = \(Subject.erasures.key) AND state <> 'done'
                AND number <> \(own)::bigint AND body = (SELECT body FROM inbox WHERE number = \(own)::bigint)
            LIMIT 1
            """)
        return !copies.isEmpty
    }
}

extension BookingStore {
    /// Deletes the progress of erasures an hour after their last step.
    func deleteExpiredErasures() async throws {
        try await run("DELETE FROM erasures WHERE at < now() - interval '1 hour'")
    }
}

extension Received<CustomerForget> {
    fileprivate var key: PostgresStatement { delivery.deduplicationKey(of: JSON.encode(message)) }
}
