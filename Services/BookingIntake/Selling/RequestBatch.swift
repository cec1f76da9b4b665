import CarameloAMQP
import CarameloContract
import CarameloPostgres
import CarameloRuntime
import Logging

/// A batch of requests with their bookings. The methods are the steps of its transaction, in order.
struct RequestBatch: Sendable {
    enum Kind { case new, duplicate, reusedID }

    private let entries: [Requests.Entry]
    /// The bookings in their current state, by request id.
    private(set) var bookings: [String: StoredBooking]
    /// The kinds of the requests that are no duplicates, by delivery id.
    private var kinds: [Int: Kind] = [:]

    func kind(of entry: Requests.Entry) -> Kind { kinds[entry.delivery.id] ?? .duplicate }

    /// Inserts the first request with each new id.
    init(inserting entries: [Requests.Entry], _ settings: SaleSettings, on connection: isolated PostgresConnection)
        throws(PostgresError)
    {
        self.entries = entries
        var seen: Set<String> = []
        let distinct = entries.filter { seen.insert($0.message.requestID).inserted }
        let requests = distinct.map {
            NewBooking(
                request: $0.message, publisher: $0.sender, author: $0.delivery.login,
                hasNameInKey: $0.publisher != nil, hasReplyAddress: ReplyAddress($0.delivery) != nil)
        }
        bookings = try Insertion.insert(requests, settings, on: connection)
        for entry in distinct where bookings[entry.message.requestID] != nil { kinds[entry.delivery.id] = .new }
    }

    /// Reads the bookings of the other requests, and distinguishes duplicates from reused ids.
    mutating func compareWithStored(on connection: isolated PostgresConnection) throws(PostgresError) {
        let others = entries.filter { kind(of: $0) != .new }
        let storedIDs = others.map(\.message.requestID).filter { bookings[$0] == nil }
        if !storedIDs.isEmpty {
            let named: PostgresStatement = "request_id = ANY(\(storedIDs)::text[])"
            // The lock keeps a booking from being confirmed before its reply address is stored.
            if entries.contains(where: { $0.delivery.message.replyTo != nil }) {
                connection.enqueue(
                    "SELECT FROM bookings WHERE \(named) AND status = 'pending' ORDER BY number FOR UPDATE")
            }
            for booking in try BookingRows.select(where: named, on: connection) {
                bookings[booking.requestID] = booking
            }
        }
        for entry in others {
            guard let booking = bookings[entry.message.requestID],
                try !Duplicates.isDuplicate(entry.message, from: entry.sender, of: booking, on: connection)
            else { continue }
            kinds[entry.delivery.id] = .reusedID
        }
    }

    /// Seats are assigned in the order of arrival. The booking numbers do not reflect that order, because a batch is
    /// inserted in the order of its request ids.
    mutating func sellSeats(logger: Logger, on connection: isolated PostgresConnection) throws(PostgresError) {
        let arrivals = entries.filter { kind(of: $0) == .new }.compactMap { bookings[$0.message.requestID] }
        let parties = arrivals.filter {
            $0.flightID != nil || $0.promisedTotal != nil || $0.request.destinationOffer != nil
                || $0.request.isPromotionWithheld
        }.map { [$0] }
        for booking in try SeatSale.sell(parties, logger: logger, on: connection) {
            bookings[booking.requestID] = booking
        }
    }

    /// The reply addresses of the requests whose bookings are pending.
    var waitingSenders: [(booking: Int, address: ReplyAddress)] {
        entries.compactMap { entry in
            guard let address = ReplyAddress(entry.delivery), let booking = bookings[entry.message.requestID],
                booking.status == .pending, kind(of: entry) != .reusedID
            else { return nil }
            return (booking.number, address)
        }
    }
}
