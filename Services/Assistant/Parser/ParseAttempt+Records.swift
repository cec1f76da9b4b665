/// Parses questions about a single customer, booking or flight.
///
/// A parsing method sets `matchesTopic` if the question has its topic, and consumes the terms that its request accounts
/// for. A question is understood only if no term remains.
extension ParseAttempt {
    /// Parses a question about one customer.
    mutating func customer() -> Request? {
        guard let email = consume(limit: 1, where: { $0.email != nil }).first?.email else { return nil }
        // The reply to the customer query counts the bookings, but does not list them.
        let isCount = consume(.number, .total)
        matchesTopic = question.has(.points) || isCount || !question.has(.booking, .flight, .ticket, .travel, .amount)
        consume(.customers, .people, .points, .booking, .ticket, .flight, .travel, .status, .summary, .user, .making)
        consume(.available, .bringing, .selling)
        if question.has(.points) { consume(.amount) }
        return .customer(email: email)
    }

    /// Parses a question about one booking.
    mutating func booking() -> Request? {
        guard nounBeforeID?.has(.booking) ?? true, let id = consumeID() else { return nil }
        matchesTopic = (nounBeforeID ?? question.terms).has(.booking, .ticket)
        consume(.booking, .ticket, also: .with)
        consume(.status, .price, .amount, .total, .cancelled, .rejected, .how, .list, .user, .number, .making, .summary)
        consume(.flight, .travel, .place, .destinations, .departure, .will)
        if question.has(.flight, .departure, .travel) { consume(.when) }
        return .booking(id: id)
    }

    /// Parses a question about one flight.
    mutating func flight() -> Request? {
        guard nounBeforeID?.has(.flight) ?? true, let id = consumeID() else { return nil }
        matchesTopic = (nounBeforeID ?? question.terms).has(.flight, .seats, .departure, .full)
        consume(.flight, .seats, also: .with)
        consume(.full, .available, .departure, .when, .status, .number, .place, .destinations, .travel, .how, .will)
        consume(.day, .total, .selling, .making, .user, .summary)
        // The reply has the number of taken seats, but neither the passengers nor the number of cancellations.
        if question.has(.number) { consume(.people, .booking) } else { consume(.cancelled) }
        if question.has(.number, .available) { consume(.ticket) }
        if question.has(.seats) { consume(.amount, .booking) }
        return .flight(id: id)
    }

    private mutating func consumeID() -> String? {
        consume(limit: 1) { $0.id != nil && (Preposition.neutral.contains($0.preposition) || $0.preposition == .with) }
            .first?.id
    }

    /// The last term before the id that is about a booking or a flight, or nil if there is no such term.
    private var nounBeforeID: [Term]? {
        question.terms.prefix { $0.id == nil }.last { $0.isAbout(.booking, .flight) }.map { [$0] }
    }
}
