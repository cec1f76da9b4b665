import CarameloContract

/// A flight's availability, as the pages and the assistant show it.
extension Flight {
    /// The seats that are neither taken nor held.
    package var availableSeats: Int { seatsFree ?? seats - seatsTaken }

    /// Whether `sale_ends_at` has passed.
    package var hasSaleEnded: Bool { saleEndsAt.map { $0 <= .now } ?? false }

    /// Whether pricing has yet to price a new flight.
    package var awaitsPrice: Bool { status == .scheduled && totalPrice == nil }

    /// Whether this many seats can be booked now.
    package func canSell(seats count: Int) -> Bool {
        status != .cancelled && status != .departed && !hasSaleEnded && !awaitsPrice && availableSeats >= count
    }
}
