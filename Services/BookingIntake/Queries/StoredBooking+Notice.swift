import CarameloContract

/// What a transaction has done to a booking, for the mail about its trip. All rows of a transaction have the same time.
extension StoredBooking {
    /// A mail shows 64 characters of a name. The limit keeps the lookup of the largest trip within a message.
    private static let maxFormerNameLength = 65

    /// The transaction to which the latest outcome belongs. Pricing may confirm the members of a request separately,
    /// so a confirmation belongs to its request, as does whatever else ends a pending booking.
    var outcomeTransaction: Timestamp {
        guard let cancellation, !booking.cancelRequested else { return request.acceptedAt }
        return cancellation.at
    }

    /// - Parameter changes: those of the transaction, oldest first.
    /// - Returns: nil if there is nothing to mail, also if the booking was cancelled later.
    func notice(at transaction: Timestamp, changes: [StoredChange]) -> TripMember.News? {
        guard let outcome = outcomes.last, decision?.isUnmailed != true else { return nil }
        guard outcomeTransaction == transaction else { return outcome.status == .confirmed ? notice(of: changes) : nil }
        var notice = TripMember.News(eventID: outcome.eventID)
        if outcome.status == .rejected, hasKnownDestination { notice.destination = booking.destination }
        return notice
    }

    private func notice(of changes: [StoredChange]) -> TripMember.News? {
        let ids = changes.map { change in
            BookingChanged(
                current, at: change.changedAt, departsAt: nil, change: change.change, reason: .requested,
                before: .init()
            ).inEpoch(change.epoch).eventID
        }
        guard let id = ids.last else { return nil }
        var (before, after) = (BookingChanged.Before(), BookingChanged.Before())
        for details in changes.compactMap(\.details) {
            before.passengerName = before.passengerName ?? details.before?.passengerName
            before.departsAt = before.departsAt ?? details.before?.departsAt
            if details.after?.email != nil { before.email = "" }
            if let flightID = details.after?.flightID {
                before.flightID = before.flightID ?? details.before?.flightID ?? ""
                after.flightID = flightID
            }
            after.departsAt = details.after?.departsAt ?? after.departsAt
        }
        before.passengerName = before.passengerName.map { String($0.unicodeScalars.prefix(Self.maxFormerNameLength)) }
        let reasons = changes.compactMap(\.reason)
        var notice = TripMember.News(eventID: id)
        notice.includedEventIDs = ids.count > 1 ? ids.dropLast() : nil
        notice.reason = reasons.contains(.flightCancelled) ? .flightCancelled : (reasons.last ?? .requested)
        notice.before = before
        notice.after = after
        return notice
    }
}
