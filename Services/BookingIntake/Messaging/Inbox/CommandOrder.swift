import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Decides which commands of a batch must wait for earlier commands. A command counts as earlier until its row is
/// deleted, so that its events are published first, too.
struct CommandOrder: Sendable {
    private let batch: [Int]
    /// The commands of the batch that have taken effect.
    private var finished: Set<Int>
    /// For each command of the batch that waits behind another, the number of that other command.
    private var behind: [Int: Int] = [:]
    /// By command, the last earlier command about each related subject.
    private var related: [Int: [Int]] = [:]

    /// The commands that those of the batch wait behind.
    var awaited: [Int] { Array(Set(behind.values)) }

    init(_ steps: [Step]) {
        batch = steps.map(\.entry.number)
        finished = Set(steps.filter { $0.entry.result != nil }.map(\.entry.number))
    }

    /// Leaves out the commands whose subject another executor holds. They must not wait for that executor's locks.
    func unheld(_ steps: [Step]) -> [Step] {
        var ahead = finished
        return steps.filter {
            Self.previous(of: $0).map(ahead.contains) != false && ahead.insert($0.entry.number).inserted
        }
    }

    /// Queues the search for earlier commands about related subjects; `nil` if there are no such subjects.
    static func lookUp(
        _ steps: [Step], _ locked: LockedBookings, on connection: isolated PostgresConnection
    ) -> QueuedStatement? {
        let pairs = steps.flatMap { step in
            subjects(relatedTo: step.command, locked).map { (step.entry.number, $0.key) }
        }
        if pairs.isEmpty { return nil }
        // Without statistics PostgreSQL expects every row to have `affects`, and would start parallel workers.
        connection.enqueue("SELECT set_config('max_parallel_workers_per_gather', '0', true)")
        return connection.enqueue(
            """
            WITH c AS (SELECT * FROM unnest(\(pairs.map(\.0))::bigint[], \(pairs.map(\.1))::text[]) AS c(number, subject))
            SELECT number, \(.lastCommand(about: "c.subject", before: "c.number")) AS earlier FROM c
            UNION ALL
            SELECT c.number, max(i.number)
            FROM c JOIN (SELECT number, unnest(affects) AS subject FROM inbox WHERE affects IS NOT NULL) i
                ON i.subject = c.subject AND i.number < c.number
            GROUP BY c.number, c.subject
            """)
    }

    mutating func load(_ rows: PostgresRows) throws(PostgresError) {
        for row in rows {
            if let earlier = try row.optionalInt("earlier") {
                related[try row.int("number"), default: []].append(earlier)
            }
        }
    }

    /// The command that a command must wait behind. Commands in a row wait behind the same one, and wake together.
    func predecessor(of step: Step) -> Int? {
        let earlier = related[step.entry.number, default: []] + [Self.previous(of: step)].compactMap(\.self)
        return earlier.filter { !finished.contains($0) }.map { behind[$0] ?? $0 }.max()
    }

    /// - Parameter execution: `nil` if the command takes effect with the rest of its round.
    mutating func record(_ execution: Execution?, of step: Step) {
        switch execution {
        case nil, .done: finished.insert(step.entry.number)
        case .waits(.predecessor(let number)): behind[step.entry.number] = number
        case .waits, .continues: break
        }
    }

    /// Whether an earlier command outside of the batch is about to take effect. Commands that wait for something else
    /// don't count, because that may take long.
    /// - Parameter flight: only commands about its passengers count; `nil` for all commands.
    func isAnyAhead(
        of step: Step, aboutPassengersOf flight: String? = nil, on connection: isolated PostgresConnection
    ) throws(PostgresError) -> Bool {
        let passengers: PostgresStatement = """
            subject = ANY(ARRAY(SELECT unnest(ARRAY['booking ' || request_id, 'group ' || group_id]) FROM bookings
                WHERE flight_id = \(flight) AND status IN ('pending', 'confirmed')))
            """
        return try !connection.run(
            """
            SELECT 1 FROM inbox i WHERE \(flight == nil ? "true" : passengers) AND number < \(step.entry.number)
                AND number <> ALL(\(batch)::bigint[]) AND (state IN ('due', 'done') OR \(.isFreedFollower))
            LIMIT 1
            """
        ).isEmpty
    }

    private static func previous(of step: Step) -> Int? {
        step.command.subject == .flightCancellations ? nil : step.entry.previous
    }

    /// The subjects besides its own whose earlier commands come before a command.
    private static func subjects(relatedTo command: InboxCommand, _ locked: LockedBookings) -> [Subject] {
        let booking = locked.requestIDs(of: command.subject).first.flatMap { locked[$0] }
        let group = booking?.groupID.map(Subject.group)
        let person = booking?.email.map(Subject.person)
        let subjects: [Subject?] =
            switch command {
            case .cancel, .unknown: [group]
            case .cancelGroup: locked.requestIDs(of: command.subject).map(Subject.booking)
            case .comment: [group, person]
            case .change(let change):
                [group, person, change.message.email.map(Subject.person), change.message.flightID.map(Subject.seats)]
            case .schedule(let schedule): [.destination(schedule.message.destination)]
            case .cancelFlight: command.affects
            case .setDestination, .forget, .refused, .poison: []
            }
        return subjects.compactMap(\.self)
    }
}

extension PostgresStatement {
    /// The number of the last command about a subject before another command, or null. The range and the order make
    /// PostgreSQL use the index of subjects, whatever size it expects of the table.
    static func lastCommand(about subject: PostgresStatement, before number: PostgresStatement) -> PostgresStatement {
        """
        (SELECT e.number FROM inbox e WHERE (e.subject, e.number) < (\(subject), \(number)) AND e.subject >= \(subject)
            ORDER BY e.subject DESC, e.number DESC LIMIT 1)
        """
    }

    /// Whether a row of `inbox i` waits behind a command that is gone.
    static let isFreedFollower: PostgresStatement =
        "i.state = 'predecessor' AND (SELECT number FROM inbox WHERE number = i.behind) IS NULL"
}
