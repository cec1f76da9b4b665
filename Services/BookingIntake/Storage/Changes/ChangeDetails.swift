import CarameloContract
import CarameloPostgres

/// The column `booking_changes.details`: the values that a change has replaced and set. An erasure removes some or all.
struct ChangeDetails: Codable, Sendable {
    var before: HistoryStep.Details?
    var after: HistoryStep.Details?

    var json: String { String(decoding: JSON.encode(self), as: UTF8.self) }
}

extension ChangeDetails {
    /// - Parameters:
    ///   - former: as in `booking.changed`, where an empty text stands for no value.
    ///   - booking: as it is after the change.
    init(from former: BookingChanged.Before, to booking: BookingOutcome, departsAt: Timestamp?) {
        var before = former
        if former.email == "" { before.email = nil }
        if former.flightID == "" { before.flightID = nil }
        if former.phone == "" { before.phone = nil }
        if former.language == "" { before.language = nil }
        var after = HistoryStep.Details()
        if former.passengerName != nil { after.passengerName = booking.passengerName }
        if former.email != nil { after.email = booking.email }
        if former.phone != nil { after.phone = booking.phone }
        if former.language != nil { after.language = booking.language }
        if former.flightID != nil { after.flightID = booking.flightID }
        if former.departsAt != nil || former.flightID == "" { after.departsAt = departsAt }
        self.init(before: before, after: after)
    }

    init?(json: String) {
        guard let decoded = try? JSON.decode(Self.self, from: Array(json.utf8)) else { return nil }
        self = decoded
    }
}

extension PostgresConnection {
    /// Stores changes that have no event: those of a pending booking, and of a record of another system.
    ///
    /// They are numbered 0, -1, -2, …, so that the first `booking.changed` still gets the number 1, in all releases.
    /// - Parameter bookings: locked, and as they are after the change.
    func storeSilentChanges(
        of bookings: [StoredBooking], from before: BookingChanged.Before, reason: BookingChanged.Reason,
        by author: String
    ) throws(PostgresError) {
        if bookings.isEmpty { return }
        let details = bookings.map { ChangeDetails(from: before, to: $0.current, departsAt: $0.departsAt).json }
        try run(
            """
            INSERT INTO booking_changes (booking_number, change, by, reason, details)
            SELECT n.number, (SELECT least(min(change), 1) - 1 FROM booking_changes WHERE booking_number = n.number),
                \(author)::text, \(reason.rawValue)::text, n.details::jsonb
            FROM unnest(\(bookings.map(\.number))::bigint[], \(details)::text[]) AS n(number, details)
            """)
    }
}
