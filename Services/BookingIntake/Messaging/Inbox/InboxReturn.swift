import CarameloPostgres
import CarameloRuntime

/// `--return-commands`: empties the inbox into the queues, for a release that does not know the table.
struct InboxReturn: Sendable {
    let inbox: CommandInbox

    /// Publishes each command to its queue in order, or its events if it has been executed.
    /// - Returns: the number of commands.
    func run(_ broker: any StoreBroker) async throws -> Int {
        let store = inbox.store
        var count = 0
        var last = 0
        // If a replica of this version still runs, it appends what is returned. That must not be returned again.
        let highest = try await store.run("SELECT coalesce(max(number), 0) AS number FROM inbox")[0].int("number")
        while true {
            let rows = try await store.run(
                """
                SELECT \(InboxEntry.columns) FROM inbox i WHERE number > \(last) AND number <= \(highest)
                ORDER BY number LIMIT 64
                """)
            let entries = try rows.map { try InboxEntry($0) }
            guard let end = entries.last else { return count }
            var dispositions: [(Delivery, Disposition)] = []
            for entry in entries {
                let command = InboxCommand(entry.delivery, logins: inbox.logins)
                if let result = try await entry.result?.load(from: store), let delivery = command.delivery {
                    dispositions.append((delivery, result.disposition(on: delivery, store: store)))
                } else {
                    dispositions.append((entry.delivery, .requeue))
                }
            }
            try await broker.conclude(dispositions, from: CommandInbox.name)
            try await store.run("DELETE FROM inbox WHERE number = ANY(\(entries.map(\.number))::bigint[])")
            count += entries.count
            last = end.number
        }
    }
}
