import CarameloContract
import CarameloPostgres

extension BookingStore {
    /// The trip of a booking, ordered by number like its events; nil without a group or an address.
    func trip(of booking: BookingOutcome) async throws -> [TripMember]? {
        guard let groupID = booking.groupID, let address = booking.email?.lowercased() else { return nil }
        // LIMIT keeps PostgreSQL from joining the whole table.
        let rows = try await run(
            """
            SELECT b.request_id, b.email, b.status = 'pending' AS is_pending, (
                SELECT bool_or(reason = '') FROM mails
                WHERE booking_number = m.number AND mail = 'confirmed' AND reason <> 'put_off') AS is_mailed
            FROM groups g CROSS JOIN LATERAL unnest(g.members) AS m(number)
            CROSS JOIN LATERAL (SELECT request_id, email, status FROM bookings WHERE number = m.number LIMIT 1) b
            WHERE g.group_id = \(groupID) AND b.status IN ('pending', 'confirmed') ORDER BY m.number
            """)
        return try rows.filter { try $0.optionalString("email")?.lowercased() == address }.map { row in
            var state = TripMember.State.unmailed
            if let isMailed = try row.optionalBool("is_mailed") { state = isMailed ? .mailed : .failed }
            if try row.bool("is_pending") { state = .pending }
            return TripMember(requestID: try row.string("request_id"), state: state)
        }
    }
}
