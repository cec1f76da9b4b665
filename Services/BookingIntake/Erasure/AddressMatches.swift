import CarameloContract
import CarameloPostgres

/// The bookings that contain an e-mail address, classified by how an erasure treats them.
struct AddressMatches {
    /// The decided bookings that currently have the address, and the bookings that they have replaced. All personal
    /// data is erased.
    var current: [StoredBooking] = []
    /// The confirmed bookings with the address whose flights have not departed. With `force`, they are also among
    /// ``current``.
    var upcoming: [StoredBooking] = []
    /// The bookings that had the address before a change. They belong to another person, so only the former address is
    /// erased.
    var former: [StoredBooking] = []
    /// The pending bookings with the address, which cannot be erased yet.
    var pending: [StoredBooking] = []
    /// The address in each combination of upper and lower case in which it is stored.
    var caseVariants: [String] = []

    /// The matching bookings that have an outcome.
    var decided: [StoredBooking] { current + upcoming + former }
}

extension AddressMatches {
    /// Finds the address of a command in some bookings. Unless the command is a preview, the matching groups are
    /// locked, and then the bookings.
    /// - Parameter scope: what follows a booking number in the condition that selects the bookings.
    static func find(
        _ command: CustomerForget, whereNumber scope: PostgresStatement, at now: Timestamp,
        on connection: isolated PostgresConnection
    ) throws(PostgresError) -> AddressMatches {
        let address = ErasedAddress(command.email)
        var numbers: Set<Int> = []
        var caseVariants: Set<StoredKey> = []
        for row in try connection.run(candidates(for: address, whereNumber: scope)) {
            guard let email = try row.optionalString("address"), address.matches(email) else { continue }
            numbers.insert(try row.int("number"))
            caseVariants.insert(StoredKey(email))
        }
        var matches = AddressMatches(caseVariants: caseVariants.map(\.text))
        let found = try matchingBookings(
            Array(numbers) + predecessors(of: numbers, on: connection),
            isLocking: command.preview != true, on: connection)
        matches.upcoming = found.filter {
            address.matches($0.email) && $0.status == .confirmed && ($0.departsAt ?? now) > now
        }
        let kept = command.force == true ? [] : Set(matches.upcoming.map(\.number))
        // A replacement has a higher number than the booking that it replaces, so one pass in reverse order follows
        // each chain of exchanges.
        var idsToErase: Set<String?> = []
        for booking in found.reversed() where booking.status != .pending && !kept.contains(booking.number) {
            if address.matches(booking.email) || idsToErase.contains(booking.replacedBy) {
                idsToErase.insert(booking.requestID)
            }
        }
        for booking in found where !kept.contains(booking.number) {
            if idsToErase.contains(booking.replacedBy), !booking.isErased, !address.matches(booking.email) {
                matches.current.append(booking)
            } else if !numbers.contains(booking.number) {
                continue
            } else if !address.matches(booking.email) {
                matches.former.append(booking)
            } else if booking.status == .pending {
                matches.pending.append(booking)
            } else {
                matches.current.append(booking)
            }
        }
        return matches
    }

    /// The request ids of the bookings that were erased before, and that share a group with a booking in ``current`` or
    /// were replaced by one. A message about the trip may mention them.
    func erasedRelatives(on connection: isolated PostgresConnection) throws(PostgresError) -> [String] {
        if current.isEmpty { return [] }
        let members = try GroupRows.members(ofGroups: Array(Set(current.compactMap(\.groupID))), on: connection)
        let replaced = try BookingRows.select(
            where: "request_id = ANY(\(current.compactMap(\.replaces))::text[])", on: connection)
        return Set((members.values.joined() + replaced).filter(\.isErased).map(\.requestID)).sorted()
    }

    /// The numbers of the bookings that these bookings were requested to replace, directly or indirectly.
    private static func predecessors(of numbers: Set<Int>, on connection: isolated PostgresConnection)
        throws(PostgresError) -> [Int]
    {
        if numbers.isEmpty { return [] }
        return try connection.run(
            """
            WITH RECURSIVE chain AS (
                SELECT number, replaces FROM bookings WHERE number = ANY(\(Array(numbers))::bigint[])
                UNION SELECT p.number, p.replaces FROM chain c, LATERAL (
                    SELECT number, replaces FROM bookings WHERE request_id = c.replaces LIMIT 1) p)
            SELECT number FROM chain
            """
        ).map { row throws(PostgresError) in try row.int("number") }.filter { !numbers.contains($0) }
    }

    private static func matchingBookings(_ numbers: [Int], isLocking: Bool, on connection: isolated PostgresConnection)
        throws(PostgresError) -> [StoredBooking]
    {
        if numbers.isEmpty { return [] }
        let found: PostgresStatement = "number = ANY(\(numbers)::bigint[])"
        if isLocking { GroupRows.lock(ofBookingsWhere: found, on: connection) }
        return try BookingRows.select(
            where: "\(found) ORDER BY number \(sql: isLocking ? "FOR UPDATE" : "")", on: connection)
    }

    /// Selects the current and former addresses of the bookings that may contain the address.
    private static func candidates(for address: ErasedAddress, whereNumber scope: PostgresStatement)
        -> PostgresStatement
    {
        """
        SELECT number, unnest(ARRAY[email, customer, confirmed_as ->> 'email']) AS address
        FROM bookings WHERE number \(scope) AND (\(address.mayMatch("email")) OR \(address.mayMatch("customer"))
            OR \(address.mayMatch("confirmed_as ->> 'email'")))
        UNION ALL
        SELECT booking_number, address FROM booking_changes,
            unnest(ARRAY[details #>> '{before,email}', details #>> '{after,email}',
                event::jsonb #>> '{before,email}', event::jsonb ->> 'email']) AS address
        WHERE booking_number \(scope) AND \(address.mayMatch("address"))
        """
    }
}
