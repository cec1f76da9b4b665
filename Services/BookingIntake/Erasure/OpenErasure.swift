import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// The decision of one `customer.forget`, in the table `open_erasures`: a row for each erased booking.
///
/// A row is written in the transaction that erases its booking, and is deleted when dead-letter reports that nothing
/// remains. Until then, every later command for the address or the booking takes over a copy of the row.
struct OpenErasure {
    /// The key that all copies of the command share, as 32 hexadecimal digits.
    let key: String
    let command: CustomerForget

    /// The space for ids and hashes in the message to dead-letter, besides its bounded lists.
    private static let maxBytes = CustomerForgotten.maxSize - 2 * Contract.maximumBodySize
    private static let maxRows = 50_000

    private var isPreview: Bool { command.preview == true }
    private var address: String? { command.address.map { AddressHash(of: $0).text } }

    func add(_ traces: [PassengerTrace], on connection: isolated PostgresConnection) throws(PostgresError) {
        if traces.isEmpty { return }
        // The elements are digits and dots, so they need no quotes.
        func literal(_ elements: [String]) -> String { "{\(elements.joined(separator: ","))}" }
        let addresses = traces.map { address ?? $0.booking.email.map { AddressHash(of: $0).text } }
        let hashes = traces.map { literal($0.addresses.map { AddressHash(of: $0).text }) }
        let legs = traces.map { literal($0.legs.map(\.description)) }
        let related = traces.map { literal($0.related.map(\.description)) }
        try connection.run(
            """
            INSERT INTO open_erasures (command, booking_number, is_preview, address, addresses, legs, related)
            SELECT \(key)::uuid, number, \(isPreview), address, hashes::text[], legs::bigint[], related::bigint[]
            FROM unnest(\(traces.map(\.booking.number))::bigint[], \(addresses)::text[], \(hashes)::text[],
                \(legs)::text[], \(related)::text[]) AS t(number, address, hashes, legs, related)
            ON CONFLICT DO NOTHING
            """)
    }

    /// Adds bookings that an earlier command has erased, so that their dead letters are found too.
    func add(erasedBefore bookings: [StoredBooking], on connection: isolated PostgresConnection) throws(PostgresError) {
        if bookings.isEmpty { return }
        try connection.run(
            """
            INSERT INTO open_erasures (command, booking_number, is_preview, address)
            SELECT \(key)::uuid, unnest(\(bookings.map(\.number))::bigint[]), \(isPreview), \(address)::text
            ON CONFLICT DO NOTHING
            """)
    }

    /// Copies the rows of the other open erasures of the address, and of the bookings that this erasure has.
    func takeOverEarlier(on connection: isolated PostgresConnection) throws(PostgresError) {
        try connection.run(
            """
            INSERT INTO open_erasures (command, booking_number, is_preview, address, addresses, legs, related)
            SELECT DISTINCT ON (booking_number) \(key)::uuid, booking_number, \(isPreview), address, addresses, legs, related
            FROM open_erasures WHERE NOT is_preview AND booking_number = ANY(ARRAY(
                SELECT booking_number FROM open_erasures WHERE address = \(address) AND NOT is_preview
                UNION SELECT booking_number FROM open_erasures WHERE command = \(key)::uuid))
            ORDER BY booking_number, cardinality(addresses) DESC
            ON CONFLICT (command, booking_number) DO UPDATE
            SET addresses = excluded.addresses, legs = excluded.legs, related = excluded.related
            """)
    }

    /// The numbers of the legs that earlier commands have found, and may have had to keep.
    /// - Parameter selection: the numbers of the bookings that the command names; nil for all bookings of the address.
    func earlierLegs(of selection: [Int]?, on connection: isolated PostgresConnection) throws(PostgresError) -> Set<Int>
    {
        let scope: PostgresStatement =
            if let selection { "booking_number = ANY(\(selection)::bigint[])" } else { "address = \(address)" }
        let rows = try connection.run(
            """
            SELECT unnest(legs) AS number FROM open_erasures
            WHERE \(scope) AND NOT is_preview AND command <> \(key)::uuid
            """)
        return Set(try rows.map { row throws(PostgresError) in try row.int("number") })
    }

