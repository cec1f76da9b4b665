import CarameloContract
import CarameloPostgres

/// Implements the option `with_trip` of `query.booking`. notifier uses it to send a single mail for all bookings of a
/// trip that one transaction has affected.
struct TripMembers: Sendable {
    let database: Database

    /// The condition for a change that is mailed. Changes without an event have numbers below 1.
    static let isMailedChange: PostgresStatement = """
        change > 0 AND details -> 'after' ?| ARRAY['passenger_name', 'email', 'flight_id', 'departs_at']
        """

    /// The bookings of a trip that share this booking's address, ordered by number like their events.
    /// - Parameter time: selects the booking's latest event up to this time. Nil selects the confirmations, and omits
    ///   the other bookings.
    /// - Returns: nil if no other booking of the trip has that address.
    func list(of booking: StoredBooking, at time: Timestamp?) async throws -> [TripMember]? {
        guard let address = booking.email?.lowercased(),
            booking.groupID != nil || booking.replaces != nil || booking.replacedBy != nil
        else { return nil }
        let trip = try await GroupRows.members(of: booking.tripID, in: database)
        let members = trip.filter { $0.email?.lowercased() == address }
        guard members.count > 1 else { return nil }
        let transaction = try await transactionTime(of: booking, upTo: time)
        let changes = try await changes(of: members.filter { $0.latestChange != nil }.map(\.number), at: transaction)
        var notices: [Int: TripMember.Notice] = [:]
        for member in members {
            notices[member.number] = member.notice(at: transaction, changes: changes[member.number] ?? [])
        }
        let states = try await mailStates(of: notices)
        let conflicts = Trip(trip.map(\.booking)).conflictsByNumber
        return members.compactMap { member in
            let notice = notices[member.number]
            let isAffected = time != nil && (notice != nil || member.number == booking.number)
            guard member.status == .confirmed || member.status == .pending || isAffected else { return nil }
            let state = notice == nil ? .mailed : (states[member.number] ?? .unmailed)
            var entry = TripMember(requestID: member.requestID, state: member.status == .pending ? .pending : state)
            entry.version = member.latest?.version
            entry.notice = notice
            entry.outOfOrder = conflicts[member.number]?.first
            return entry
        }
    }

    /// The start time of the transaction that caused the booking's latest event at or before `time`.
    private func transactionTime(of booking: StoredBooking, upTo time: Timestamp?) async throws -> Timestamp {
        guard let time, time != booking.decision?.at else { return booking.request.acceptedAt }
        if let cancellation = booking.cancellation, cancellation.at <= time { return booking.outcomeTransaction }
        let rows = try await database.run(
            """
            SELECT \(milliseconds: "changed_at") AS changed_ms FROM booking_changes
            WHERE booking_number = \(booking.number) AND changed_at <= \(time: time) AND \(Self.isMailedChange)
            ORDER BY changed_at DESC LIMIT 1
            """)
        return try rows.first?.time("changed_ms") ?? booking.request.acceptedAt
    }

    /// The mailed changes of one transaction, oldest first, by booking number.
    private func changes(of numbers: [Int], at time: Timestamp) async throws -> [Int: [StoredChange]] {
        if numbers.isEmpty { return [:] }
        let mailed = StoredChange.select(of: numbers, where: "changed_at = \(time: time) AND \(Self.isMailedChange)")
        return try StoredChange.byBooking(try await database.run(mailed))
    }

    /// The final result that notifier has reported for each notice's mail, by booking number.
    private func mailStates(of notices: [Int: TripMember.Notice]) async throws -> [Int: TripMember.State] {
        let input = [
            InputColumn("number", "bigint", .ints(notices.map(\.key))),
            InputColumn("event_id", "text", .texts(notices.map(\.value.eventID))),
            InputColumn("is_outcome", "boolean", .bools(notices.map { $0.value.reason == nil })),
        ]
        // A confirmation or rejection may have been reported under the id of its mail instead of its event.
        let rows = try await database.run(
            """
            SELECT r.number, (
                SELECT bool_or(m.reason = '') FROM mails m
                WHERE m.booking_number = r.number AND m.reason <> 'put_off' AND (m.id = r.event_id
                    OR r.is_outcome AND m.mail = (SELECT status FROM bookings WHERE number = r.number))
            ) AS is_mailed
            FROM \(input.allRows)
            """)
        var states: [Int: TripMember.State] = [:]
        for row in rows {
            states[try row.int("number")] = try row.optionalBool("is_mailed").map { $0 ? .mailed : .failed }
        }
        return states
    }
}
