import CarameloClient
import CarameloContract
import CarameloHistory
import CarameloLanguages

/// A trip as `query.trip` returns it, with the current times of its flights.
struct BookedTrip: Sendable {
    let groupID: String?
    /// The bookings in the order of their numbers, including cancelled, replaced and rejected bookings.
    let bookings: [BookingSummary]
    /// The flights that a passenger can no longer take in their order.
    var outOfOrder: [FlightConflict]?
    /// The current time, which determines whether a flight has departed.
    var now = Timestamp.now

    var confirmed: [BookingSummary] { bookings.filter(\.isConfirmed) }

    /// The confirmed bookings, and the bookings that have lost their seats and can be rebooked.
    var movable: [BookingSummary] { bookings.filter { $0.isConfirmed || $0.awaitsRebooking } }

    /// A cancelled flight never departs.
    func hasDeparted(_ booking: BookingSummary) -> Bool {
        !booking.awaitsRebooking && booking.details.departsAt.map { $0 <= now } == true
    }

    /// A suffix such as ` of group family-7`; empty for a trip without a group.
    var ofGroup: String { groupID.map { " of group \($0.printable)" } ?? "" }

    /// A suffix such as `, sold by shop-7`. It is shown because the publisher has taken the payment, and usually makes
    /// the refund.
    var soldBy: String {
        guard let publisher = bookings.compactMap(\.outcome?.publisher).first else { return "" }
        return publisher == Broker.ownName ? ", sold on the command line" : ", sold by \(publisher.printable)"
    }
}

extension BookingSummary {
    var isConfirmed: Bool { outcome?.status == .confirmed }

    var awaitsRebooking: Bool { outcome?.awaitsRebooking == true }

    /// False for a booking that an exchange has replaced.
    var isCancelledWithoutReplacement: Bool { outcome?.displayStatus == .cancelled }
}

extension [BookingSummary] {
    /// The first passengers with their booking numbers, such as `Pedro Gil (14), Eva Gil (15)`.
    var namesAndNumbers: String {
        let limit = 8
        let rest = count > limit ? " and \(count - limit) more" : ""
        return prefix(limit).map { "\($0.name ?? "booking") (\($0.number))" }.joined(separator: ", ") + rest
    }

    /// The ids of the bookings' flights, each once.
    var flightIDs: [String] { compactMap(\.details.flightID).distinct }
}

extension QueryClient {
    /// Completes the reply to `query.trip` with the flights that can be looked up.
    func complete(_ trip: TripBookings) async -> BookedTrip {
        BookedTrip(groupID: trip.groupID, bookings: await summaries(of: trip.bookings), outOfOrder: trip.outOfOrder)
    }
}
