import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// `flight.schedule`: registers or changes a flight.
struct FlightScheduleCommand: SchedulingCommand {
    static let route = RouteTable.routes.flightSchedule
    let received: Received<FlightSchedule>

    var schedule: FlightSchedule { message }

    func execute(in work: inout UnitOfWork, on connection: isolated PostgresConnection) throws(PostgresError)
        -> Execution
    {
        try apply(in: work, on: connection)
    }
}

/// `flight.reschedule`: changes the times of a registered flight.
struct FlightRescheduleCommand: SchedulingCommand {
    static let route = RouteTable.routes.flightReschedule
    let received: Received<FlightReschedule>

    var schedule: FlightSchedule { message.schedule }

    func execute(in work: inout UnitOfWork, on connection: isolated PostgresConnection) throws(PostgresError)
        -> Execution
    {
        if work.state.seats[schedule.flightID] == nil {
            return .reply(.failed(.unknownFlight, about: schedule.flightID))
        }
        return try apply(in: work, on: connection)
    }
}

/// A command that sets values of a flight. If its times change, each confirmed booking gets an event.
protocol SchedulingCommand: OrderedCommand where Message: Encodable {
    var schedule: FlightSchedule { get }
}

extension SchedulingCommand {
    var accessSet: AccessSet {
        AccessSet(
            writes: [.flight(schedule.flightID)], reads: schedule.destination.map { [.destination($0)] } ?? [],
            seats: .scheduled(schedule))
    }

    private var subject: String { Subject.flight(schedule.flightID).key }

    var edits: [Edit] { [wholeEdit(of: subject, fields: schedule.changedFields)] }

    var awaitedOffers: AwaitedOffers? { .flight(schedule.flightID) }

    fileprivate func apply(in work: UnitOfWork, on connection: isolated PostgresConnection) throws(PostgresError)
        -> Execution
    {
        if let reply = work.editLog[subject].replyToCopy { return .reply(reply) }
        let flight = work.state.seats[schedule.flightID]
        let problems = schedule.problems(after: flight?.stored)
        let terms = schedule.terms(after: flight?.stored)
        let row = try connection.run(
            """
            SELECT (SELECT revision FROM flights WHERE flight_id = \(schedule.flightID)) AS revision,
                EXISTS (SELECT FROM destinations WHERE destination = \(schedule.destination)) AS is_known
            """)[0]
        let revision = try row.optionalInt("revision")
        let changesValues = flight?.stored.terms != terms
        if let reply = CommandReply(revision: schedule.revision, stored: revision, changesValues: changesValues) {
            return .reply(reply)
        }
        guard problems.isEmpty, let departure = terms.departsAt else { return .reply(.invalid(problems)) }
        let refusal = schedule.refusal(by: flight, isDestinationKnown: try row.bool("is_known"), now: work.state.now)
        if let refusal { return .reply(refusal) }

        try FlightChanges.schedule(schedule, as: terms, on: connection)
        AuditLog.add(
            .flight(schedule.flightID), from: flight?.stored.terms, to: terms, by: received.author, on: connection)
        var result = CommandResult(.done)
        guard let old = flight?.stored, old.departsAt != terms.departsAt || old.arrivesAt != terms.arrivesAt else {
            return .done(result)
        }
        // Read after the update, so that the bookings have the new schedule.
        let passengers = try PassengerRows.select(of: StoredKey(old.flightID), on: connection)
        let new = TripLeg(flightID: old.flightID, departsAt: departure, arrivesAt: terms.arrivesAt)
        result.reply?.list(
            try FlightChanges.brokenTrips(of: old, after: [(new, passengers.map(\.booking))], on: connection))
        var before = PassengerDetails()
        if old.departsAt != departure { before.departsAt = old.departsAt }
        if old.arrivesAt != terms.arrivesAt { before.arrivesAt = old.arrivesAt }
        let addsArrival = old.arrivesAt == nil && terms.arrivesAt != nil
        let changes = passengers.filter { $0.status == .confirmed }.map {
            NewChange(booking: $0, before: before, author: received.author, addsArrival: addsArrival)
        }
        result.changes = try ChangeLog.record(changes, reason: .flightRescheduled, on: connection)
        return .done(result)
    }
}