    /// Adds the rows to the message for dead-letter. If they do not fit, the newest bookings are added, and the next
    /// command continues with the others.
    func describe(in message: inout CustomerForgotten, on connection: isolated PostgresConnection) throws(PostgresError)
    {
        let rows = try connection.run(
            """
            SELECT booking_number, (SELECT request_id FROM bookings WHERE number = booking_number) AS request_id,
                array_to_string(addresses, ' ') AS addresses
            FROM open_erasures WHERE command = \(key)::uuid
            ORDER BY booking_number DESC LIMIT \(constant: Self.maxRows + 1)
            """)
        var ids = Set(message.erasedBefore ?? [])
        var hashes: Set<String> = []
        var (size, last) = (0, 0)
        for (index, row) in rows.enumerated() {
            guard size < Self.maxBytes, index < Self.maxRows else {
                message.firstBooking = last
                break
            }
            let id = try row.string("request_id")
            ids.insert(id)
            let new = try row.string("addresses").split(separator: " ").filter { hashes.insert(String($0)).inserted }
            // In JSON each text has two quotes and a comma.
            size += new.reduce(id.utf8.count + 3) { $0 + $1.utf8.count + 3 }
            last = try row.int("booking_number")
        }
        ids.subtract(message.emptied ?? [])
        message.erasedBefore = ids.isEmpty ? nil : ids.sorted()
        message.addresses = hashes.isEmpty ? nil : hashes.sorted().map(AddressHash.init(text:))
        message.related = command.requestIDs == nil ? try related(on: connection) : nil
    }

    /// The request ids of the related bookings that are not erased yet; nil if there are none.
    private func related(on connection: isolated PostgresConnection) throws(PostgresError) -> [String]? {
        let ids = try connection.run(
            """
            SELECT request_id FROM bookings WHERE erased_at IS NULL AND number = ANY(ARRAY(
                SELECT unnest(related) FROM open_erasures WHERE command = \(key)::uuid
                EXCEPT SELECT booking_number FROM open_erasures WHERE command = \(key)::uuid))
            ORDER BY number LIMIT \(constant: ErasureProgress.List.limit)
            """
        ).map { row throws(PostgresError) in try row.string("request_id") }
        return ids.isEmpty ? nil : ids
    }
}

extension OpenErasure {
    /// Handles `erasure.completed` by deleting the rows of the searched bookings, also those of earlier commands. A row
    /// stays while it leads to a booking that is not erased, which a command for other bookings has not considered.
    static func handler(database: Database) -> Handler {
        Handler(\.erasureCompleted) { received in
            let report = received.message
            try await database.inTransaction { connection throws(PostgresError) in
                try connection.run(
                    """
                    DELETE FROM open_erasures o WHERE NOT is_preview AND booking_number = ANY(ARRAY(
                            SELECT booking_number FROM open_erasures
                            WHERE command = \(report.erasure)::uuid AND booking_number >= \(report.firstBooking ?? 0)))
                        AND NOT EXISTS (SELECT FROM bookings WHERE number = ANY(o.legs || o.related) AND erased_at IS NULL)
                    """)
                if report.firstBooking != nil { return }
                try connection.run(
                    "UPDATE erasures SET purged = \(report.purged) WHERE command = \(report.erasure)::uuid AND purged IS NULL"
                )
            }
            return .reply(received.delivery, .done)
        }
    }

    /// Deletes the rows of the commands that can no longer be repeated, unless an erasure still needs them.
    static func deleteUnused(in database: Database) async throws {
        try await database.run(
            """
            DELETE FROM open_erasures o WHERE (SELECT at FROM erasures WHERE command = o.command) IS NULL
                AND (is_preview OR EXISTS (SELECT FROM open_erasures n
                    WHERE n.booking_number = o.booking_number AND NOT n.is_preview
                        AND (SELECT at FROM erasures WHERE command = n.command) IS NOT NULL))
            """)
    }
}
