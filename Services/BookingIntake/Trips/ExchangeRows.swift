import CarameloContract
import CarameloPostgres

/// Links the bookings of an exchange with each other and with their trip.
enum ExchangeRows {
    /// Links the new bookings of an exchange with the bookings that they were requested to replace. The new bookings
    /// join the trip only if the exchange was booked.
    /// - Parameter new: in the order of `replaced`.
    /// - Returns: the new bookings in their current state, in the same order.
    static func store(
        _ id: String, of replaced: [Booking], for new: [Booking], isBooked: Bool,
        on connection: isolated PostgresConnection
    ) throws(PostgresError) -> [StoredBooking] {
        let numbers = new.map(\.number)
        connection.enqueue("INSERT INTO groups (group_id, members) VALUES (\(id), \(numbers)::bigint[])")
        var (groupID, tripStart): (String?, Int?) = (nil, nil)
        if isBooked {
            switch replaced[0].tripID {
            case .group(let id):
                groupID = id
                connection.enqueue("UPDATE groups SET members = members || \(numbers)::bigint[] WHERE group_id = \(id)")
            case .single(let firstNumber):
                tripStart = firstNumber
            }
            mark(replaced, asReplacedBy: new, on: connection)
        }
        let stored = try BookingRows.returned(
            by: """
                UPDATE bookings b SET replaces = r.replaces, exchange_id = \(id), group_id = \(groupID)::text,
                    trip_start = \(tripStart)::bigint
                FROM unnest(\(numbers)::bigint[], \(replaced.map(\.requestID))::text[]) AS r(number, replaces)
                WHERE b.number = r.number AND b.number = ANY(\(numbers)::bigint[])
                RETURNING \(StoredBooking.columns)
                """, on: connection)
        return numbers.compactMap { number in stored.first { $0.number == number } }
    }

    private static func mark(
        _ replaced: [Booking], asReplacedBy new: [Booking], on connection: isolated PostgresConnection
    ) {
        let numbers = PostgresBinding(.ints(replaced.map(\.number)))
        connection.enqueue(
            """
            UPDATE bookings b SET replaced_by = r.request_id,
                reason = CASE WHEN status = 'confirmed' THEN \(BookingOutcome.Reason.exchanged.rawValue) ELSE reason END
            FROM unnest(\(numbers)::bigint[], \(new.map(\.requestID))::text[]) AS r(number, request_id)
            WHERE b.number = r.number AND b.number = ANY(\(numbers)::bigint[])
            """)
    }
}
