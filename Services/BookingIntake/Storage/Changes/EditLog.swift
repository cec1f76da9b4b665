import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Keeps a comment or a refused change that is published again from undoing a later command.
///
/// Such a command is executed again, because the reason for a refusal may be gone. But it keeps the position of its
/// first copy, and does not set a field that a later command has set. The table `repeatable_commands` has these
/// commands for 30 days. ``ChangeKeys`` recognises changes that have been applied.
struct RepeatableCommands {
    /// The raw values are stored.
    enum Field: String {
        case name = "passenger_name"
        case email
        case flight = "flight_id"
        case phone, language, comment
    }

    /// One field of one command.
    private struct Entry {
        let number: Int
        let identity: String
        let requestID: String
        let revision: Int?
        let field: Field
        /// The number of the command's first copy; nil if this is the first.
        var arrival: Int?
        var isSuperseded = false
        /// Whether the table has a command that could still set this field of the booking.
        var isContested = false
    }

    /// By the commands' numbers.
    private var entries: [Int: [Entry]] = [:]
    private var lookup: (entries: [Entry], statement: QueuedStatement)?

    /// Queues the lookup of the changes and comments among commands about different bookings. Call ``load(on:)`` next.
    init(_ commands: [InboxCommand], on connection: isolated PostgresConnection) {
        let all = commands.flatMap(Self.entries)
        if all.isEmpty { return }
        let statement = connection.enqueue(
            """
            SELECT own.arrival, own.is_superseded, other.is_contested
            FROM unnest(\(all.map(\.identity))::text[], \(all.map(\.requestID))::text[],
                \(all.map(\.field.rawValue))::text[]) WITH ORDINALITY AS c(identity, request_id, field, place)
            LEFT JOIN LATERAL (SELECT arrival, is_superseded FROM repeatable_commands
                WHERE command = md5(c.identity)::uuid AND field = c.field LIMIT 1) own ON true
            LEFT JOIN LATERAL (SELECT true AS is_contested FROM repeatable_commands
                WHERE request_id = c.request_id AND field = c.field AND NOT is_superseded LIMIT 1) other ON true
            ORDER BY c.place
            """)
        lookup = (all, statement)
    }

    mutating func load(on connection: isolated PostgresConnection) throws(PostgresError) {
        guard let lookup else { return }
        for (var entry, row) in zip(lookup.entries, try connection.rows(of: lookup.statement)) {
            entry.arrival = try row.optionalInt("arrival")
            entry.isSuperseded = try row.optionalBool("is_superseded") ?? false
            entry.isContested = try row.optionalBool("is_contested") ?? false
            entries[entry.number, default: []].append(entry)
        }
    }

    /// The fields of a command that a later command has set.
    func supersededFields(of number: Int) -> [Field] { entries[number]?.filter(\.isSuperseded).map(\.field) ?? [] }

    /// Records that a command has set these fields. Where both commands have a revision, the revisions tell the order.
    func supersede(_ fields: [Field], by number: Int, on connection: isolated PostgresConnection) throws(PostgresError)
    {
        for entry in entries[number] ?? [] where entry.isContested && fields.contains(entry.field) {
            try connection.run(
                """
                UPDATE repeatable_commands SET is_superseded = true
                WHERE request_id = \(entry.requestID) AND field = \(entry.field.rawValue) AND NOT is_superseded
                    AND arrival < \(entry.arrival ?? .max) AND (revision IS NULL OR \(entry.revision == nil)::boolean)
                """)
        }
    }

    /// Stores the comments and the refused changes among the executed commands.
    func store(
        _ executions: [Int: Execution], _ locked: LockedBookings, on connection: isolated PostgresConnection
    ) throws(PostgresError) {
        var new: [Entry] = []
        for (number, own) in entries {
            guard case .done(let result) = executions[number], let reply = result.reply else { continue }
            // An erased booking always refuses personal data, and no hash of such data may be stored.
            if own.contains(where: { $0.field != .flight && locked[$0.requestID]?.isErased == true }) { continue }
            if reply.ok, reply.superseded != true { try supersede([.comment], by: number, on: connection) }
            new += own.filter { $0.arrival == nil && (!reply.ok || $0.field == .comment) }
        }
        if new.isEmpty { return }
        try connection.run(
            """
            INSERT INTO repeatable_commands (command, field, request_id, arrival, revision)
            SELECT md5(identity)::uuid, field, request_id, arrival, revision
            FROM unnest(\(new.map(\.identity))::text[], \(new.map(\.field.rawValue))::text[],
                \(new.map(\.requestID))::text[], \(new.map(\.number))::bigint[], \(new.map(\.revision))::bigint[])
                AS c(identity, field, request_id, arrival, revision)
            ON CONFLICT DO NOTHING
            """)
    }

    private static func entries(of command: InboxCommand) -> [Entry] {
        guard let delivery = command.delivery, case .booking(let id) = command.subject else { return [] }
        func make(_ message: some Encodable, _ fields: [Field], revision: Int? = nil) -> [Entry] {
            let identity = delivery.identity(with: JSON.encode(message))
            return fields.map {
                Entry(number: delivery.id, identity: identity, requestID: id, revision: revision, field: $0)
            }
        }
        switch command {
        case .change(let change):
            return make(change.message, change.message.givenFields, revision: change.message.revision)
        case .comment(let comment): return make(comment.message, [.comment])
        default: return []
        }
    }
}

extension BookingChange {
    var givenFields: [RepeatableCommands.Field] {
        zip([.name, .email, .flight, .phone, .language], [passengerName, email, flightID, phone, language]).compactMap {
            $1 == nil ? nil : $0
        }
    }

    func without(_ fields: [RepeatableCommands.Field]) -> BookingChange {
        var change = self
        if fields.contains(.name) { change.passengerName = nil }
        if fields.contains(.email) { change.email = nil }
        if fields.contains(.flight) { change.flightID = nil }
        if fields.contains(.phone) { change.phone = nil }
        if fields.contains(.language) { change.language = nil }
        return change
    }
}
