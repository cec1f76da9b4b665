import CarameloContract

extension BookingClient {
    /// Books all requests of a group or none, and waits up to `timeout` until no booking is pending.
    ///
    /// After an error, the group may still be booked. Send the same group again: it is booked only once.
    /// - Returns: `answered` for a confirmed or rejected group, or `failed` if an id is invalid or already in use.
    /// - Throws: the errors of ``ask(_:timeout:)``.
    public func request(
        _ group: BookingGroup, timeout: Duration = .seconds(60)
    ) async throws(ClientError) -> Answer<GroupAnswer> {
        try Answer(await requestGroup(JSON.encode(group), timeout: timeout))
    }

    /// Replaces bookings of a trip with new bookings, and waits until no new booking is pending.
    ///
    /// After an error, the exchange may still take effect. Send the same exchange again: it is applied only once.
    /// - Parameters:
    ///   - exchange: the new requests, and the bookings that they replace.
    ///   - publisher: restricts a shared login to this publisher's trips and holds; see ``ask(_:of:timeout:)``.
    ///   - timeout: how long to wait for the outcomes.
    /// - Returns: `answered` if the new bookings are confirmed or rejected, or `failed` if nothing was stored.
    /// - Throws: the errors of ``ask(_:timeout:)``.
    public func exchange(
        _ exchange: TripExchange, of publisher: String? = nil, timeout: Duration = .seconds(60)
    ) async throws(ClientError) -> Answer<ExchangeAnswer> {
        let key = Self.key(RoutingKey.tripExchange, of: publisher)
        return try Answer(await ask(key, JSON.encode(exchange), timeout: timeout, takes: Self.hasNoPendingBooking))
    }

    /// Fetches all bookings of a trip, by following the pages of `query.trip`.
    /// - Parameters:
    ///   - query: identifies the trip by its group or by one of its bookings.
    ///   - publisher: restricts a shared login to this publisher's trips; see ``ask(_:of:timeout:)``.
    ///   - timeout: how long to wait for each page.
    /// - Returns: `answered` with the bookings of all pages, or `failed` with a refusal such as `not_found`.
    /// - Throws: the errors of ``ask(_:timeout:)``.
    public func trip(
        _ query: TripQuery, of publisher: String? = nil, timeout: Duration = .seconds(60)
    ) async throws(ClientError) -> Answer<TripBookings> {
        let key = Self.key(RoutingKey.queryTrip, of: publisher)
        var query = query
        var bookings: [BookingStatus] = []
        while true {
            let answer = try await ask(key, query, as: TripBookings.self, timeout: timeout)
            guard case .answered(let page) = answer else { return answer }
            guard let next = page.next else { return .answered(page.following(bookings)) }
            bookings += page.bookings
            query.after = next
        }
    }

    /// Whether the reply to a group or an exchange is final.
    static let hasNoPendingBooking: @Sendable ([UInt8]) -> Bool = { reply in
        let bookings = (try? JSON.object(reply))?["bookings"]?.array ?? []
        return !bookings.contains { $0.object?["status"]?.string == BookingLine.Status.pending.rawValue }
    }

    private static func key(_ plain: String, of publisher: String?) -> String {
        publisher.map { RoutingKey.own(plain, of: PublisherScope($0).name) } ?? plain
    }
}

extension TripBookings {
    /// The confirmed bookings, including those whose flights have departed. Pending, rejected, cancelled and replaced
    /// bookings are excluded.
    public var confirmed: [BookingOutcome] {
        bookings.compactMap { booking in
            guard case .decided(let outcome) = booking, outcome.status == .confirmed else { return nil }
            return outcome
        }
    }
}

extension BookingRequest {
    /// Creates a new request for the passenger of an existing booking, for use in a `TripExchange`. The request copies
    /// the booking's destination, flight, pet, promotion and contact details.
    ///
    /// The initializer fails if the booking lacks a required field, because the field was invalid or has been erased.
    public init?(requestID: String, copying booking: BookingOutcome) {
        guard let name = booking.passengerName, let age = booking.passengerAge, let email = booking.email,
            let destination = booking.destination
        else { return nil }
        self.init(
            requestID: requestID, passengerName: name, passengerAge: age, email: email, destination: destination,
            hasPet: booking.hasPet ?? false, hasPromotion: booking.hasPromotion ?? false, flightID: booking.flightID)
        phone = booking.phone
        language = booking.language
    }
}
