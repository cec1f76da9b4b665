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

    /// Reads the command. The events of a command that has taken effect are published however often that takes.
    func command(logins: Logins) -> InboxCommand {
        starts > Self.maxStarts && result?.isFailure != false ? .poison : InboxCommand(delivery, logins: logins)
    }
}

/// A claimed command.
typealias Step = (entry: InboxEntry, command: InboxCommand)

/// What has become of a command in one execution.
enum Execution: Sendable {
    case done(CommandResult)
    case waits(Wait)
    /// It has done one step, and goes on with the next batch.
    case continues

    /// Done, with nothing to publish but the reply.
    static func reply(_ reply: CommandReply) -> Execution { .done(CommandResult(reply)) }
}

/// What a command waits for. ``InboxWatch`` makes it due again.
enum Wait: Sendable {
    /// Its booking or group is not stored. It is not found once all requests up to that time are handled.
    case request(until: Timestamp)
    /// Its booking is pending.
    case outcome
    /// An earlier command that must take effect first.
    case predecessor(Int)
    /// The flights that were scheduled before that time. They come through another queue.
    case schedules(until: Timestamp)
    /// Its next attempt, after this error.
    case retry(milliseconds: Int, error: String)
    /// A replica that knows the command.
    case newerReplica
    /// A locked row, or earlier commands about other subjects. It is tried again soon, which is not an attempt.
    case clearance

    /// The value of the column `state`. Release 0.4 knows them all, and wakes the commands after a rollback.
    var state: String {
        switch self {
        case .request: "request"
        case .outcome: "outcome"
        case .predecessor: "predecessor"
        case .schedules: "schedules"
        case .retry, .newerReplica, .clearance: "retry"
        }
    }
}
