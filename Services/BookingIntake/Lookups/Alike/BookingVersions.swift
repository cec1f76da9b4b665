import CarameloContract

/// A booking with the values that it has had through all of its moves, corrections and exchanges.
struct BookingVersions {
    let booking: AlikeAnswer.Booking
    /// The booking that has taken its place; nil unless it has been exchanged.
    let replacement: AlikeAnswer.Booking?
    /// The values before each change and exchange.
    let former: [Ticket]

    /// - Parameters:
    ///   - replacements: in the order of the exchanges. The last one is rejected if its flight was cancelled before it
    ///     was confirmed.
    ///   - changes: by booking number.
    init(_ booking: AlikeAnswer.Booking, replacements: [AlikeAnswer.Booking], changes: [Int: [ChangeDetails]]) {
        self.booking = booking
        replacement = replacements.last { $0.status != .rejected }
        let present = (replacement ?? booking).ticket
        former = ([booking] + replacements).flatMap { booking -> [Ticket] in
            let versions = changes[booking.number, default: []].map { booking.ticket.before($0) }
            return versions + [booking.ticket, booking.original ?? booking.ticket]
        }.filter { $0 != present }
    }

    var present: AlikeAnswer.Booking { replacement ?? booking }

    /// The values that are closest to a ticket.
    func closest(to ticket: Ticket) -> Ticket { ticket.closest(to: present.ticket, orAnyOf: former) }
}

extension Ticket {
    fileprivate func before(_ change: ChangeDetails) -> Ticket {
        var ticket = self
        ticket.name = change.before?.passengerName ?? name
        ticket.email = change.before?.email ?? email
        if change.after?.flightID != nil { ticket.flight = change.before?.flightID }
        return ticket
    }
}

extension AlikeAnswer.Result {
    /// Adds the replacements of bookings to the result of a ticket.
    /// - Returns: the bookings as the result lists them.
    mutating func list(_ bookings: some Sequence<BookingVersions>, for ticket: Ticket) -> [AlikeAnswer.Booking] {
        var listed: [AlikeAnswer.Booking] = []
        for versions in bookings {
            var booking = versions.booking
            let closest = versions.closest(to: ticket)
            if closest != versions.present.ticket { booking.closest = closest }
            if let replacement = versions.replacement {
                replacements = (replacements ?? [:]).merging([booking.requestID: replacement]) { $1 }
            }
            listed.append(booking)
        }
        return listed
    }
}
