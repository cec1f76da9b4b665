import CarameloPostgres
import CarameloRuntime

/// A ``Party`` without the rows of the members that the caller reads itself.
struct PartialParty: Sendable {
    fileprivate var members: [(number: Int, booking: StoredBooking?)] = []
    fileprivate var replyAddresses: [ReplyAddress] = []
}

/// Locks and reads the parties of the bookings that are being confirmed.
enum PartyRows {
    /// Queues the locks, which must precede the confirmation. Of two transactions that confirm the members of a party,
    /// the second then sees the result of the first, and only the second finds that no member is pending.
    static func lock(ofBookings numbers: [Int], on connection: isolated PostgresConnection) -> QueuedStatement {
        connection.enqueue(
            """
            SELECT group_id, unnest(members) AS number FROM (
                SELECT group_id, members FROM groups WHERE \(isParty(of: PostgresBinding(.ints(numbers))))
                ORDER BY group_id FOR NO KEY UPDATE) locked
            """)
    }

    /// The locked parties by id, without the rows of the members in `numbers`.
    static func read(_ locks: QueuedStatement, ofBookings numbers: [Int], on connection: isolated PostgresConnection)
        throws(PostgresError) -> [String: PartialParty]
    {
        let batch = PostgresBinding(.ints(numbers))
        let others = connection.enqueue(
            """
            SELECT \(StoredBooking.columnsWithZones) FROM bookings b WHERE number = ANY(ARRAY(
                SELECT unnest(members) FROM groups WHERE \(isParty(of: batch)) EXCEPT SELECT unnest(\(batch)::bigint[])))
            """)
        let addresses = connection.enqueue(
            "SELECT group_id, reply_to, correlation_id FROM group_askers WHERE \(isParty(of: batch))")
        var otherMembers: [Int: StoredBooking] = [:]
        for row in try connection.rows(of: others) { otherMembers[try row.int("number")] = try StoredBooking(row) }
        var parties: [String: PartialParty] = [:]
        for row in try connection.rows(of: locks) {
            let (id, number) = (try row.string("group_id"), try row.int("number"))
            parties[id, default: PartialParty()].members.append((number, otherMembers[number]))
        }
        for row in try connection.rows(of: addresses) {
            parties[try row.string("group_id")]?.replyAddresses.append(try ReplyAddress(row))
        }
        return parties
    }

    /// The parties of a batch with the batch's current rows, by id. Only exchanges need further statements.
    static func complete(_ batch: PriceBatch, in database: Database) async throws -> [String: Party] {
        var parties: [String: Party] = [:]
        for (id, partial) in batch.parties {
            let members = partial.members.compactMap { batch.bookings[$0.number] ?? $0.booking }
            var party = Party(id: id, members: members, replyAddresses: partial.replyAddresses)
            let requested = party.requested
            let replacedIDs = requested.compactMap(\.booking.replaces)
            if !replacedIDs.isEmpty {
                party.replaced = try await BookingRows.select(
                    where: "request_id = ANY(\(replacedIDs)::text[])", in: database)
            }
            if !replacedIDs.isEmpty, !requested.hasPending, !party.replyAddresses.isEmpty {
                party.trip = try await database.inStatements { connection throws(PostgresError) in
                    try GroupRows.trips(of: requested.map(\.booking), on: connection).values.first
                }
            }
            parties[id] = party
        }
        return parties
    }

    private static func isParty(of numbers: PostgresBinding) -> PostgresStatement {
        """
        group_id = ANY(ARRAY(
            SELECT DISTINCT coalesce(exchange_id, group_id) COLLATE "C" FROM bookings
            WHERE number = ANY(\(numbers)::bigint[]) AND coalesce(exchange_id, group_id) IS NOT NULL))
        """
    }
}
