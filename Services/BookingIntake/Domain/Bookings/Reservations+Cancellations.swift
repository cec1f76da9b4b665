import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// A cancellation that is allowed, and not stored yet. A confirmed booking is cancelled at once, a pending one as soon
/// as it is confirmed.
struct Cancellation {
    /// The command's number in the inbox.
    fileprivate let number: Int
    fileprivate let author: String
    fileprivate let reply: CommandReply
    fileprivate let pending: [StoredBooking]
    fileprivate let confirmed: [StoredBooking]
    /// Cancelled already, and to be published again.
    fileprivate let unpublished: [StoredBooking]
}

extension LockedBookings {
    /// `booking.cancel`
    /// - Returns: `nil` if no such request is stored.
    mutating func decide(_ command: Received<BookingCancel>) -> Decision? {
        let id = command.message.requestID
        return self[id].map { decide(command, cancelling: [$0], of: .booking(id)) }
    }

    /// `booking.group_cancel`
    /// - Returns: `nil` if no such group is stored.
    mutating func decide(_ command: Received<GroupCancel>) -> Decision? {
        let id = command.message.groupID
        return members(of: id).map { decide(command, cancelling: $0, of: .group(id)) }
    }

    /// Allows all of the bookings to be cancelled, and frees their seats; or none.
    private mutating func decide<Command>(
        _ command: Received<Command>, cancelling bookings: [StoredBooking], of subject: Subject
    ) -> Decision {
        if let obstacle = obstacle(toCancelling: bookings, of: subject, by: command.publisher) {
            return .ends(obstacle.ignoring(command.ignored))
        }
        let confirmed = bookings.filter { $0.status == .confirmed }
        for booking in confirmed { flights.freeSeat(on: booking.flightID) }
        // A replica of 0.3 may have cancelled them, and died before it published that.
        let unpublished = bookings.filter { command.delivery.isRepeat && $0.status == .cancelled }
        return .cancels(
            Cancellation(
                number: command.delivery.id, author: command.author, reply: .done.ignoring(command.ignored),
                pending: bookings.filter { $0.status == .pending }, confirmed: confirmed, unpublished: unpublished))
    }

    private func obstacle(
        toCancelling bookings: [StoredBooking], of subject: Subject, by publisher: String?
    ) -> Execution? {
        guard bookings.allSatisfy({ $0.isVisible(to: publisher) }) else { return .reply(.notFound(subject)) }
        // `flight.cancel` may have rejected some members of a group, and left the others.
        let booked = bookings.filter { $0.status != .rejected }
        for booking in booked.isEmpty ? bookings : booked {
            guard let obstacle = obstacle(to: [.cancel], on: booking, by: publisher) else { continue }
            guard booked.isEmpty, case .done(var result) = obstacle else { return obstacle }
            result.isHarmless = true
            return .done(result)
        }
        return nil
    }
}

extension PostgresConnection {
    /// Stores cancellations of different bookings, except for their seats.
    /// - Returns: their results, by the commands' numbers.
    func store(
        _ cancellations: [Cancellation], _ locked: inout LockedBookings
    ) throws(PostgresError) -> [Int: CommandResult] {
        for cancellation in cancellations { requestCancellation(of: cancellation.pending, by: cancellation.author) }
        takePointsBack(of: cancellations.flatMap(\.confirmed))
        locked.update(try markCancelled(cancellations.flatMap { own in own.confirmed.map { ($0, own.author) } }))
        var results: [Int: CommandResult] = [:]
        for cancellation in cancellations {
            var result = CommandResult(cancellation.reply)
            result.cancelled = cancellation.confirmed.compactMap { locked[$0.requestID] }
            result.settled = result.cancelled + cancellation.unpublished
            results[cancellation.number] = result
        }
        return results
    }

    private func requestCancellation(of pending: [StoredBooking], by author: String) {
        if pending.isEmpty { return }
        enqueue(
            """
            UPDATE bookings SET cancel_requested = true, cancelled_by = coalesce(cancelled_by, \(author))
            WHERE number = ANY(\(pending.map(\.number))::bigint[])
            """)
    }
}
