import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// `customer.forget`: removes the personal data from a person's decided bookings, as the GDPR requires. Numbers,
/// amounts and dates remain, so the booking statistics do not change. Without `force`, the passengers who have yet to
/// fly are kept.
///
/// Former addresses are not indexed, because erasures are rare and an index would slow down every booking. The command
/// therefore scans the bookings in several steps, unless it names them. When it finds a booking, it waits for the
/// earlier commands about that booking. A preview takes the same steps, but changes nothing.
///
/// Each step stores its findings in an ``OpenErasure``, from which dead-letter and any repeated command then work.
struct CustomerForgetCommand: OrderedCommand {
    static let route = RouteTable.routes.customerForget
    private static let commandsPerStep = 2_000
    private static let bookingsPerStep = 100_000

    let received: Received<CustomerForget>

    var accessSet: AccessSet { AccessSet(writes: [.erasures, .person(email: message.email)], seats: .untouched) }

    func execute(in work: inout UnitOfWork, on connection: isolated PostgresConnection) throws(PostgresError)
        -> Execution
    {
        let stored = try ErasureProgress.load(of: received, on: connection)
        let decision = OpenErasure(key: stored.key, command: message)
        var progress = stored.progress
        // A duplicate of a finished erasure only repeats its decision.
        if progress.isFinished != true {
            // The inbox is scanned first. Otherwise a queued change could write the address to a booking that has
            // already been scanned.
            if let earlier = try scanInbox(&progress, work.parser, on: connection) {
                return .waits(.predecessor(earlier))
            }
            if progress.lastCommand == nil {
                let interruption =
                    if let ids = message.requestIDs {
                        try eraseSelection(ids, &progress, decision, at: work.state.now, on: connection)
                    } else {
                        try scanBookings(&progress, decision, at: work.state.now, on: connection)
                    }
                if let interruption { return interruption }
            }
            if progress.isFinished == true {
                try decision.takeOverEarlier(on: connection)
                progress.decidedAt = .now
            }
            if !received.isPreview { try record(progress, on: connection) }
        }
        var result = CommandResult()
        if progress.isFinished == true {
            var erasure = progress.message(for: message, by: received.author)
            erasure.erasure = stored.key
            erasure.purged = stored.purged
            if stored.purged == nil { try decision.describe(in: &erasure, on: connection) }
            result.erasure = erasure
        }
        try ErasureProgress.store(progress, of: received, key: stored.key, on: connection)
        return result.erasure == nil ? .continues : .done(result)
    }

    /// Scans the next range of the inbox for earlier commands that will write the address to a booking. If such a
    /// booking is not decided yet, the booking is reported as pending. The command is not deleted, because the broker
    /// has already confirmed it to its sender.
    /// - Returns: the number of a command that must take effect first, or nil.
    private func scanInbox(
        _ progress: inout ErasureProgress, _ parser: CommandParser, on connection: isolated PostgresConnection
    ) throws(PostgresError) -> Int? {
        guard let start = progress.lastCommand, let address = message.address.map(ErasedAddress.init) else {
            progress.lastCommand = nil
            return nil
        }
        let rows = try connection.run(
            """
            SELECT \(InboxEntry.columns) FROM inbox i
            WHERE number > \(start) AND number < \(delivery.id) AND state <> 'done'
            ORDER BY number LIMIT \(constant: Self.commandsPerStep)
            """)
        let entries = try rows.map { row throws(PostgresError) in try InboxEntry(row) }
        for entry in entries.reversed() {
            let edits = parser.parse(entry.delivery.withoutReply).valid?.edits ?? []
            let ids = edits.filter { address.matches($0.email) }.map(\.subject)
                .filter { message.requestIDs?.contains($0) ?? true }
            if ids.isEmpty { continue }
            let decided = try BookingRows.select(
                where: "request_id = ANY(\(ids)::text[]) AND status <> 'pending'", on: connection)
            if decided.count == ids.count { return entry.number }
            progress.pending.add(ids)
        }
        progress.lastCommand = entries.count < Self.commandsPerStep ? nil : entries.last?.number
        return nil
    }

    /// Erases the address in the next range of bookings.
    /// - Returns: nil unless the command must wait.
    private func scanBookings(
        _ progress: inout ErasureProgress, _ decision: OpenErasure, at now: Timestamp,
        on connection: isolated PostgresConnection
    ) throws(PostgresError) -> Execution? {
        let last = try connection.run(BookingNumbers.last)[0].int("number")
        let first =
            try connection.run(BookingNumbers.first(from: progress.lastBooking + 1))[0].optionalInt("number") ?? last
        let end = min(last, first - 1 + Self.bookingsPerStep)
        let bounds = (PostgresBinding(.int(progress.lastBooking + 1)), PostgresBinding(.int(end)))
        let found = try AddressMatches.find(
            message, whereNumber: "BETWEEN \(bounds.0)::bigint AND \(bounds.1)::bigint",
            known: end == last ? decision.earlierLegs(of: nil, on: connection) : [], at: now, on: connection)
        if let wait = try wait(forCommandsAbout: found.decided, on: connection) { return wait }
        progress.lastBooking = end
        progress.isFinished = end == last
        try erase(found, &progress, decision, on: connection)
        return nil
    }

