import CarameloContract

/// Decides which bookings of a trip a command affects.
///
/// The rules leave out the bookings that already have the requested state. An empty result therefore means that there
/// is nothing to do, as when a command is repeated after a timeout.
struct TripSelection {
    private let trip: BookedTrip
    private let legs: [String]
    /// The bookings of each passenger that `--passenger` names; empty without the option.
    private let passengers: [[BookingSummary]]

    /// - Parameters:
    ///   - legs: ids of flights of the trip; empty for all flights.
    ///   - passengers: booking numbers, or words of names.
    init(of trip: BookedTrip, legs: [String] = [], passengers: [String] = []) throws(TripProblem) {
        let pending = trip.bookings.filter { $0.outcome == nil }
        guard pending.isEmpty else {
            throw TripProblem(
                code: .wrongState,
                message: "The trip has pending bookings: \(pending.namesAndNumbers). Try again when they are decided.")
        }
        self.trip = trip
        self.legs = legs.distinct
        self.passengers = try passengers.map { text throws(TripProblem) in try trip.passenger(named: text) }
    }

    /// The bookings for a correction of the contact details or the name, including flown bookings.
    func toChange(isName: Bool) throws(TripProblem) -> [BookingSummary] {
        let bookings = try onLegs(trip.confirmed)
        let people = trip.passengers(of: bookings)
        guard isName, people.count > 1 else { return bookings }
        throw .ambiguous("A name belongs to one passenger. Choose with --passenger: \(people.namesAndNumbers).")
    }

    /// The bookings to cancel: the bookings on the selected legs or, without `--leg`, all bookings that have not been
    /// flown.
    func toCancel() throws(TripProblem) -> [BookingSummary] {
        let bookings = try onLegs(trip.bookings.filter { $0.isConfirmed || $0.isCancelledWithoutReplacement })
        let unflown = bookings.filter { $0.isConfirmed && !trip.hasDeparted($0) }
        let flown = bookings.filter { $0.isConfirmed && trip.hasDeparted($0) }
        let isAnythingLeft = !unflown.isEmpty || bookings.contains(where: \.isCancelledWithoutReplacement)
        let skipsFlown = legs.isEmpty && isAnythingLeft
        if flown.isEmpty || skipsFlown { return unflown }
        throw departed(flown, "To refund a flown booking, use `bookings cancel`.")
    }

    /// The bookings that move to `target`. A departed flight is included only if it is named as the leg.
    func toMove(to target: Flight) throws(TripProblem) -> [BookingSummary] {
        let bookings = try leaving(for: target) { $0.isConfirmed && $0.details.flightID == target.flightID }
        if bookings.allSatisfy({ $0.hasRoute(of: target) }) { return bookings }
        throw TripProblem(
            code: .wrongDestination,
            message: "\(target.flightID) has another route, \(target.terms.route). That needs `bookings trip exchange`."
        )
    }

    /// The bookings to replace.
    /// - Parameters:
    ///   - target: the new flight; nil to keep the flights.
    ///   - hasPet: whether the new bookings have a pet; nil to keep the current value.
    func toExchange(to target: Flight?, hasPet: Bool?) throws(TripProblem) -> [BookingSummary] {
        func isDone(_ booking: BookingSummary) -> Bool {
            booking.isConfirmed && (target == nil || booking.details.flightID == target?.flightID)
                && (hasPet == nil || booking.outcome?.hasPet == hasPet)
        }
        var bookings: [BookingSummary]
        if let target {
            bookings = try leaving(for: target, isDone: isDone)
        } else {
            bookings = try onLegs(trip.confirmed)
            let unflown = bookings.filter { !trip.hasDeparted($0) }
            // A departed flight that is named as a leg is refused below, not skipped.
            let skipsFlown = legs.isEmpty && !unflown.isEmpty
            bookings = (skipsFlown ? unflown : bookings).filter { trip.hasDeparted($0) || !isDone($0) }
        }
        if let target, bookings.contains(where: { $0.awaitsRebooking && !$0.hasRoute(of: target) }) {
            throw .ambiguous("A passenger who has lost a seat can be rebooked only on the same route.")
        }
        if bookings.contains(where: trip.hasDeparted) {
            throw departed(bookings.filter(trip.hasDeparted), "To rebook a missed flight, use `bookings trip move`.")
        }
        // Adding a pet requires `--passenger`, because every member of a family would otherwise be charged for it.
        let people = trip.passengers(of: trip.movable)
        guard hasPet == true, passengers.isEmpty, people.count > 1 else { return bookings }
        throw .ambiguous("Say with --passenger who travels with the pet: \(people.namesAndNumbers).")
    }

