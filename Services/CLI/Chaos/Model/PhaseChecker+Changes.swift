extension PhaseChecker {
    /// Checks all changes of one destination.
    mutating func checkDestinationChanges(_ all: [(DestinationChange, IssuedCommand)], of destination: String) {
        for (change, issued) in all where !change.isValid { refuse(issued, destination, change.body) }
        let changes = all.filter { $0.0.isValid }
        let stored = before.destinations[destination]
        let newer = changes.filter { isNewer($0.0.revision, than: stored?.revision) }
        checkRevisions(destination, changes.map(\.0.revision))
        let latest = newer.compactMap(\.0.revision).max()
        for (change, issued) in changes {
            let isLater = isNewer(change.revision, than: stored?.revision)
            let mayRepeatRevision = issued.isRepeated && change.revision != nil
            let mayBeSuperseded = !isLater || change.revision != latest || mayRepeatRevision
            var allowed = Set<Reply>((isLater ? [.done] : []) + (mayBeSuperseded ? [.superseded] : []))
            if !isLater, change.revision == stored?.revision, change.fare != stored?.fare {
                allowed = repliesToReusedRevision(issued, mayBeOutdated: !newer.isEmpty)
            }
            checkReply(issued, destination, allowed: allowed)
        }
        fares[destination] = Set([stored?.fare] + newer.map(\.0.fare))
        guard let last = newer.first(where: { $0.0.revision == latest })?.0 else { return }
        after.destinations[destination] = KnownDestination(fare: last.fare, revision: latest ?? stored?.revision)
    }

    /// Checks all changes of one flight. Some replies depend on the number of taken seats, which is not known yet.
    /// These replies are accepted here if they are possible at all, and ``checkSeats(_:_:)`` checks them again.
    mutating func checkFlightChanges(_ all: [(FlightChange, IssuedCommand)], of flight: String) {
        for (change, issued) in all where !change.isValid { refuse(issued, flight, change.body) }
        let changes = all.filter { $0.0.isValid }
        let stored = before.flights[flight]
        checkRevisions(flight, changes.map(\.0.revision))
        let destinations = Set(changes.map(\.0.destination) + (stored.map { [$0.destination] } ?? []))
        var states: [ScheduledFlight] = []
        for (change, issued) in changes {
            let isLater = isNewer(change.revision, than: stored?.revision)
            let laterRevisions = changes.compactMap(\.0.revision).filter { $0 > change.revision ?? .max }
            var allowed: Set<Reply> = []
            let mayRepeatRevision = issued.isRepeated && change.revision != nil
            if !isLater || !laterRevisions.isEmpty || mayRepeatRevision {
                allowed.insert(.superseded)
            }
            let possibleFares = faresInForce(change.destination)
            if isLater, possibleFares != [nil] {
                allowed.formUnion([.done, .refused("seats_below_taken")])
                if destinations.count > 1 { allowed.insert(.refused("seats_taken")) }
            }
            let departs = TimeParser.milliseconds(change.departs) ?? 0
            if isLater, !change.force, let stored, (stored.departs <= phase.begins) != (departs <= phase.begins),
                abs(departs - stored.departs) > 86_400_000, before.seatsTaken(on: flight) > 0
            {
                allowed.remove(.done)
                allowed.insert(.refused("flight_departed"))
            }
            // If several reasons for a refusal apply, the contract allows any of them.
            if possibleFares.contains(nil) { allowed.insert(.refused("unknown_destination")) }
            let state = ScheduledFlight(
                destination: change.destination, departs: departs, seats: change.seats,
                revision: change.revision ?? stored?.revision, baseFare: change.baseFare ?? stored?.baseFare)
            if !isLater, change.revision == stored?.revision, state != stored {
                allowed = repliesToReusedRevision(issued, mayBeOutdated: !laterRevisions.isEmpty)
            }
            checkReply(issued, flight, allowed: allowed)
            let mayBeAccepted = issued.reply.map { $0 == .done || $0 == .superseded } ?? true
            guard isLater, possibleFares != [nil], mayBeAccepted else { continue }
            if issued.reply == .superseded, !issued.isRepeated { continue }
            states.append(state)
        }
        schedules[flight] = Set([stored] + states)
        if let last = states.max(by: { $0.revision ?? -1 < $1.revision ?? -1 }) { after.flights[flight] = last }
    }

    /// The allowed replies to a change that has the stored revision, but other values.
    /// - Parameter mayBeOutdated: whether a change with a greater revision may have taken effect first.
    private mutating func repliesToReusedRevision(_ issued: IssuedCommand, mayBeOutdated: Bool) -> Set<Reply> {
        guard mayBeOutdated else {
            if !issued.wantsReply { expectDeadLetter(issued.command.body, issued) }
            return [.refused("invalid_request")]
        }
        if !issued.wantsReply { after.possibleDeadLetters.insert(issued.command.body) }
        return [.refused("invalid_request"), .superseded]
    }

    /// Reports concurrent changes without distinct revisions, because only revisions determine which change wins.
    private mutating func checkRevisions(_ subject: String, _ revisions: [Int?]) {
        if revisions.count > 1, Set(revisions.compactMap(\.self)).count < revisions.count {
            report(subject, "can't be checked: concurrent changes without distinct revisions")
        }
    }

    /// Checks that no flight is overbooked, and that no flight rejected passengers while it had free seats.
    mutating func checkSeats(_ changes: CommandsBySubject<String, FlightChange>, _ requests: some Collection<String>) {
        var booked: [String: Int] = [:]
        // For each flight, the largest number of seats that a request or group wanted when it was rejected as full.
        var full: [String: Int] = [:]
        for id in requests where before.bookings[id] == nil {
            guard let booking = after.bookings[id], let flight = booking.contents.flight else { continue }
            if booking.decided.status == .confirmed { booked[flight, default: 0] += 1 }
            if booking.decided.reason == "flight_full" {
                full[flight] = max(full[flight, default: 0], 1 + companionsOnFlight[id, default: 0])
            }
        }
        // Held seats also fill a flight, so `checkCheckouts` checks the rejections on flights with holds.
        for flight in phase.checkouts.compactMap(\.hold).flatMap(\.seats.keys) { full[flight] = nil }
        let flights = Set(booked.keys).union(full.keys).union(changes.all.keys)
        let takenBefore = before.seatsTaken(on: flights)
        let takenAfter = after.seatsTaken(on: flights)
        for flight in flights {
            let lowest = schedulesInForce(flight).compactMap { $0?.seats }.min() ?? 0
            let last = takenAfter[flight, default: 0]
            // The number of taken seats was highest if all bookings preceded all cancellations, and lowest in the
            // opposite order.
            let maxTaken = takenBefore[flight, default: 0] + booked[flight, default: 0]
            let minTaken = last - booked[flight, default: 0]
            if let final = after.flights[flight], last > final.seats {
                report(flight, "\(last) seats are taken, of \(final.seats)")
            }
            if let wanted = full[flight], maxTaken + wanted <= lowest {
                report(flight, "rejected as full with at most \(maxTaken) of \(lowest) seats taken")
            }
            for (change, issued) in changes.all[flight] ?? [] {
                if issued.reply == .refused("seats_below_taken"), change.seats >= maxTaken {
                    report(flight, "\(change.seats) seats refused with at most \(maxTaken) taken")
                }
                if issued.reply == .done, change.seats < minTaken {
                    report(flight, "\(change.seats) seats accepted with at least \(minTaken) taken")
                }
                if issued.reply == .refused("seats_taken"), maxTaken == 0 {
                    report(flight, "refused to change to \(change.destination) although no seat was taken")
                }
                if issued.reply == .done, minTaken > 0, let stored = before.flights[flight]?.destination,
                    change.destination != stored
                {
                    report(flight, "goes to \(change.destination) with at least \(minTaken) seats to \(stored) taken")
                }
            }
        }
        checkPassengers(of: Set(changes.all.keys))
    }

    /// Checks that every passenger's flight still goes to the booked destination.
    private mutating func checkPassengers(of flights: Set<String>) {
        if flights.isEmpty { return }
        for (id, booking) in after.bookings where booking.isLive {
            guard let flight = booking.contents.flight, flights.contains(flight),
                let destination = after.flights[flight]?.destination, destination != booking.contents.destination
            else { continue }
            report(id, "is booked on \(flight), which goes to \(destination) now")
        }
    }
}