    /// Erases the bookings that the command names. A booking that is already erased is accepted, so that the command can
    /// be repeated.
    /// - Returns: nil unless the command must wait or is refused.
    private func eraseSelection(
        _ ids: [String], _ progress: inout ErasureProgress, _ decision: OpenErasure, at now: Timestamp,
        on connection: isolated PostgresConnection
    ) throws(PostgresError) -> Execution? {
        let named = try BookingRows.select(where: "request_id = ANY(\(ids)::text[])", on: connection)
        let numbers = named.map(\.number)
        let known = try decision.earlierLegs(of: numbers, on: connection).union(message.address == nil ? numbers : [])
        let found = try AddressMatches.find(
            message, whereNumber: "= ANY(\(PostgresBinding(.ints(numbers)))::bigint[])", known: known, at: now,
            on: connection)
        if let wait = try wait(forCommandsAbout: found.decided, on: connection) { return wait }
        let erased = named.filter(\.isErased)
        let valid = Set((found.decided + found.pending + erased).map(\.requestID) + progress.pending.ids)
        if let id = ids.first(where: { !valid.contains($0) }) {
            let detail = message.address == nil ? "there is no booking \(id)" : "no booking \(id) has this address"
            return .reply(.failed(.notFound, detail))
        }
        let matched = (found.decided + found.pending).map(\.number)
        let others = try connection.run(
            """
            SELECT FROM bookings
            WHERE \(.addressKey(of: "email")) = \(.addressKey(of: "\(message.email)::text"))
                AND number <> ALL(\(matched)::bigint[]) LIMIT 1
            """)
        progress.isAddressShared = !others.isEmpty
        progress.isFinished = true
        try decision.add(erasedBefore: erased, on: connection)
        try erase(found, &progress, decision, on: connection)
        return nil
    }

    /// - Returns: nil unless an earlier command about one of the bookings must take effect first.
    private func wait(forCommandsAbout bookings: [StoredBooking], on connection: isolated PostgresConnection)
        throws(PostgresError) -> Execution?
    {
        let lookup = EarlierCommands.lookUp(about: bookings.flatMap(\.subjects), before: delivery.id, on: connection)
        return try EarlierCommands.found(by: lookup, on: connection).values.joined().max().map {
            .waits(.predecessor($0))
        }
    }

    private func erase(
        _ found: AddressMatches, _ progress: inout ErasureProgress, _ decision: OpenErasure,
        on connection: isolated PostgresConnection
    ) throws(PostgresError) {
        try decision.add(found.traces, on: connection)
        try decision.add(erasedBefore: found.erasedRelatives(on: connection), on: connection)
        progress.add(emptied: found.current.map(\.requestID))
        progress.pending.add(found.pending.map(\.requestID))
        progress.upcoming.add(found.upcoming.map(\.requestID))
        if !received.isPreview { try BookingErasure.erase(found, by: received.author, on: connection) }
    }

    /// Updates the audit record, and deletes the customer after the last step unless bookings keep the address.
    private func record(_ progress: ErasureProgress, on connection: isolated PostgresConnection) throws(PostgresError) {
        try connection.run(
            """
            INSERT INTO forgotten (command, by, bookings, up_to)
            VALUES (\(progress.record)::uuid, \(received.author), \(progress.bookings), \(progress.lastBooking))
            ON CONFLICT (command) DO UPDATE SET bookings = excluded.bookings, up_to = excluded.up_to
            """)
        let keepsUpcoming = message.force != true && !progress.upcoming.ids.isEmpty
        guard progress.isFinished == true, !keepsUpcoming, progress.isAddressShared != true,
            let address = message.address.map(ErasedAddress.init)
        else { return }
        // A booking that an earlier step left as pending may be confirmed now. Its points stay until it is erased.
        let remaining = try BookingRows.select(
            where: "request_id = ANY(\(progress.pending.ids)::text[])", on: connection)
        if remaining.contains(where: { $0.status == .confirmed && address.matches($0.customer) }) { return }
        try connection.run("DELETE FROM customers WHERE email = \(address.key)")
    }
}

extension Received<CustomerForget> {
    var isPreview: Bool { message.preview == true }
}
