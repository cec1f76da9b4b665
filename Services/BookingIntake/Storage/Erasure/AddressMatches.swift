import CarameloContract
import CarameloPostgres

/// Where an address is stored in a range of bookings.
struct AddressMatches {
    /// The decided bookings whose present address it is, and the bookings that they have replaced.
    var current: [StoredBooking] = []
    /// The bookings that had it before a change. They are somebody else's.
    var former: [StoredBooking] = []
    var pending: [StoredBooking] = []
    /// Anybody's bookings that a release up to 0.3 has emptied. It left their hashes.
    var partlyErased: [StoredBooking] = []
    /// The address in each letter case in which it is stored.
    var caseVariants: [String] = []
}

extension PostgresConnection {

    /// - Parameter isLocking: whether to lock the groups that are found, and then the bookings.
    func matches(
        of address: ErasedAddress, after start: Int, upTo end: Int, isLocking: Bool
    ) throws(PostgresError) -> AddressMatches {
        var numbers: Set<Int> = []
        var caseVariants: Set<StoredKey> = []
        var partlyErased: Set<Int> = []
        for row in try run(Self.candidates(for: address, after: start, upTo: end)) {
            let number = try row.int("number")
            if try row.bool("is_unfinished") { partlyErased.insert(number) }
            guard let email = try row.optionalString("address"), address.matches(email) else { continue }
            numbers.insert(number)
            caseVariants.insert(StoredKey(email))
        }
        var matches = AddressMatches(caseVariants: caseVariants.map(\.text))
        let found = try matchingBookings(
            Array(numbers.union(partlyErased)) + predecessors(of: numbers), isLocking: isLocking)
        // A replacement has a higher number than the booking that it replaces.
        var idsToErase: Set<String?> = []
        for booking in found.reversed() where booking.status != .pending {
            if address.matches(booking.email) || idsToErase.contains(booking.replacedBy) {
                idsToErase.insert(booking.requestID)
            }
        }
        for booking in found {
            if partlyErased.contains(booking.number) {
                matches.partlyErased.append(booking)
            } else if idsToErase.contains(booking.replacedBy), !booking.isErased, !address.matches(booking.email) {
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

    /// The numbers of the bookings that these bookings were requested to replace, directly or not.
    private func predecessors(of numbers: Set<Int>) throws(PostgresError) -> [Int] {
        if numbers.isEmpty { return [] }
        return try run(
            """
            WITH RECURSIVE chain AS (
                SELECT number, replaces FROM bookings WHERE number = ANY(\(Array(numbers))::bigint[])
                UNION SELECT p.number, p.replaces FROM chain c, LATERAL (
                    SELECT number, replaces FROM bookings WHERE request_id = c.replaces LIMIT 1) p)
            SELECT number FROM chain
            """
        ).map { row throws(PostgresError) in try row.int("number") }.filter { !numbers.contains($0) }
    }

    private func matchingBookings(_ numbers: [Int], isLocking: Bool) throws(PostgresError) -> [StoredBooking] {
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
        let isPartlyErased: PostgresStatement = """
            (email IS NULL AND problems IS NULL AND content_hash <> \(constant: StoredBooking.erasedHash))
            """
        return """
            SELECT number, unnest(ARRAY[email, customer, confirmed_as ->> 'email']) AS address,
                \(isPartlyErased) AS is_unfinished
            FROM bookings WHERE number \(range) AND (\(address.mayMatch("email")) OR \(address.mayMatch("customer"))
                OR \(address.mayMatch("confirmed_as ->> 'email'")) OR \(isPartlyErased))
            UNION ALL
            SELECT booking_number, address, false FROM booking_changes,
                unnest(ARRAY[details #>> '{before,email}', details #>> '{after,email}',
                    event::jsonb #>> '{before,email}', event::jsonb ->> 'email']) AS address
            WHERE booking_number \(range) AND \(address.mayMatch("address"))
            """
    }

}
