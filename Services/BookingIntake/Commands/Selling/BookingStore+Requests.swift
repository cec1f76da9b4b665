import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// The requests of a batch, as they are stored now.
struct Acceptances: Sendable {
    /// By request id.
    var bookings: [String: StoredBooking] = [:]
    /// The ids of the deliveries that created a booking.
    var creators: Set<Int> = []
    /// The ids of the deliveries whose request id belongs to another request.
    var conflicts: Set<Int> = []
}

extension BookingStore {
    /// Stores the new requests, takes their seats, and stores the reply addresses of pending ones. This is one
    /// transaction, or one statement if no request wants a seat, a firm price or a reply.
    func accept(_ entries: [Requests.Entry], lockWait: Duration) async throws -> Acceptances {
        if entries.isEmpty { return Acceptances() }
        let first = Dictionary(entries.map { ($0.message.requestID, $0) }, uniquingKeysWith: { first, _ in first })
        let creators = first.mapValues(\.delivery.id)
        let distinct = first.values.map {
            NewBooking(
                request: sale.validated($0.message), publisher: $0.sender,
                hasReplyAddress: ReplyAddress($0.delivery) != nil)
        }
        let wantsReplies = entries.contains { $0.delivery.message.replyTo != nil }
        let accept: @Sendable (isolated PostgresConnection) throws(PostgresError) -> Acceptances = { connection in
            var acceptances = Acceptances()
            let new = try connection.insert(distinct)
            for booking in new {
                acceptances.bookings[booking.requestID] = booking
                if let creator = creators[booking.requestID] { acceptances.creators.insert(creator) }
            }
            let duplicates = distinct.map(\.request.requestID).filter { acceptances.bookings[$0] == nil }
            if !duplicates.isEmpty {
                let named: PostgresStatement = "request_id = ANY(\(duplicates)::text[])"
                // The lock keeps a booking from being settled before its reply address is stored.
                if wantsReplies {
                    connection.enqueue(
                        "SELECT FROM bookings WHERE \(named) AND status = 'pending' ORDER BY number FOR UPDATE")
                }
                let stored = try connection.bookings(where: named)
                for booking in stored { acceptances.bookings[booking.requestID] = booking }
            }
            for entry in entries where !acceptances.creators.contains(entry.delivery.id) {
                guard let booking = acceptances.bookings[entry.message.requestID],
                    try !connection.isDuplicate(entry.message, from: entry.sender, of: booking)
                else { continue }
                acceptances.conflicts.insert(entry.delivery.id)
            }
            // Seats go by arrival. The booking numbers of a batch follow the request ids instead.
            let arrivals = entries.filter { $0.message.needsSale && acceptances.creators.contains($0.delivery.id) }
            let parties = arrivals.compactMap { acceptances.bookings[$0.message.requestID] }.map { [$0] }
            for booking in try connection.seat(parties, logger: logger) {
                acceptances.bookings[booking.requestID] = booking
            }
            try connection.storeReplyAddresses(Self.waiting(entries, acceptances))
            return acceptances
        }
        let isOneStatement = !wantsReplies && !entries.contains(where: \.message.needsSale)
        let acceptances =
            try await isOneStatement
            ? inStatements(lockWait: lockWait, accept) : inTransaction(lockWait: lockWait, accept)
        if let highest = acceptances.bookings.values.lazy.map(\.booking.number).max() { witness.saw(booking: highest) }
        return acceptances
    }

    /// The senders that want a reply and whose bookings are pending.
    private static func waiting(
        _ entries: [Requests.Entry], _ acceptances: Acceptances
    ) -> [(booking: Int, address: ReplyAddress)] {
        entries.compactMap { entry in
            guard let address = ReplyAddress(entry.delivery),
                let booking = acceptances.bookings[entry.message.requestID],
                booking.status == .pending, !acceptances.conflicts.contains(entry.delivery.id)
            else { return nil }
            return (booking.number, address)
        }
    }
}

extension ReceivedRequest {
    /// Whether a seat or a price must be checked after the request is inserted.
    fileprivate var needsSale: Bool { contents.flightID != nil || contents.expectedTotal != nil }
}
