import CarameloContract

/// What the cancellation of a flight means for its passengers. They move to the other flight while it has seats, in the
/// order of their bookings, and families together.
struct Rebooking {
    let target: SeatedFlight?
    let moving: [Booking]
    /// The bookings that lose their seats.
    let stranded: [Booking]

    /// - Parameter passengers: the bookings with a seat on `flight`, by number.
    init(
        _ command: FlightCancel, of flight: SeatedFlight, passengers: [Booking], seats: SeatInventory
    ) throws(CommandReply) {
        if flight.hasDeparted, command.force != true {
            throw .failed(.flightDeparted, "\(command.flightID) has left: only force cancels it")
        }
        target = seats[command.moveTo]
        let demand = SeatDemand(
            destination: flight.stored.destination, origin: flight.stored.origin, seats: 0, isByAirline: true)
        if let id = command.moveTo, let refusal = demand.refusal(by: target) { throw refusal.reply(about: id) }
        (moving, stranded) = FlightCancel.share(target?.free ?? 0, among: passengers) {
            FlightCancel.Traveller(group: $0.groupID, email: $0.email, age: $0.passengerAge)
        }
    }

    var reply: CommandReply {
        var reply = CommandReply.cancelled(moved: moving.count, cancelled: stranded.count)
        if let target, target.held > 0 { reply.seatsHeld = target.held }
        return reply
    }
}
