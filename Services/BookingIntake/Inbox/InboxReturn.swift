import CarameloPostgres
import CarameloRuntime

/// Implements `--return-commands`, which moves the commands in the inbox back to their queues before a rollback to a
/// release that has no inbox.
struct InboxReturn: Sendable {
    let inbox: CommandInbox

    /// Publishes the commands to their queues in order. For a command that has been executed, its events are published
    /// instead.
    /// - Returns: the number of commands.
    func run(_ broker: any StoreBroker) async throws -> Int {
        let database = inbox.database
        var count = 0
        var last = 0
        // A replica of this version that is still running appends the returned commands again. The upper bound keeps
        // them from being returned a second time.
        let highest = try await database.run("SELECT coalesce(max(number), 0) AS number FROM inbox")[0].int("number")
        while true {
            let rows = try await database.run(
                """
                SELECT \(InboxEntry.columns) FROM inbox i WHERE number > \(last) AND number <= \(highest)
                ORDER BY number LIMIT 64
                """)
            let entries = try rows.map { try InboxEntry($0) }
            guard let end = entries.last else { return count }
            var dispositions: [(Delivery, Disposition)] = []
            for entry in entries {
                let command = inbox.parser.parse(entry.delivery)
                if let result = try await entry.result?.load(from: inbox.outbox), let delivery = command.delivery {
                    dispositions.append((delivery, try await result.disposition(on: delivery, outbox: inbox.outbox)))
                } else {
                    dispositions.append((entry.delivery, .requeue))
                }
            }
            try await broker.conclude(dispositions, from: CommandInbox.name)
            try await database.run("DELETE FROM inbox WHERE number = ANY(\(entries.map(\.number))::bigint[])")
            count += entries.count
            last = end.number
        }
    }
}
