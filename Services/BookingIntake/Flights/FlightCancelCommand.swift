import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// `flight.cancel`: moves the passengers as ``Rebooking`` decides, and cancels or rejects the remaining bookings.
struct FlightCancelCommand: OrderedCommand {
    static let route = RouteTable.routes.flightCancel
    let received: Received<FlightCancel>

    var accessSet: AccessSet {
        let targets = message.alternatives
        return AccessSet(
            writes: ([message.flightID] + targets).map(Subject.seats),
            seats: .vacated(flight: message.flightID, to: targets), followsSchedules: true)
    }

    func execute(in work: inout UnitOfWork, on connection: isolated PostgresConnection) throws(PostgresError)
        -> Execution
    {
        let id = message.flightID
        guard let flight = work.state.seats[id] else {
            return .reply(.failed(.unknownFlight, "there is no flight \(id)"))
        }
        if flight.isCancelled {
            var result = CommandResult(.cancelled(moved: 0, cancelled: 0))
            // A message that has waited since release 0.3 may have taken effect without its events being published.
            if delivery.isRepeat, message.preview != true {
                result.outcomesToPublish = try BookingRows.select(
                    where: "flight_id = \(id) AND reason = 'flight_cancelled'", on: connection)
            }
            return .done(result)
        }
        let passengers = work.state.bookings.values.sorted { $0.number < $1.number }
        let surroundings = try PassengerRows.surroundings(
            of: passengers, movingTo: message.alternatives, on: connection)
        let rebooking: Rebooking
        do throws(CommandReply) {
            rebooking = try Rebooking(
                message, of: flight, passengers: passengers, seats: work.state.seats, surroundings: surroundings)
        } catch {
            return .reply(error)
        }
        var result = CommandResult(rebooking.reply)
        let moves = rebooking.moves.map { (leg: TripLeg?(TripLeg($0.target.stored)), bookings: $0.bookings) }
        result.reply?.list(
            try FlightChanges.brokenTrips(of: flight.stored, after: moves + [(nil, rebooking.stranded)], on: connection)
        )
        if message.preview != true { try store(rebooking, of: flight, work, in: &result, on: connection) }
        return .done(result)
    }

    private func store(
        _ rebooking: Rebooking, of flight: SeatedFlight, _ work: UnitOfWork, in result: inout CommandResult,
        on connection: isolated PostgresConnection
    ) throws(PostgresError) {
        let author = received.author
        for (target, bookings) in rebooking.moves {
            let id = StoredKey(target.stored.flightID)
            result.changes += try FlightChanges.move(
                bookings, to: id, from: flight.departsAt, by: author, on: connection)
        }
        let pending = rebooking.stranded.filter { $0.status == .pending }
        let rejected = try BookingRows.reject(
            Dictionary(uniqueKeysWithValues: pending.map { ($0.number, Rejection(reason: .flightCancelled)) }),
            on: connection)
        let addresses = try ReplyAddressRows.select(of: rejected, on: connection)
        result.replies = rejected.flatMap { $0.replies(to: addresses[$0.number], causedBy: delivery) }
        let confirmed = work.rows(of: rebooking.stranded.filter { $0.status == .confirmed })
        result.cancelled = try FlightChanges.cancel(
            flight: StoredKey(message.flightID), with: confirmed, by: author, on: connection)
        result.outcomesToPublish = rejected + result.cancelled

        var before = flight.stored.terms
        before.destination = nil
        var after = SaleTerms()
        after.cancelled = true
        AuditLog.add(.flight(message.flightID), from: before, to: after, by: author, on: connection)
    }
}
