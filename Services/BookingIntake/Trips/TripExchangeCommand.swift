import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// `trip.exchange`: books new requests all or none, like a group, and cancels the bookings that they replace,
/// unless `flight.cancel` has already done so. An accepted exchange gets its reply when its last booking is priced.
struct TripExchangeCommand: OrderedCommand {
    static let route = RouteTable.routes.tripExchange
    let received: Received<TripExchange>

    private static let reused = CommandReply.failed(
        .requestIDReused, "a request_id is repeated in the exchange, or is already in use")

    private var requests: [ReceivedRequest] { message.requests.map(\.request) }

    var waitsForRequest: Bool { message.waitForRequest ?? true }

    var accessSet: AccessSet {
        AccessSet(
            writes: message.requests.map { .booking($0.replaces) }, creates: requests.map { .booking($0.requestID) },
            seats: .exchanged(for: requests.map(\.contents.flightID)))
    }

    func execute(in work: inout UnitOfWork, on connection: isolated PostgresConnection) throws(PostgresError)
        -> Execution
    {
        if !work.state.bookings(of: accessSet.creates).isEmpty { return try replyToDuplicate(in: work, on: connection) }
        guard message.problems.isEmpty else { return .reply(.invalid(message.problems)) }
        let pairs: [(replaced: Booking, request: ReceivedRequest)]
        do { pairs = try work.state.exchange(message, by: received.publisher) } catch { return Execution(error) }
        let replaced = pairs.map(\.replaced)
        let publisher = replaced[0].publisher ?? received.sender
        let new = pairs.map {
            NewBooking(
                request: $0.request, publisher: publisher, author: received.author,
                hasNameInKey: received.publisher != nil, formerEmail: $0.replaced.email)
        }
        guard let inserted = try Insertion.insertAllOrNone(new, work.sale, on: connection) else {
            return .reply(Self.reused)
        }

        let party = inserted.map { Sale.Request($0, holder: received.sender) }
        let seats = work.state.seats
        var sale = try SeatSale.begin(
            to: party, of: { seats }, replacing: replaced.map(\.number), logger: work.logger, on: connection)
        let isBooked = sale.decide(party, replacing: replaced, keepingFares: message.keepsFare)
        work.state.seats = sale.seats
        try SeatSale.storeExceptSeats(sale, on: connection)

        var result = CommandResult()
        result.requested = try ExchangeRows.store(
            message.id, of: replaced, for: inserted.map(\.booking), isBooked: isBooked, on: connection)
        if isBooked {
            CustomerRows.register(of: result.requested, on: connection)
            let seated = work.rows(of: replaced.filter { !$0.hasLostSeat })
            CustomerRows.takePointsBack(of: seated, on: connection)
            result.cancelled = try CancellationRows.markCancelled(
                seated.map { ($0, received.author) }, on: connection)
        }
        result.outcomesToPublish = isBooked ? result.cancelled : result.requested
        result.exchange = try exchangeReply(with: result.requested, in: work, on: connection)
        return .done(result)
    }

    /// Handles an exchange that uses a stored request id. A duplicate publishes nothing, and gets the current state of
    /// its bookings. Any other such exchange is refused.
    private func replyToDuplicate(in work: UnitOfWork, on connection: isolated PostgresConnection) throws(PostgresError)
        -> Execution
    {
        let stored = try GroupRows.members(ofGroups: [message.id], on: connection)[message.id] ?? []
        let isDuplicate = stored.elementsEqual(message.requests) { row, replacement in
            // The stored hash covers the request as it was sent. After an erasure the columns are compared instead, and
            // they include the values that the request inherited from the replaced booking.
            let continued = work.state.bookings[replacement.replaces].map(replacement.request.continuing)
            let matches = replacement.request.matches(row) || continued?.matches(row) == true
            return row.requestID == replacement.request.requestID && row.replaces == replacement.replaces
                && matches && row.booking.isVisible(to: received.publisher)
        }
        guard isDuplicate else { return .reply(Self.reused) }
        var result = CommandResult()
        result.exchange = try exchangeReply(with: stored, in: work, on: connection)
        return .done(result)
    }

    /// The state of the exchange. While it is pending, the sender's address is stored for the final reply.
    private func exchangeReply(
        with bookings: [StoredBooking], in work: UnitOfWork,
        on connection: isolated PostgresConnection
    ) throws(PostgresError) -> ExchangeAnswer {
        if bookings.hasPending { GroupReplies.store([(message.id, delivery)], on: connection) }
        let groupID = work.state.bookings(of: accessSet.writes).first?.groupID
        let trip = try GroupRows.trips(of: bookings.map(\.booking), on: connection).values.first
        return ExchangeAnswer(bookings, inGroup: groupID, trip: trip)
    }
}

extension TripExchange {
    /// The key of the exchange in the table `groups`. It cannot collide with a `group_id`, which never contains a
    /// space.
    fileprivate var id: String { "exchange " + requests[0].request.requestID }
}