    /// Returns the bookings that leave their flight for `target`, except those for which `isDone` is true.
    private func leaving(for target: Flight, isDone: (BookingSummary) -> Bool) throws(TripProblem) -> [BookingSummary] {
        guard legs.count < 2 else { throw .ambiguous("--to replaces one leg. Run the command once for each --leg.") }
        let (leg, own) = (legs.first, ofPassengers(trip.movable))
        let source = if let leg { Optional(leg) } else { try onlyLeg(among: own, like: target) }
        let onSource = own.filter { $0.details.flightID == source && (leg != nil || $0.hasRoute(of: target)) }
        // A leg without bookings is a mistake, unless the passengers have already left it for the target.
        if onSource.isEmpty, own.contains(where: { $0.hasRoute(of: target) && !isDone($0) }) {
            throw noBookings(on: legs.first)
        }
        let bookings = try require(onSource + own.filter(isDone)).filter { !isDone($0) }
        let onTarget = trip.confirmed.filter { $0.details.flightID == target.flightID }.map(\.number)
        let alreadySeated = bookings.filter { booking in
            trip.bookings(ofPassenger: booking).contains { $0.number != booking.number && onTarget.contains($0.number) }
        }
        guard alreadySeated.isEmpty else {
            throw .ambiguous(
                "These passengers already have a seat on \(target.flightID): \(alreadySeated.namesAndNumbers).")
        }
        return bookings
    }

    /// Returns the flight that `target` replaces, which must be the only other flight on the same route. Nil stands for
    /// bookings without a flight.
    private func onlyLeg(among bookings: [BookingSummary], like target: Flight) throws(TripProblem) -> String? {
        if bookings.isEmpty { throw noBookings(on: legs.first) }
        let onRoute = bookings.filter { $0.hasRoute(of: target) }
        guard !onRoute.isEmpty else {
            throw .notFound("No confirmed booking has the route of \(target.flightID), \(target.terms.route).")
        }
        let others = onRoute.filter { $0.details.flightID != target.flightID }
        guard let first = others.first else { return target.flightID }
        guard others.allSatisfy({ $0.details.flightID == first.details.flightID }) else {
            throw .ambiguous("Several legs have that route. Choose with --leg: \(others.flightIDs.listed).")
        }
        guard trip.hasDeparted(first), let flightID = first.details.flightID else { return first.details.flightID }
        throw departed(
            others, "If the passengers missed it, use `bookings trip move` with --leg \(flightID.shellWord).")
    }

    private func ofPassengers(_ bookings: [BookingSummary]) -> [BookingSummary] {
        let numbers = Set(passengers.joined().map(\.number))
        return passengers.isEmpty ? bookings : bookings.filter { numbers.contains($0.number) }
    }

    /// The bookings of the selected passengers on the selected legs. Every leg and every passenger must have a booking.
    private func onLegs(_ bookings: [BookingSummary]) throws(TripProblem) -> [BookingSummary] {
        let own = ofPassengers(bookings)
        if let empty = legs.first(where: { !own.flightIDs.contains($0) }) { throw noBookings(on: empty) }
        return try require(own.filter { legs.isEmpty || $0.details.flightID.map(legs.contains) == true })
    }

    /// Returns the bookings unchanged. Throws if the list is empty, or has no booking for one of the selected
    /// passengers.
    private func require(_ bookings: [BookingSummary]) throws(TripProblem) -> [BookingSummary] {
        if bookings.isEmpty { throw noBookings(on: legs.first) }
        let numbers = Set(bookings.map(\.number))
        for own in passengers where !own.contains(where: { numbers.contains($0.number) }) {
            throw .notFound("\(own[0].name ?? own[0].title) has no confirmed booking on the selected flights.")
        }
        return bookings
    }

    private func noBookings(on leg: String?) -> TripProblem {
        let own = ofPassengers(trip.confirmed)
        guard let leg, !own.isEmpty else {
            let who = passengers.isEmpty ? "The trip has" : "The selected passengers have"
            return TripProblem(code: .notConfirmed, message: "\(who) no confirmed booking.")
        }
        let flights = own.flightIDs.isEmpty ? "" : " The booked flights are \(own.flightIDs.listed)."
        return .notFound("There is no confirmed booking on \(leg.shown).\(flights)")
    }

    private func departed(_ bookings: [BookingSummary], _ advice: String) -> TripProblem {
        let flights = bookings.flightIDs
        let verb = flights.count == 1 ? "has" : "have"
        return TripProblem(
            code: .flightDeparted, message: "\(flights.joined(separator: " and ")) \(verb) departed. \(advice)")
    }
}
