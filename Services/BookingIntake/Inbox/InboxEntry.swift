import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// A row of the table `inbox`.
struct InboxEntry: Sendable {
    let number: Int
    let delivery: Delivery
    let storedAt: Timestamp
    /// The milliseconds since the command was stored, by the database's clock.
    let age: Int
    /// Whether the command has already waited for a delay to pass, or for a queue to drain.
    let hasWaited: Bool
    /// The number of consecutive executions that were started and did not finish, including the current execution.
    let starts: Int
    /// Set if the command has been executed. Its events may not have been published yet.
    let result: StoredResult?
    let publisher: String
    /// The number of the previous command about the same subject, if that command was still in the inbox.
    let previous: Int?

    /// The maximum of ``starts``. A command that exceeds it becomes a dead letter.
    static let maxStarts = 5

    /// The select list that ``init(_:)`` reads from `inbox i`.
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

/// An inbox entry that an executor has claimed, together with its parsed command.
struct ClaimedCommand: Sendable {
    let entry: InboxEntry
    let command: InboxCommand
    let accessSet: AccessSet

    /// Parses the command, unless it is a poison message. A command that has taken effect is never treated as poison,
    /// because its events must be published however many attempts that takes.
    init(_ entry: InboxEntry, parser: CommandParser) {
        self.entry = entry
        let hasSucceeded = entry.result?.isFailure == false
        let isPoison = entry.starts > InboxEntry.maxStarts && !hasSucceeded
        command = isPoison ? .poison : parser.parse(entry.delivery)
        accessSet = command.accessSet
    }

    /// The message with its checked `reply_to`.
    func checkedDelivery(_ parser: CommandParser) -> Delivery {
        let publisher = RouteTable.find(entry.delivery.routingKey)?.publisher
        return command.delivery ?? entry.delivery.checkingReplyAddress(publisher: publisher, logins: parser.logins)
    }

    var awaitsSchedules: Bool { accessSet.followsSchedules && !entry.hasWaited }

    /// Whether a command for several bookings names another publisher's booking. Such a command is refused without
    /// waiting for its predecessors. Otherwise it could wait because of its sender's own booking, and meanwhile delay
    /// the other publisher's commands.
    func namesForeignBooking(in state: Reservations) -> Bool {
        let named = accessSet.bookingsNamed
        guard named.count > 1, let publisher = command.valid?.publisher else { return false }
        return !state.bookings(of: named).allSatisfy { $0.isVisible(to: publisher) }
    }
}
