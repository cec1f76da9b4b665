import CarameloContract

/// A flight with its seats and its fare. Searches, quotes, holds and bookings all read flights through this type.
struct SeatedFlight {
    /// The flight as it was read, without the derived fields of ``reply``.
    var stored: Flight
    var destinationFare: FareAmounts
    var hasDeparted = false
    var isSaleClosed = false
    var taken = 0
    var held = 0
    /// The time at which the holds of a locked flight were counted; nil if it has no holds.
    var heldAt: Timestamp?

    var fare: FareAmounts { .chosen(destination: destinationFare, flight: stored, held: nil) }
    var isCancelled: Bool { stored.status == .cancelled }
    var departsAt: Timestamp { stored.departsAt }
    var free: Int { max(0, stored.seats - taken - held) }

    /// The flight as it appears in replies to queries.
    var reply: Flight {
        var flight = stored
        flight.seatsHeld = held
        flight.seatsFree = free
        flight.totalPrice = fare.price().total
        return flight
    }
}
