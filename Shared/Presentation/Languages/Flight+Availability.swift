import CarameloContract

/// A flight's availability, as the pages and the assistant show it.
extension Flight {
    /// The seats that are neither taken nor held. Replies from release 0.4 or earlier lack `seatsFree`.
    package var availableSeats: Int { seatsFree ?? seats - seatsTaken }

    /// Whether `sale_ends_at` has passed.
    package var hasSaleEnded: Bool { saleEndsAt.map { $0 <= .now } ?? false }

    /// Whether pricing has yet to price a new flight. Replies from release 0.4 or earlier have no price either.
    package var awaitsPrice: Bool { status == .scheduled && totalPrice == nil && seatsFree != nil }

    /// Whether this many seats can be booked now.
    package func canSell(seats count: Int) -> Bool {
        status != .cancelled && status != .departed && !hasSaleEnded && !awaitsPrice && availableSeats >= count
    }
}
