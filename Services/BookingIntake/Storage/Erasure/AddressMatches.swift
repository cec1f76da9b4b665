import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Where an address is stored in a range of bookings.
struct Traces {
    /// The decided bookings whose present address it is.
    var own: [StoredBooking] = []
    /// The bookings that had it before a change. They are somebody else's.
    var former: [StoredBooking] = []
    var pending: [StoredBooking] = []
    /// Anybody's bookings that a release up to 0.3 has emptied. It left their hashes.
    var unfinished: [StoredBooking] = []
    /// The address in each letter case in which it is stored.
    var spellings: [String] = []
}

extension PostgresConnection {
    private static let commandsPerStep = 2_000

    /// - Parameter isLocking: whether to lock the groups that are found, and then the bookings.
    func traces(
        of address: ErasedAddress, after start: Int, upTo end: Int, isLocking: Bool
    ) throws(PostgresError) -> Traces {
        var numbers: Set<Int> = []
        var spellings: Set<StoredKey> = []
        var unfinished: Set<Int> = []
        for row in try run(Self.candidates(for: address, after: start, upTo: end)) {
            let number = try row.int("number")
            if try row.bool("is_unfinished") { unfinished.insert(number) }
            guard let email = try row.optionalString("address"), address.matches(email) else { continue }
            numbers.insert(number)
            spellings.insert(StoredKey(email))
        }
        var traces = Traces(spellings: spellings.map(\.text))
        for booking in try tracedBookings(Array(numbers.union(unfinished)), isLocking: isLocking) {
            if unfinished.contains(booking.number) {
                traces.unfinished.append(booking)
            } else if !address.matches(booking.email) {
                traces.former.append(booking)
            } else if booking.status == .pending {
                traces.pending.append(booking)
            } else {
                traces.own.append(booking)
            }
        }
        return traces
    }

    private func tracedBookings(_ numbers: [Int], isLocking: Bool) throws(PostgresError) -> [StoredBooking] {
        if numbers.isEmpty { return [] }
        let found: PostgresStatement = "number = ANY(\(numbers)::bigint[])"
        guard isLocking else { return try bookings(where: "\(found) ORDER BY number") }
        try run(
            """
            SELECT 1 FROM groups WHERE group_id = ANY(ARRAY(SELECT group_id COLLATE "C" FROM bookings WHERE \(found)))
            ORDER BY group_id FOR UPDATE
            """)
        return try bookings(where: "\(found) ORDER BY number FOR UPDATE")
    }

    /// Selects the present and former addresses of the bookings that may have this one.
    private static func candidates(for address: ErasedAddress, after start: Int, upTo end: Int) -> PostgresStatement {
        let first = PostgresBinding(.int(start + 1))
        let last = PostgresBinding(.int(end))
        let range: PostgresStatement = "BETWEEN \(first)::bigint AND \(last)::bigint"
        // Only an invalid request is stored without an address.
        let isUnfinished: PostgresStatement = """
            (email IS NULL AND problems IS NULL AND content_hash <> \(constant: StoredBooking.erasedHash))
            """
        return """
            SELECT number, unnest(ARRAY[email, customer, confirmed_as ->> 'email']) AS address,
                \(isUnfinished) AS is_unfinished
            FROM bookings WHERE number \(range) AND (\(address.mayBe("email")) OR \(address.mayBe("customer"))
                OR \(address.mayBe("confirmed_as ->> 'email'")) OR \(isUnfinished))
            UNION ALL
            SELECT booking_number, address, false FROM booking_changes,
                unnest(ARRAY[details #>> '{before,email}', details #>> '{after,email}',
                    event::jsonb #>> '{before,email}', event::jsonb ->> 'email']) AS address
            WHERE booking_number \(range) AND \(address.mayBe("address"))
            """
    }

    /// Adds the bookings to `pending` to which an earlier, waiting `booking.change` will give the address. Like a
    /// pending request, it stays: it was confirmed to its sender.
    /// - Parameter own: the number of the erasure in the inbox.
    /// - Returns: whether all commands are scanned.
    func scanInbox(
        for address: ErasedAddress, before own: Int, _ progress: inout ErasureProgress
    ) throws(PostgresError) -> Bool {
        guard let start = progress.lastCommand else { return true }
        let rows = try run(
            """
            SELECT \(InboxEntry.columns) FROM inbox i
            WHERE number > \(start) AND number < \(own) AND state <> 'done'
            ORDER BY number LIMIT \(constant: Self.commandsPerStep)
            """)
        let entries = try rows.map { row throws(PostgresError) in try InboxEntry(row) }
        let route = RouteTable.routes.bookingChange
        for delivery in entries.map(\.delivery) where RouteTable.find(delivery.routingKey)?.route.key == route.route.key
        {
            guard case .valid(let change) = route.receive(delivery, publisher: nil, logins: nil) else { continue }
            if address.matches(change.message.email) { progress.pending.add([change.message.requestID]) }
        }
        progress.lastCommand = entries.count < Self.commandsPerStep ? nil : entries.last?.number
        return progress.lastCommand == nil
    }
}
