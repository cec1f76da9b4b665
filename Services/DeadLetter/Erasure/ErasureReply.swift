import CarameloContract

/// The reply to `customer.forget`: a `CommandReply` whose lists are truncated to fit into a message.
struct ErasureReply: Encodable {
    static let maxLetters = 500
    private static let maxBookings = 200
    private static let maxRelated = 50

    private let reply: CommandReply
    /// The names of the lists that are incomplete.
    private var cut: [String] = []
    /// The report to booking-intake; nil if anything remains of the searched bookings.
    private(set) var completion: ErasureCompleted?

    private enum CodingKeys: CodingKey { case cut }

    init(_ person: CustomerForgotten, purged: Int, letters: [LetterID]) {
        var reply = CommandReply.forgotten(
            bookings: person.bookings, letters: letters.prefix(Self.maxLetters).map(\.description).sorted())
        reply.upcoming = person.upcoming.map { Array($0.prefix(Self.maxBookings)) }
        reply.pending = person.pending.map { Array($0.prefix(Self.maxBookings)) }
        reply.related = person.related.map { Array($0.prefix(Self.maxRelated)) }
        // A waiting message of release 1.4 has no author, and does not name the erased bookings.
        reply.requestIDs = person.by == nil ? nil : person.emptied ?? []
        reply.purged = purged
        self.reply = reply
        let lacksBookings = person.emptied.map { $0.count < person.bookings } ?? false
        // Release 2.0 sends only the ids for the reply.
        let isPartial = person.erasure == nil ? lacksBookings : person.firstBooking != nil
        if letters.count > Self.maxLetters || isPartial { cut.append("letters") }
        if lacksBookings { cut.append("request_ids") }
        if reply.upcoming != person.upcoming { cut.append("upcoming") }
        if reply.pending != person.pending { cut.append("pending") }
        if reply.related != person.related { cut.append("related") }
        let kept = [person.isForced == true ? nil : person.upcoming, person.pending, person.related]
        guard let erasure = person.erasure, person.isPreview != true, person.purged == nil, letters.isEmpty,
            kept.allSatisfy({ $0?.isEmpty != false })
        else { return }
        completion = ErasureCompleted(erasure: erasure, purged: purged, firstBooking: person.firstBooking)
    }

    func encode(to encoder: any Encoder) throws {
        try reply.encode(to: encoder)
        var container = encoder.container(keyedBy: CodingKeys.self)
        if !cut.isEmpty { try container.encode(cut, forKey: .cut) }
    }
}
