import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// A row of the table `inbox`.
struct InboxEntry: Sendable {
    let number: Int
    let delivery: Delivery
    let storedAt: Timestamp
    /// The milliseconds since then, by the database's clock.
    let age: Int
    /// Whether it has waited for a time, or for a queue to drain.
    let hasWaited: Bool
    /// How often its execution has started since the last one that ended, this time included.
    let starts: Int
    /// Set if it has been executed, and its events may not be published.
    let result: StoredResult?
    let publisher: String
    /// The number of the command before it about the same subject, if that was still in the inbox.
    let previous: Int?

    /// How often a command's execution may start without an end. Then it becomes a dead letter.
    static let maxStarts = 5

    /// What ``init(_:)`` reads from `inbox i`.
    static let columns: PostgresStatement = """
        number, queue, properties, body, is_repeat, \(milliseconds: "stored_at") AS stored_ms,
        \(milliseconds: "now() - stored_at") AS age, not_before IS NOT NULL AS has_waited, starts, result, publisher,
        \(.lastCommand(about: "i.subject", before: "i.number")) AS previous
        """

    init(_ row: PostgresRow) throws(PostgresError) {
        number = try row.int("number")
        let message = StoredMessage(
            queue: try row.string("queue"), properties: try row.string("properties"), body: try row.string("body"),
            isRepeat: try row.bool("is_repeat"))
        delivery = message.delivery(id: number)
        storedAt = try row.time("stored_ms")
        age = try row.int("age")
        hasWaited = try row.bool("has_waited")
        starts = try row.int("starts")
        result = try row.optionalString("result").map(StoredResult.init(json:))
        publisher = try row.string("publisher")
        previous = try row.optionalInt("previous")
    }

}

/// A claimed command.
struct ClaimedCommand: Sendable {
    let entry: InboxEntry
    let command: InboxCommand
    let accessSet: AccessSet

    /// Reads the command. The events of a command that has taken effect are published however often that takes.
    init(_ entry: InboxEntry, logins: Logins) {
        self.entry = entry
        let hasSucceeded = entry.result?.isFailure == false
        let isPoison = entry.starts > InboxEntry.maxStarts && !hasSucceeded
        command = isPoison ? .poison : InboxCommand(entry.delivery, logins: logins)
        accessSet = command.accessSet
    }

    var awaitsSchedules: Bool { accessSet.followsSchedules && !entry.hasWaited }

    /// Whether a command for several bookings names another publisher's booking. Such a command is refused out of turn.
    /// Otherwise it could wait because of its sender's own booking, and delay the other publisher meanwhile.
    func namesForeignBooking(in state: Reservations) -> Bool {
        let named = accessSet.bookingsNamed
        guard named.count > 1, let publisher = command.valid?.publisher else { return false }
        return !state.bookings(of: named).allSatisfy { $0.isVisible(to: publisher) }
    }
}
