import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

/// Turns the options of `bookings request` into a request for each passenger on each flight.
extension Request {
    struct Leg {
        let destination: String
        let flightID: String?
    }

    var flightIDs: [String] { flights.distinct }

    /// Whether the request is sent without local checks. That applies to a request without a flight, and to a script's
    /// request that needs no lookup, so that the script receives the outcome from the services.
    var isSentAsTyped: Bool {
        if dryRun { return false }
        if flights.isEmpty { return true }
        let isScript = broker.json || noWait
        return flightIDs.count == 1 && !destinations.isEmpty && isScript
    }

    func validate() throws {
        if flights.isEmpty, destinations.isEmpty { throw ValidationError("Give --flight or --destination.") }
        if hold != nil, flights.isEmpty { throw ValidationError("--hold requires --flight.") }
        if names.distinct.count > 1 {
            throw ValidationError("--name takes only one passenger. Add each other passenger with --with.")
        }
        if flightIDs.count < 2, destinations.distinct.count > 1 {
            throw ValidationError("--destination takes only one value. For a return trip, repeat --flight.")
        }
        if flightIDs.count > 1, flightIDs.count * (companions.count + 1) > BookingGroup.sizes.upperBound {
            throw ValidationError("A trip has at most \(BookingGroup.sizes.upperBound) seats on all flights together.")
        }
        let hasTripTotal = expectedTotal != nil && flightIDs.count > 1
        if hold != nil, dryRun || hasTripTotal {
            throw ValidationError("A hold has its own prices: omit \(dryRun ? "--dry-run" : "--expected-total").")
        }
        guard expectedTotal != nil, flightIDs.count < 2 else { return }
        if fare.pet, !companions.isEmpty {
            throw ValidationError("--expected-total can't be used with both --pet and --with: the prices differ.")
        }
    }

    /// Returns the legs to book, each with its flight's destination, and any warnings about the flights.
    func legs() async throws -> (legs: [Leg], warnings: [String]) {
        let typed = destinations.last.map { [Leg(destination: $0, flightID: flights.first)] }
        if isSentAsTyped || flights.isEmpty, let typed { return (typed, []) }
        guard let itinerary = try await broker.itinerary(of: flightIDs) else {
            // A single leg with a typed destination needs no lookup. The broker queues it until the services are back.
            if flightIDs.count == 1, secondSeats.doubles, let typed { return (typed, []) }
            Output.error.line("bookings: the flights could not be looked up. Nothing was sent.")
            throw ExitCode(2)
        }
        try itinerary.check(destinations: destinations)
        // Skip the check for free seats if a repeated request or a hold may already have its seats.
        if id == nil, hold == nil { try itinerary.check(seats: companions.count + 1) }
        return (itinerary.flights.map { Leg(destination: $0.destination, flightID: $0.flightID) }, itinerary.warnings)
    }

    /// The fields of each request, leg by leg.
    /// - Parameter shared: the fields that all requests have.
    func requests(on legs: [Leg], sharing shared: [String: FieldValue?]) -> [[String: FieldValue]] {
        let passengers = [(names.last ?? "", age, fare.pet)] + companions.map { ($0.name, $0.age, false) }
        return legs.flatMap { leg in
            passengers.map { name, age, hasPet in
                let own: [String: FieldValue?] = [
                    "passenger_name": .text(name), "passenger_age": Int(age).map(FieldValue.number) ?? .text(age),
                    "has_pet": .flag(hasPet), "destination": .text(leg.destination),
                    "flight_id": leg.flightID.map(FieldValue.text),
                ]
                return shared.merging(own) { $1 }.compactMapValues(\.self)
            }
        }
    }

    /// A warning if nobody of the sale is old enough to accompany its children.
    var childWarnings: [String] {
        let passengers = [(names.last ?? "", age)] + companions.map { ($0.name, $0.age) }
        let ages = passengers.compactMap { Int($0.1) }.filter { $0 >= 0 }
        guard !flights.isEmpty, ages.count(where: Infant.isInfant) == passengers.count else { return [] }
        let children = passengers.map { "\($0) (age \($1))" }.joined(separator: ", ")
        return ["This sale has only children on \(flightIDs.joined(separator: ", ")): \(children)."]
    }

    /// - Parameter id: the id of the request or of the group.
    /// - Returns: the requests, with `unless_seated` where the passenger must not get a second seat.
    func checkedForSecondSeats(_ requests: [Fields], id: String) async throws -> [Fields] {
        let tickets = requests.compactMap { try? BookingRequest.read(JSON.encode($0)).valid }.map { Ticket($0) }
        // An invalid request takes no seat, and makes its whole group fail.
        guard tickets.count == requests.count else { return requests }
        let ids = requests.count == 1 ? [id] : requests.indices.map { Broker.memberID(at: $0, of: id) }
        var checked = requests
        for index in try await secondSeats.check(selling: tickets, ids: ids, broker) {
            checked[index]["unless_seated"] = .flag(true)
        }
        return checked
    }

    /// Refuses requests that the services would reject as invalid.
    func check(_ requests: [[String: FieldValue]]) throws(ExitCode) {
        let problems = requests.flatMap { (try? BookingRequest.read(JSON.encode($0)))?.problems ?? [] }
        if !problems.isEmpty { throw broker.refuse(.invalid(problems.distinct)) }
    }
}
