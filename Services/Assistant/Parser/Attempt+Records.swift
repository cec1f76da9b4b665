/// Questions about one customer, booking or flight.
extension Attempt {
    mutating func customer() -> Request? {
        guard let email = take(limit: 1, where: { $0.email != nil }).first?.email else { return nil }
        // The reply counts bookings and doesn't list them.
        let isCount = take(.number, .total)
        isMeant = reading.has(.points) || isCount || !reading.has(.booking, .flight, .ticket, .travel, .amount)
        take(.customers, .people, .points, .booking, .ticket, .flight, .travel, .status, .summary, .asker, .making)
        take(.available, .bringing, .selling)
        if reading.has(.points) { take(.amount) }
        return .customer(email: email)
    }

    mutating func booking() -> Request? {
        guard nounBeforeID?.has(.booking) != false, let id = takeID() else { return nil }
        isMeant = (nounBeforeID ?? reading.terms).has(.booking, .ticket)
        take(.booking, .ticket, also: .with)
        take(.status, .price, .amount, .total, .cancelled, .rejected, .how, .list, .asker, .number, .making, .summary)
        take(.flight, .travel, .place, .destinations, .departure, .will)
        if reading.has(.flight, .departure, .travel) { take(.when) }
        return .booking(id: id)
    }

    mutating func flight() -> Request? {
        guard nounBeforeID?.has(.flight) != false, let id = takeID() else { return nil }
        isMeant = (nounBeforeID ?? reading.terms).has(.flight, .seats, .departure, .full)
        take(.flight, .seats, also: .with)
        take(.full, .available, .departure, .when, .status, .number, .place, .destinations, .travel, .how, .will)
        take(.day, .total, .selling, .making, .asker, .summary)
        // The reply knows how many seats are taken, but not by whom, nor how many were given back.
        if reading.has(.number) { take(.people, .booking) } else { take(.cancelled) }
        if reading.has(.number, .available) { take(.ticket) }
        if reading.has(.seats) { take(.amount, .booking) }
        return .flight(id: id)
    }

    private mutating func takeID() -> String? {
        take(limit: 1) { $0.id != nil && (Link.plain.contains($0.link) || $0.link == .with) }.first?.id
    }

    /// The last word before the id that says what it belongs to; nil if there is none.
    private var nounBeforeID: [Term]? {
        reading.terms.prefix { $0.id == nil }.last { $0.isAbout(.booking, .flight) }.map { [$0] }
    }
}
