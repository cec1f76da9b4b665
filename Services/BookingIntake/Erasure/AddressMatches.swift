import CarameloContract
import CarameloPostgres

/// The bookings that an erasure concerns, classified by how it treats them.
struct AddressMatches {
    /// The person's decided bookings, and the bookings that they have replaced. All personal data is erased.
    var current: [StoredBooking] = []
    /// The person's confirmed bookings whose flights have not departed. With `force`, they are also among ``current``.
    var upcoming: [StoredBooking] = []
    /// The bookings that had the address before a change. They belong to another person, so only the former address is
    /// erased.
    var former: [StoredBooking] = []
    /// The person's pending bookings, which cannot be erased yet.
    var pending: [StoredBooking] = []
    /// The address in each combination of upper and lower case in which it is stored.
    var caseVariants: [String] = []
    /// What the bookings in ``current`` lead to.
    var traces: [PassengerTrace] = []

    /// The matching bookings that have an outcome.
    var decided: [StoredBooking] { current + upcoming + former }
}

extension AddressMatches {
    /// Finds the person of a command in some bookings. Unless the command is a preview, the matching groups are locked,
    /// and then the bookings.
    /// - Parameters:
    ///   - scope: what follows a booking number in the condition that selects the bookings.
    ///   - known: the numbers of the bookings that are the person's regardless of their addresses.
    static func find(
        _ command: CustomerForget, whereNumber scope: PostgresStatement, known: Set<Int>, at now: Timestamp,
        on connection: isolated PostgresConnection
    ) throws(PostgresError) -> AddressMatches {
        let address = command.address.map(ErasedAddress.init)
        var mentioning: Set<Int> = []
        var caseVariants: Set<StoredKey> = []
        if let address {
            for row in try connection.run(candidates(for: address, whereNumber: scope)) {
                guard let email = try row.optionalString("address"), address.matches(email) else { continue }
                mentioning.insert(try row.int("number"))
                caseVariants.insert(StoredKey(email))
            }
        }
        let isLocking = command.preview != true
        var found = try bookingsWithPredecessors(mentioning.union(known), isLocking: isLocking, on: connection)
        var own = known.union(found.filter { address?.matches($0.email) == true }.map(\.number))
        var matches = AddressMatches(found, own: own, mentioning: mentioning, isForced: command.force == true, at: now)
        var traces = try PassengerTrace.follow(matches.current, own: own, of: command, on: connection)
        let legs = Set(traces.flatMap(\.legs))
        if !legs.isEmpty {
            own.formUnion(legs)
            found = try bookingsWithPredecessors(mentioning.union(own), isLocking: isLocking, on: connection)
            matches = AddressMatches(found, own: own, mentioning: mentioning, isForced: command.force == true, at: now)
            let traced = Set(traces.map(\.booking.number))
            traces += try PassengerTrace.read(matches.current.filter { !traced.contains($0.number) }, on: connection)
        }
        matches.caseVariants = caseVariants.map(\.text)
        matches.traces = traces
        return matches
    }

    /// Classifies bookings.
    /// - Parameters:
    ///   - found: ordered by number.
    ///   - own: the numbers of the person's bookings.
    ///   - mentioning: the numbers of the bookings that have or had the address.
    private init(_ found: [StoredBooking], own: Set<Int>, mentioning: Set<Int>, isForced: Bool, at now: Timestamp) {
        let live = found.filter { !$0.isErased }
        upcoming = live.filter { own.contains($0.number) && $0.status == .confirmed && ($0.departsAt ?? now) > now }
        pending = live.filter { own.contains($0.number) && $0.status == .pending }
        let kept = Set((pending + (isForced ? [] : upcoming)).map(\.number))
        // A replacement has a higher number than the booking that it replaces, so one pass in reverse order follows
        // each chain of exchanges.
        var idsToErase: Set<String?> = []
        for booking in found.reversed() where !kept.contains(booking.number) {
            if own.contains(booking.number) || idsToErase.contains(booking.replacedBy) {
                idsToErase.insert(booking.requestID)
            }
        }
        current = live.filter { idsToErase.contains($0.requestID) }
        former = found.filter {
            mentioning.contains($0.number) && !own.contains($0.number) && !idsToErase.contains($0.requestID)
        }
    }

    /// The bookings that were erased before, and that share a group with a booking in ``current`` or were replaced by
    /// one. A message about the trip may mention them.
    func erasedRelatives(on connection: isolated PostgresConnection) throws(PostgresError) -> [StoredBooking] {
        if current.isEmpty { return [] }
        let members = try GroupRows.members(ofGroups: Array(Set(current.compactMap(\.groupID))), on: connection)
        let replaced = try BookingRows.select(
            where: "request_id = ANY(\(current.compactMap(\.replaces))::text[])", on: connection)
        return (members.values.joined() + replaced).filter(\.isErased)
    }

    /// The bookings, and those that they were requested to replace, directly or indirectly; ordered by number.
    private static func bookingsWithPredecessors(
        _ numbers: Set<Int>, isLocking: Bool, on connection: isolated PostgresConnection
    ) throws(PostgresError) -> [StoredBooking] {
        if numbers.isEmpty { return [] }
        let chains = try connection.run(
            """
            WITH RECURSIVE chain AS (
                SELECT number, replaces FROM bookings WHERE number = ANY(\(Array(numbers))::bigint[])
                UNION SELECT p.number, p.replaces FROM chain c, LATERAL (
                    SELECT number, replaces FROM bookings WHERE request_id = c.replaces LIMIT 1) p)
            SELECT number FROM chain
            """
        ).map { row throws(PostgresError) in try row.int("number") }
        let found: PostgresStatement = "number = ANY(\(chains)::bigint[])"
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
