import CarameloContract

/// A flight with its seats and its prices. Searches, quotes, holds and bookings all read flights through this type.
struct SeatedFlight {
    /// The flight as it was read, without the derived fields of ``reply(forSeats:)``.
    var stored: Flight
    var destinationFare: FareAmounts
    /// The present steps of the flight's offer; nil if it has none, because the tariff has no rules.
    var offer: [PriceStep]?
    var hasDeparted = false
    var isSaleClosed = false
    var taken = 0
    var held = 0
    /// The time at which the holds of a locked flight were counted; nil if it has no holds.
    var heldAt: Timestamp?

    var isCancelled: Bool { stored.status == .cancelled }
    var departsAt: Timestamp { stored.departsAt }
    var free: Int { max(0, stored.seats - taken - held) }
    /// Whether the flight waits for its first price, or its offer has ended.
    var isUnpriced: Bool { offer?.isEmpty == true }

    /// Whether any amount comes from the flight or from the tariff, instead of the destination.
    var hasOwnAmounts: Bool {
        FlightAmount.all.contains { stored[keyPath: $0.inFlight] != nil }
            || offer?.contains(where: \.isFromTariff) == true
    }

    /// The amounts of the last of so many further seats; nil if the flight has no price.
    func step(forSeats seats: Int) -> PriceStep? {
        guard let offer else { return PriceStep(destinationFare).replacing { stored[keyPath: $0.inFlight] } }
        return offer.step(atLoad: taken + held + seats, of: stored.seats)
    }

    /// The flight as it appears in replies to queries, with the price of one seat in a party of this size.
    func reply(forSeats seats: Int = 1) -> Flight {
        var flight = stored
        flight.seatsHeld = held
        flight.seatsFree = free
        flight.totalPrice = step(forSeats: seats)?.total
        return flight
    }
}
