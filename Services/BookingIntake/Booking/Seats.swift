import CarameloContract
import CarameloPostgres

extension PostgresConnection {
    /// Takes seats for new bookings, in their order, and rejects those that get none.
    /// - Parameter parties: the members of a group, or a single booking. If one can't be booked, its party is rejected.
    /// - Returns: the bookings that it has rejected, as they are stored now.
    func seat(_ parties: [[StoredBooking]]) throws(PostgresError) -> [StoredBooking] {
        let wanted = parties.joined().filter { $0.status == .pending }.compactMap(\.flightID)
        var flights = try LockedFlights(wanted, on: self)
        var rejections: [Int: BookingOutcome.Reason] = [:]
        for party in parties {
            var seated: [StoredBooking] = []
            for booking in party where booking.status == .pending {
                if let id = booking.flightID, let reason = flights.takeSeat(on: id, to: booking.destination) {
                    rejections[booking.number] = reason
                } else {
                    seated.append(booking)
                }
            }
            if seated.count == party.count { continue }
            for booking in seated {
                flights.freeSeat(on: booking.flightID)
                rejections[booking.number] = .group
            }
        }
        try flights.store(on: self)
        return try reject(rejections)
    }

    /// Rejects pending bookings.
    /// - Parameter reasons: by booking number.
    /// - Returns: the bookings as they are stored now.
    func reject(_ reasons: [Int: BookingOutcome.Reason]) throws(PostgresError) -> [StoredBooking] {
        if reasons.isEmpty { return [] }
        let numbers = PostgresBinding(.ints(reasons.map(\.key)))
        return try bookings(
            returnedBy: """
                UPDATE bookings b SET status = 'rejected', settled_at = now(), reason = r.reason,
                    settled_epoch = \(PostgresStatement.epoch)
                FROM unnest(\(numbers)::bigint[], \(reasons.map(\.value.rawValue))::text[]) AS r(number, reason)
                WHERE b.number = r.number AND b.number = ANY(\(numbers)::bigint[])
                RETURNING \(StoredBooking.columns)
                """)
    }
}

extension BookingStore {
    /// Why a booking on a flight would be rejected now; `nil` if it would get a seat.
    func refusal(of flightID: String, to destination: String) async throws -> BookingOutcome.Reason? {
        let row = try await run(SeatedFlight.select([flightID])).first
        return Self.refusal(to: destination, try row.map { try SeatedFlight($0) })
    }
}
