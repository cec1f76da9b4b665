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

    /// What ``init(_:)`` reads.
    static let columns: PostgresStatement = """
        number, queue, properties, body, is_repeat, (date_part('epoch', stored_at) * 1000)::bigint AS stored_ms,
        (date_part('epoch', now() - stored_at) * 1000)::bigint AS age, not_before IS NOT NULL AS has_waited, starts, result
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
    }
}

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
    /// An earlier command about the same subject, which waits.
    case predecessor(Int)
    /// The flights that were scheduled before that time. They come through another queue.
    case schedules(until: Timestamp)
    /// Its next attempt, after this error.
    case retry(milliseconds: Int, error: String)
    /// A replica that knows the command.
    case newerReplica

    /// The value of the column `state`.
    var state: String {
        switch self {
        case .request: "request"
        case .outcome: "outcome"
        case .predecessor: "predecessor"
        case .schedules: "schedules"
        case .retry, .newerReplica: "retry"
        }
    }
}
