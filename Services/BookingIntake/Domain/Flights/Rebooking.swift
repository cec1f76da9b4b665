import CarameloContract

/// Assigns the passengers of a cancelled flight to alternative flights.
///
/// The ``TravelParties`` are served in the order of their bookings. Each moves to the first alternative that has enough
/// seats and keeps its trips in order, or else to the first that has enough seats. A flight on which a member already
/// has a seat comes last. Only the other members move there, and that member's second booking is cancelled.
struct Rebooking {
    /// The other bookings on which the choice of a flight depends.
    struct Surroundings {
        /// All bookings of the passengers' groups, by group id.
        var groups: [String: [Booking]] = [:]
        /// The bookings with a seat on the alternative flights.
        var seated: [Booking] = []
    }

    /// Each alternative flight, with the bookings that move to that flight, ordered by number.
    let moves: [(target: SeatedFlight, bookings: [Booking])]
    /// The bookings that lose their seats, ordered by number.
    let stranded: [Booking]

    /// - Parameter passengers: the bookings with a seat on `flight`, ordered by number.
    init(
        _ command: FlightCancel, of flight: SeatedFlight, passengers: [Booking], seats: SeatInventory,
        surroundings: Surroundings = Surroundings()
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
        let choices = Self.choose(among: targets, for: passengers, of: flight.stored, surroundings)
        moves = targets.indices.map { index in (targets[index], passengers.filter { choices[$0.number] == index }) }
        stranded = passengers.filter { choices[$0.number] == nil }
    }

    /// - Returns: the index in `targets` of each moving booking, by booking number.
    private static func choose(
        among targets: [SeatedFlight], for passengers: [Booking], of flight: Flight, _ surroundings: Surroundings
    ) -> [Int: Int] {
        var free = targets.map(\.free)
        let onBoard = targets.map { target in
            holders(of: surroundings.seated.filter { $0.isOnFlight(target.stored.flightID) }, among: passengers)
        }
        var choices: [Int: Int] = [:]
        for party in TravelParties.of(passengers) {
            let groupIDs = Set(party.compactMap(\.groupID))
            let movers = onBoard.map { numbers in party.filter { !numbers.contains($0.number) } }
            func keepsOrder(_ index: Int) -> Bool {
                let leg = TripLeg(targets[index].stored)
                return groupIDs.allSatisfy { id in
                    BrokenTrip(group: id, members: surroundings.groups[id] ?? [], replacing: flight, with: leg) == nil
                }
            }
            let possible = targets.indices.filter { !movers[$0].isEmpty && movers[$0].count <= free[$0] }
            let whole = possible.filter { movers[$0].count == party.count }
            guard let index = whole.first(where: keepsOrder) ?? whole.first ?? possible.first else { continue }
            free[index] -= movers[index].count
            for booking in movers[index] { choices[booking.number] = index }
        }
        return choices
    }

    /// The booking numbers of the passengers who already have one of the seats. A seat belongs to a passenger with its
    /// name and age, in its group or else under its address. Among namesakes, it counts only for the first.
    private static func holders(of seats: [Booking], among passengers: [Booking]) -> Set<Int> {
        var holders: Set<Int> = []
        var assigned: Set<Int> = []
        for link in [\Booking.groupID, \Booking.address] as [KeyPath<Booking, String?>] {
            var index = PassengerIndex<String>()
            for seat in seats where !assigned.contains(seat.number) {
                guard let scope = seat[keyPath: link], let person = seat.person else { continue }
                index.insert(person, booking: seat.number, in: scope)
            }
            for passenger in passengers where !holders.contains(passenger.number) {
                guard let scope = passenger[keyPath: link], let person = passenger.person,
                    let seat = index.remove(person, in: scope)
                else { continue }
                assigned.insert(seat)
                holders.insert(passenger.number)
            }
        }
        return holders
    }

    var reply: CommandReply {
        var reply = CommandReply.cancelled(moved: moves.reduce(0) { $0 + $1.bookings.count }, cancelled: stranded.count)
        let held = moves.reduce(0) { $0 + $1.target.held }
        if held > 0 { reply.seatsHeld = held }
        return reply
    }
}
