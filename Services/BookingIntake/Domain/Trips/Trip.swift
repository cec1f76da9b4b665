import CarameloContract

/// A group, or a booking without a group, together with the bookings that have replaced them.
struct Trip {
    enum ID: Hashable {
        case group(String)
        case single(firstNumber: Int)
    }

    /// All bookings of the trip, including the cancelled bookings.
    let bookings: [Booking]
    private let byRequestID: [String: Booking]

    init(_ bookings: [Booking]) {
        self.bookings = bookings
        byRequestID = Dictionary(bookings.map { ($0.requestID, $0) }, uniquingKeysWith: { first, _ in first })
    }

    /// The bookings that have a seat.
    var seated: [Booking] { bookings.filter { $0.status == .confirmed || $0.status == .pending } }

    /// The departure time with which a leg was first sold, which determines the leg's position in the trip. The current
    /// departure times are unsuitable, because a delay or an exchange may have reversed their order.
    func soldDeparture(of booking: Booking) -> Timestamp? {
        var first = booking
        while let replaced = first.replaces.flatMap({ byRequestID[$0] }) { first = replaced }
        return first.confirmedDeparture
    }
}

extension Booking {
    var tripID: Trip.ID { groupID.map(Trip.ID.group) ?? .single(firstNumber: tripStart ?? number) }
}

extension [Booking] {
    /// Refuses a command whose bookings belong to different trips.
    /// - Parameter field: the field of the command that names the bookings.
    func requireOneTrip(namedIn field: String) throws(DecisionError) {
        guard let other = first(where: { $0.tripID != self[0].tripID }) else { return }
        let problem = "must name bookings of one trip, but \(self[0].requestID) and \(other.requestID) are in two trips"
        throw .refused(.invalid([Problem(field: field, problem: problem, code: .notAllowed)]))
    }

    /// Refuses a change of name for bookings that belong to different passengers.
    func requireOneName() throws(DecisionError) {
        if Set(compactMap(\.passengerName)).count <= 1 { return }
        let problem = "can be set only for bookings that have the same name"
        throw .refused(.invalid([Problem(field: "passenger_name", problem: problem, code: .notAllowed)]))
    }
}
