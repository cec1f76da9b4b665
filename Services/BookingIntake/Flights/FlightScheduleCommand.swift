import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// `flight.schedule`: registers or changes a flight. If the departure changes, each confirmed booking gets an event.
struct FlightScheduleCommand: OrderedCommand {
    static let route = RouteTable.routes.flightSchedule
    let received: Received<FlightSchedule>

    var accessSet: AccessSet {
        AccessSet(
            writes: [.flight(message.flightID)], reads: message.destination.map { [.destination($0)] } ?? [],
            seats: .scheduled(flight: message.flightID, departure: message.departsAt))
    }

    private var subject: String { Subject.flight(message.flightID).key }

    var edits: [Edit] { [wholeEdit(of: subject, fields: message.changedFields)] }

    var awaitedOffers: AwaitedOffers? { .flight(message.flightID) }

    func execute(in work: inout UnitOfWork, on connection: isolated PostgresConnection) throws(PostgresError)
        -> Execution
    {
        if let reply = work.editLog[subject].replyToCopy { return .reply(reply) }
        let flight = work.state.seats[message.flightID]
        let problems = message.problems(after: flight?.stored)
        let terms = message.terms(after: flight?.stored)
        let row = try connection.run(
            """
            SELECT (SELECT revision FROM flights WHERE flight_id = \(message.flightID)) AS revision,
                EXISTS (SELECT FROM destinations WHERE destination = \(message.destination)) AS is_known
            """)[0]
        let revision = try row.optionalInt("revision")
        let changesValues = flight?.stored.terms != terms
        if let reply = CommandReply(revision: message.revision, stored: revision, changesValues: changesValues) {
            return .reply(reply)
        }
        guard problems.isEmpty, let departure = terms.departsAt else { return .reply(.invalid(problems)) }
        let refusal = message.refusal(by: flight, isDestinationKnown: try row.bool("is_known"), now: work.state.now)
        if let refusal { return .reply(refusal) }

        try FlightChanges.schedule(message, as: terms, on: connection)
        AuditLog.add(
            .flight(message.flightID), from: flight?.stored.terms, to: terms, by: received.author, on: connection)
        var result = CommandResult(.done)
        guard let old = flight?.stored, old.departsAt != terms.departsAt || old.arrivesAt != terms.arrivesAt else {
            return .done(result)
        }
        // Read after the update, so that the bookings have the new schedule.
        let passengers = try PassengerRows.select(of: StoredKey(old.flightID), on: connection)
        let new = TripLeg(flightID: old.flightID, departsAt: departure, arrivesAt: terms.arrivesAt)
        result.reply?.list(
            try FlightChanges.brokenTrips(of: old, after: [(new, passengers.map(\.booking))], on: connection))
        if old.departsAt != departure {
            var before = PassengerDetails()
            before.departsAt = old.departsAt
            let confirmed = passengers.filter { $0.status == .confirmed }
            result.changes = try ChangeLog.record(
                confirmed.map { NewChange(booking: $0, before: before, author: received.author) },
                reason: .flightRescheduled, on: connection)
        }
        return .done(result)
    }
}
