import CarameloAMQP
import CarameloContract

/// Decides what an erasure does with a dead letter.
struct ErasureRules: Sendable {
    enum Verdict: Equatable {
        /// The letter is not the person's, or belongs to a booking that the erasure has kept.
        case ignore
        case purge
        /// The letter may also concern other people or a later order, so it stays and is named in the reply.
        case report
    }

    /// The address of the command, and the erased bookings.
    private let person: PersonMatcher
    /// The same, and every address that an erased booking has had.
    private let anyAddress: PersonMatcher
    private let erasedBookings: PersonMatcher
    private let keptBookings: PersonMatcher
    private let isAddressShared: Bool
    private let decidedAt: Timestamp

    /// The commands that bring their own passengers, even if they reuse the id of another booking.
    private static let sales = [
        RoutingKey.bookingRequest, RoutingKey.bookingGroup, RoutingKey.bookingRecord, RoutingKey.tripExchange,
    ]

    init(_ erasure: CustomerForgotten) {
        let erased = (erasure.emptied ?? []) + (erasure.erasedBefore ?? [])
        let upcoming = erasure.isForced == true ? [] : erasure.upcoming ?? []
        person = PersonMatcher(erasure.email, bookings: erased)
        anyAddress = PersonMatcher(erasure.email, bookings: erased, hashes: erasure.addresses ?? [])
        erasedBookings = PersonMatcher("", bookings: erased)
        keptBookings = PersonMatcher("", bookings: upcoming + (erasure.pending ?? []))
        isAddressShared = erasure.isAddressShared == true
        decidedAt = erasure.decidedAt ?? .latest
    }

    /// - Parameters:
    ///   - versions: the letter's deliveries and edits.
    ///   - texts: its error texts, and the reasons in its history.
    ///   - failedAt: when its message first failed.
    func verdict(on versions: [AMQPMessage], texts: [String], routingKey: String, failedAt: Timestamp) -> Verdict {
        func matches(_ matcher: PersonMatcher) -> Bool {
            texts.contains { matcher.occurs(in: Array($0.utf8)) } || versions.contains(where: matcher.occurs)
        }
        guard matches(anyAddress), !matches(keptBookings) else { return .ignore }
        let route = RouteTable.find(routingKey)?.route
        let namesStoredBookings = route.map { !Self.sales.contains($0.key) } ?? false
        let hasErasedBooking = matches(erasedBookings)
        let hasOtherBooking = versions.contains { person.hasOtherBooking(in: $0.body) }
        // Like a shared address, a former address may be an agency's or a stranger's.
        if !hasErasedBooking, isAddressShared || !matches(person) {
            return namesStoredBookings && hasOtherBooking ? .ignore : .report
        }
        // A later message may be a new order. It is reported instead of ignored, because clocks can differ.
        if failedAt > decidedAt { return .report }
        // A command with the person's address and unknown ids is the person's own, and was never stored. The services
        // only send messages about stored bookings, so an unknown id there belongs to somebody else.
        if hasOtherBooking, hasErasedBooking || route?.senders.isEmpty == true { return .report }
        // Another address in a message about the person's booking is a former or an intended address of that booking.
        if hasErasedBooking, namesStoredBookings { return .purge }
        // Under a shared address, a sale that reuses an erased booking's id may be another customer's order.
        if isAddressShared, route != nil { return .report }
        return versions.contains { person.hasOtherAddress(in: $0.body) } ? .report : .purge
    }
}
