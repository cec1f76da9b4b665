import CarameloContract
import CarameloPostgres

/// Finds the commands that ``CommandOrder`` needs to know.
extension PostgresConnection {
    /// Queues the search for the commands that change some subjects.
    func lookUpCommands(about subjects: [Subject], before number: Int) -> QueuedStatement {
        let keys = Set(subjects.map { StoredKey($0.key) }).map(\.text)
        return enqueue("SELECT key, command FROM commands_about(\(keys)::text[], \(number))")
    }

    /// Queues the search for the commands about the passengers of a locked flight. A command that also names an undecided
    /// booking may wait indefinitely, and is left out unless it moves or frees seats.
    func lookUpCommands(aboutPassengersOf flight: String, before number: Int) -> QueuedStatement {
        enqueue(
            """
            SELECT \(Subject.passengers(flight: flight).key)::text AS key, command FROM commands_about(ARRAY(
                SELECT DISTINCT unnest(ARRAY['booking ' || request_id, 'group ' || group_id]) FROM bookings
                WHERE flight_id = \(flight) AND status = 'confirmed'), \(number))
            WHERE (SELECT bool_or(coalesce(
                    (SELECT status = 'pending' FROM bookings WHERE request_id = split_part(named, ' ', 2)), true))
                FROM unnest((SELECT affects FROM inbox WHERE number = command AND \(InboxLabel.noSeats) = ANY(affects))) named
                WHERE named LIKE 'booking %') IS NOT TRUE
            """)
    }

    /// The commands' numbers, by the keys of their subjects.
    func commands(foundBy lookup: QueuedStatement) throws(PostgresError) -> [String: [Int]] {
        var commands: [String: [Int]] = [:]
        for row in try rows(of: lookup) { commands[try row.string("key"), default: []].append(try row.int("command")) }
        return commands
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
    static let hasDeletedPredecessor: PostgresStatement =
        "i.state = 'predecessor' AND (SELECT number FROM inbox WHERE number = i.behind) IS NULL"
}
