import CarameloContract

/// Assigns the passengers of a cancelled flight to alternative flights. In the order of their bookings, passengers move
/// to the first alternative that has enough seats. Groups and families stay together.
struct Rebooking {
    /// Each alternative flight, with the bookings that move to that flight.
    let moves: [(target: SeatedFlight, bookings: [Booking])]
    /// The bookings that lose their seats.
    let stranded: [Booking]

    /// - Parameter passengers: the bookings with a seat on `flight`, ordered by number.
    init(
        _ command: FlightCancel, of flight: SeatedFlight, passengers: [Booking], seats: SeatInventory
    ) throws(CommandReply) {
        if flight.hasDeparted, command.force != true {
            throw .failed(.flightDeparted, "\(command.flightID) has departed: cancelling it requires force")
        }
        let demand = SeatDemand(
            destination: flight.stored.destination, origin: flight.stored.origin, seats: 0, isByAirline: true)
        for id in command.alternatives {
            if let refusal = demand.refusal(by: seats[id]) { throw .failed(refusal, about: id) }
        }
        let targets = command.alternatives.compactMap { seats[$0] }
        let shares = FlightCancel.share(targets.map(\.free), among: passengers) {
            FlightCancel.Traveller(group: $0.groupID, email: $0.email, age: $0.passengerAge)
        }
        moves = Array(zip(targets, shares.moving))
        stranded = shares.staying
    }

    var reply: CommandReply {
        var reply = CommandReply.cancelled(moved: moves.reduce(0) { $0 + $1.bookings.count }, cancelled: stranded.count)
        let held = moves.reduce(0) { $0 + $1.target.held }
        if held > 0 { reply.seatsHeld = held }
        return reply
    }
}
