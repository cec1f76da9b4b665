import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// The statements of an ``InboxTransaction``.
extension PostgresConnection {
    /// Whether all of the commands are still due.
    func areDueInInbox(_ numbers: [Int]) throws(PostgresError) -> Bool {
        let rows = try run(
            "SELECT count(*) AS due FROM inbox WHERE number = ANY(\(numbers)::bigint[]) AND state = 'due'")
        return try rows[0].int("due") == numbers.count
    }

    /// For each subject, the number of the first command that has had to wait and is not done.
    func firstInInbox(about subjects: Set<Subject>, except numbers: [Int]) throws(PostgresError) -> [Subject: Int] {
        let subjects = Array(subjects)
        let rows = try run(
            """
            SELECT s.place, i.number FROM unnest(\(subjects.map(\.key))::text[]) WITH ORDINALITY AS s(subject, place),
                LATERAL (
                    SELECT number FROM inbox
                    WHERE subject = s.subject AND state <> 'done' AND number <> ALL(\(numbers)::bigint[])
                    ORDER BY number LIMIT 1) i
            """)
        var first: [Subject: Int] = [:]
        for row in rows { first[subjects[try row.int("place") - 1]] = try row.int("number") }
        return first
    }

    /// Stores what has become of commands. Those that are done stay claimed while their events are published.
    func storeInInbox(_ executions: [(step: InboxTransaction.Step, execution: Execution)]) throws(PostgresError) {
        var results: [(number: Int, result: CommandResult)] = []
        for (step, execution) in executions {
            switch execution {
            case .done(let result): results.append((step.entry.number, result))
            case .waits(let wait): try keep(step, waitingFor: wait)
            case .continues: try keep(step, waitingFor: nil)
            }
        }
        try finishInInbox(results)
    }

    /// Marks commands as done.
    func finishInInbox(_ results: [(number: Int, result: CommandResult)]) throws(PostgresError) {
        if results.isEmpty { return }
        let numbers = PostgresBinding(.ints(results.map(\.number)))
        let texts = results.map { StoredResult($0.result).json }
        // For a join PostgreSQL would expect one due row, and compare each with all results.
        try run(
            """
            UPDATE inbox SET state = 'done', claimed_until = \(.claimEnd),
                result = (\(texts)::text[])[array_position(\(numbers)::bigint[], number)]
            WHERE number = ANY(\(numbers)::bigint[]) AND state = 'due'
            """)
    }

    /// - Parameter wait: `nil` if the command stays due.
    private func keep(_ step: InboxTransaction.Step, waitingFor wait: Wait?) throws(PostgresError) {
        var behind: Int?
        var until: Timestamp?
        var delay: Int?
        var properties: String?
        switch wait {
        case .predecessor(let number): behind = number
        case .request(let time), .schedules(let time): until = time
        case .retry(let milliseconds, let error):
            delay = milliseconds
            properties = StoredMessage(step.entry.delivery, failedWith: error).properties
        // With a fixed delay, the same replica could be the first to poll each time.
        case .newerReplica: delay = .random(in: 500...1_500)
        case .outcome: break
        // The command has made progress, so health counts its wait from now.
        case nil: delay = 0
        }
        try run(
            """
            UPDATE inbox SET state = \(wait?.state ?? "due"), subject = \(step.command.subject?.key), behind = \(behind),
                not_before = coalesce(\(time: until), now() + \(delay)::int * interval '1 millisecond', not_before),
                properties = coalesce(\(properties), properties), starts = 0, claimed_until = NULL
            WHERE number = \(step.entry.number)
            """)
    }
}
