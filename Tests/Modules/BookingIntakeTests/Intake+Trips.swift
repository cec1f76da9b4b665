import CarameloContract
import CarameloRuntime
import CarameloSupport

/// Ana and Teo fly `out` on 10 January and `back` on 20 January, as the group `g` of the publisher `tests`.
enum Family {
    static let outward = ["ana-out", "teo-out"]
    static let homeward = ["ana-back", "teo-back"]
    static let all = outward + homeward

    /// - Parameter id: begins with the passenger's name.
    static func request(_ id: String, on flight: String) -> BookingRequest {
        BookingRequest(
            requestID: id, passengerName: String(id.prefix(3)), passengerAge: 30, email: "ana@example.com",
            destination: "San Andrés", flightID: flight)
    }

    /// An exchange of bookings for bookings on a flight. The new ids end with the suffix.
    static func exchange(
        _ ids: [String], to flight: String, suffix: String = "2", _ edit: (inout BookingRequest) -> Void = { _ in }
    ) -> SampleMessage {
        let replacements = ids.map { id in
            var new = request(id + suffix, on: flight)
            edit(&new)
            return TripExchange.Replacement(of: id, with: new)
        }
        return SampleMessage("trip.exchange.tests", JSON.encode(TripExchange(requests: replacements)))
    }

    static var group: SampleMessage {
        let requests = outward.map { request($0, on: "out") } + homeward.map { request($0, on: "back") }
        return SampleMessage("booking.group", JSON.encode(BookingGroup(groupID: "g", requests: requests)))
    }
}

extension Intake {
    /// Books the ``Family``. Its outward flight is then full.
    func bookFamily() async throws {
        try await offer("out", day: 10, seats: 2)
        try await offer("back", day: 20)
        try await price(handle(Family.group))
    }

    func trip(_ query: TripQuery = TripQuery(groupID: "g")) async throws -> [BookingOutcome] {
        let page = try await handle(SampleMessage("query.trip", JSON.encode(query))).answer(as: TripBookings.self)
        return page.bookings.compactMap { if case .decided(let outcome) = $0 { outcome } else { nil } }
    }

    /// The flight of each confirmed booking of the ``Family``, by request id.
    func familyFlights() async throws -> [String: String?] {
        Dictionary(
            uniqueKeysWithValues: try await trip().filter { $0.status == .confirmed }.map {
                ($0.requestID, $0.flightID)
            })
    }

    /// Handles an exchange and its prices.
    @discardableResult
    func exchange(_ message: SampleMessage) async throws -> ExchangeAnswer {
        let disposition = try await handle(message)
        return try await (price(disposition).first ?? disposition).answer(as: ExchangeAnswer.self)
    }

    func depart(_ flight: String) async throws {
        try await execute("UPDATE flights SET departs_at = now() - interval '1 hour' WHERE flight_id = '\(flight)'")
    }
}

extension SampleMessage {
    init(_ change: TripChange, key: String = "trip.change.tests") { self.init(key, JSON.encode(change)) }

    init(cancelling ids: [String], key: String = "trip.cancel") {
        self.init(key, JSON.encode(TripCancel(requestIDs: ids)))
    }
}
