import CarameloClient
import CarameloContract
import CarameloHistory
import CarameloLanguages

/// A trip as `query.trip` returns it, with the current times of its flights.
struct BookedTrip: Sendable {
    let groupID: String?
    /// By booking number, including cancelled, replaced and rejected bookings.
    let bookings: [BookingSummary]
    /// The flights that a passenger can no longer take in their order.
    var outOfOrder: [FlightConflict]?
    /// The time that decides which flights have departed.
    var now = Timestamp.now

    var confirmed: [BookingSummary] { bookings.filter(\.isConfirmed) }

    func hasDeparted(_ booking: BookingSummary) -> Bool { booking.details.departsAt.map { $0 <= now } ?? false }

    /// ` of group family-7`; empty for a trip without a group.
    var ofGroup: String { groupID.map { " of group \($0.printable)" } ?? "" }

    /// `, sold by shop-7`. The seller has taken the payment, and so usually makes the refund.
    var soldBy: String { bookings.compactMap(\.outcome?.publisher).first.map { ", sold by \($0.printable)" } ?? "" }
}

extension BookingSummary {
    var isConfirmed: Bool { outcome?.status == .confirmed }

    /// Whether the booking was cancelled without a replacement.
    var isCancelledWithoutReplacement: Bool { outcome?.standing == .cancelled }
}

extension [BookingSummary] {
    /// `Pedro Gil (14), Eva Gil (15)`
    var namesAndNumbers: String {
        let limit = 8
        let rest = count > limit ? " and \(count - limit) more" : ""
        return prefix(limit).map { "\($0.name ?? "booking") (\($0.number))" }.joined(separator: ", ") + rest
    }

    /// The ids of the bookings' flights, each once.
    var flightIDs: [String] { compactMap(\.details.flightID).distinct }
}

extension QueryClient {
    /// Adds the flights to a reply, as far as they can be looked up.
    func complete(_ trip: TripBookings) async -> BookedTrip {
        BookedTrip(groupID: trip.groupID, bookings: await summaries(of: trip.bookings), outOfOrder: trip.outOfOrder)
    }
}
