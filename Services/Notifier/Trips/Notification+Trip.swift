import CarameloContract

extension Notification {
    /// Identifies the trip; nil unless this is the confirmation event of a group's member.
    var tripKey: String? {
        guard kind == .outcome, booking.status == .confirmed, let groupID = booking.groupID, let email else {
            return nil
        }
        return "\(groupID) \(email.lowercased())"
    }

    /// A notification for each booking that the mail is about.
    var parts: [Notification] { members.isEmpty ? [self] : members }

    /// One confirmation for several bookings. Its id depends only on the bookings.
    /// - Parameter bookings: replies to `query.booking`, at least one, ordered by number.
    static func trip(_ bookings: [BookingOutcome], checkedAt time: Timestamp) -> Notification {
        var trip = outcome(bookings[0])
        trip.members = bookings.compactMap { outcome($0).withoutPastDeparture() }
        let hash = ContentHash(of: bookings.map { Array(String($0.fingerprint).utf8) })
        trip.id = "\(bookings[0].requestID).trip.\(String(hash.bits, radix: 16))"
        trip.booking.language = bookings.compactMap(\.language).first
        // Unchanged bookings keep the first version of their calendar entries, which every later mail replaces.
        if bookings.contains(where: { $0.change != nil }) { trip.checkedAt = time }
        return trip
    }
}
