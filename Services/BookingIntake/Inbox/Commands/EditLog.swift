import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Deduplicates commands for 30 days, so that a command which is published again cannot undo a later command.
///
/// - The table `commands` lists the applied commands. Their duplicates are not executed.
/// - The table `repeatable_commands` lists comments and refused commands. Their duplicates are executed, because the
///   reason for a refusal may no longer apply. However, a duplicate counts as having arrived with the first copy, and
///   skips the fields that a later command has set.
struct EditLog {
    /// One field of one edit.
    private struct Entry {
        let edit: Edit
        let field: String
        /// The inbox number of the command's first copy; nil if this is the first copy.
        var arrival: Int?
        /// Whether `repeatable_commands` lists a command whose duplicate could still set this field of the subject.
        var isContested = false
    }

    private var entries: [Entry] = []
    /// The effects of earlier commands, by ``Edit/subject``.
    private var earlier: [String: EarlierEdits] = [:]

    init() {}

    /// Loads the log for the edits, which must all concern different subjects.
    init(_ edits: [Edit], on connection: isolated PostgresConnection) throws(PostgresError) {
        entries = edits.flatMap { edit in edit.fields.map { Entry(edit: edit, field: $0) } }
        if entries.isEmpty { return }
        // The rows that release 0.3 stored have a hash of the raw body, so both hashes are looked up.
        let bodies = entries.map { $0.edit.delivery.identity(with: $0.edit.delivery.body) }
        let lookup = connection.enqueue(
            """
            SELECT own.arrival, own.is_superseded, other.is_contested, (
                SELECT count(*) FROM commands WHERE command = ANY(ARRAY[md5(c.identity)::uuid, md5(c.body)::uuid])
            ) > 0 AS is_applied
            FROM unnest(\(entries.map(\.edit.identity))::text[], \(bodies)::text[], \(entries.map(\.edit.subject))::text[],
                \(entries.map(\.field))::text[]) WITH ORDINALITY AS c(identity, body, request_id, field, place)
            LEFT JOIN LATERAL (SELECT arrival, is_superseded FROM repeatable_commands
                WHERE command = md5(c.identity)::uuid AND field = c.field LIMIT 1) own ON true
            LEFT JOIN LATERAL (SELECT true AS is_contested FROM repeatable_commands
                WHERE request_id = c.request_id AND field = c.field AND NOT is_superseded LIMIT 1) other ON true
            ORDER BY c.place
            """)
        let revised = edits.filter { $0.revision != nil }.map(\.subject)
        earlier = try ChangeRows.revisions(of: revised, on: connection).mapValues { EarlierEdits(revisions: $0) }
        for (index, row) in try connection.rows(of: lookup).enumerated() {
            let (id, field) = (entries[index].edit.subject, entries[index].field)
            entries[index].arrival = try row.optionalInt("arrival")
            entries[index].isContested = try row.optionalBool("is_contested") ?? false
            if try row.bool("is_applied") { earlier[id, default: .init()].isApplied = true }
            if try row.optionalBool("is_superseded") == true { earlier[id, default: .init()].superseded.insert(field) }
        }
    }

    subscript(subject: String) -> EarlierEdits { earlier[subject] ?? EarlierEdits() }

    /// Records the edits whose commands are done.
    /// - Parameter executions: keyed by command number.
    func store(
        _ executions: [Int: Execution], changes: [Change], _ state: Reservations,
        on connection: isolated PostgresConnection
    ) {
        let outdated = Dictionary(changes.map { ($0.booking.requestID, $0.outdated) }, uniquingKeysWith: +)
        var applied: [Edit] = []
        var repeatable: [Entry] = []
        for entry in entries {
            let edit = entry.edit
            guard let reply = executions[edit.delivery.id]?.result?.reply else { continue }
            let isApplied = edit.isWhole && reply.ok && reply.superseded != true && reply.repeated != true
            if let skipped = isApplied ? [] : outdated[edit.subject] {
                if entry.field == edit.fields.first { applied.append(edit) }
                if !skipped.contains(entry.field) { supersedeOthers(by: entry, on: connection) }
            } else if !reply.ok || entry.field == Edit.comment {
                if reply.ok, reply.superseded != true { supersedeOthers(by: entry, on: connection) }
                // An erased booking always refuses personal data, and no hash of such data may be stored.
                let isErased = edit.isPersonal && state.bookings[edit.subject]?.isErased == true
                if entry.arrival == nil, !isErased { repeatable.append(entry) }
            }
        }
        insert(applied: applied, on: connection)
        insert(repeatable: repeatable, on: connection)
    }

    /// Marks the earlier repeatable commands for this field as superseded. If both commands have a revision, the
    /// revisions determine the order instead.
    private func supersedeOthers(by entry: Entry, on connection: isolated PostgresConnection) {
        guard entry.isContested else { return }
        connection.enqueue(
            """
            UPDATE repeatable_commands SET is_superseded = true
            WHERE request_id = \(entry.edit.subject) AND field = \(entry.field) AND NOT is_superseded
                AND arrival < \(entry.arrival ?? .max) AND (revision IS NULL OR \(entry.edit.revision == nil)::boolean)
            """)
    }

    private func insert(applied edits: [Edit], on connection: isolated PostgresConnection) {
        if edits.isEmpty { return }
        let erasable = edits.map { $0.isPersonal ? $0.subject : nil }
        connection.enqueue(
            """
            INSERT INTO commands (command, request_id) SELECT md5(identity)::uuid, request_id
            FROM unnest(\(edits.map(\.identity))::text[], \(erasable)::text[]) AS c(identity, request_id)
            ON CONFLICT DO NOTHING
            """)
    }

    private func insert(repeatable entries: [Entry], on connection: isolated PostgresConnection) {
        if entries.isEmpty { return }
        let edits = entries.map(\.edit)
        connection.enqueue(
            """
            INSERT INTO repeatable_commands (command, field, request_id, arrival, revision)
            SELECT md5(identity)::uuid, field, request_id, arrival, revision
            FROM unnest(\(edits.map(\.identity))::text[], \(entries.map(\.field))::text[], \(edits.map(\.subject))::text[],
                \(edits.map(\.delivery.id))::bigint[], \(edits.map(\.revision))::bigint[])
                AS c(identity, field, request_id, arrival, revision)
            ON CONFLICT DO NOTHING
            """)
    }

    /// Deletes the entries that are older than 30 days.
    static func deleteExpired(in database: Database) async throws {
        try await runIndependently(
            { try await database.run("DELETE FROM commands WHERE at < now() - interval '30 days'") },
            { try await database.run("DELETE FROM repeatable_commands WHERE at < now() - interval '30 days'") })
    }
}
