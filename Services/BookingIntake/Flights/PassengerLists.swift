import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Handles `query.passengers`.
struct PassengerLists: Sendable {
    let database: Database

    /// Whether the latest report about the mails of a booking `b` is a failure.
    private static let hasMailFailed: PostgresStatement = """
        (SELECT reason <> '' FROM mails WHERE booking_number = b.number ORDER BY at DESC, reason LIMIT 1) IS TRUE
        """
    /// Whether a booking `b` has another flight or departure than the passenger first booked.
    private static let hasNewTimes: PostgresStatement = """
        (replaces IS NOT NULL OR (SELECT true FROM booking_changes WHERE booking_number = b.number
            AND details -> 'after' ?| ARRAY['flight_id', 'departs_at'] LIMIT 1))
        """

    func handle(_ received: Received<PassengersQuery>) async throws -> Disposition {
        let query = received.message
        let flights = try await FlightRows.find([query.flightID] + query.alternatives, in: database)
        guard let flight = flights[query.flightID] else { return received.reply(ifFound: PassengerList?.none) }
        do {
            let moves = try await moves(from: flight, to: query.alternatives, among: flights)
            return received.reply(try await page(query, of: flight, moves: moves))
        } catch let refusal as CommandReply {
            return received.reply(refusal)
        }
    }

    /// The flight to which `flight.cancel` would move each booking, by booking number.
    /// - Throws: the `CommandReply` with which that command would be refused.
    private func moves(from flight: SeatedFlight, to alternatives: [String], among flights: [String: SeatedFlight])
        async throws -> [Int: String]
    {
        if alternatives.isEmpty { return [:] }
        let id = flight.stored.flightID
        let (passengers, surroundings) = try await database.inStatements { connection throws(PostgresError) in
            let passengers = try PassengerRows.select(of: StoredKey(id), on: connection).map(\.booking)
            return (passengers, try PassengerRows.surroundings(of: passengers, movingTo: alternatives, on: connection))
        }
        var command = FlightCancel(flightID: id, force: true)
        command.alternatives = alternatives
        let seats = SeatInventory(Dictionary(uniqueKeysWithValues: flights.map { (StoredKey($0.key), $0.value) }))
        let plan = try Rebooking(command, of: flight, passengers: passengers, seats: seats, surroundings: surroundings)
        return Dictionary(
            uniqueKeysWithValues: plan.moves.flatMap { move in
                move.bookings.map { ($0.number, move.target.stored.flightID) }
            })
    }

    private func page(_ query: PassengersQuery, of flight: SeatedFlight, moves: [Int: String]) async throws
        -> PassengerList
    {
        let after = query.after.flatMap { Int($0) } ?? 0
        let mailFilter: PostgresStatement =
            query.mailFailed == true ? "\(Self.hasMailFailed) AND \(Self.hasNewTimes)" : "true"
        let rows = try await database.run(
            """
            SELECT request_id, number, passenger_name, passenger_age, email, has_pet, group_id, publisher, total_price,
                CASE WHEN erased_at IS NULL THEN phone END AS phone, \(Self.hasMailFailed) AS has_mail_failed
            FROM bookings b
            WHERE \(Self.condition(for: query, isCancelled: flight.isCancelled)) AND number > \(after)
                AND \(mailFilter)
            ORDER BY number LIMIT \(constant: Listing.maxPageSize + 1)
            """)
        let found = try rows.map { row in
            var passenger = Passenger(
                requestID: try row.string("request_id"), bookingNumber: try row.int("number"),
                passengerName: try row.optionalString("passenger_name") ?? "",
                passengerAge: try row.int("passenger_age"), email: try row.optionalString("email") ?? "",
                hasPet: try row.bool("has_pet"), groupID: try row.optionalString("group_id"),
                publisher: try row.optionalString("publisher"))
            passenger.phone = try row.optionalString("phone")
            passenger.totalPrice = try row.optionalInt("total_price")
            passenger.mailFailed = try row.bool("has_mail_failed") ? true : nil
            passenger.movesTo = moves[passenger.bookingNumber]
            return passenger
        }
        var wanted = Array(found.prefix(Listing.maxPageSize))
        var end = found.count > Listing.maxPageSize ? wanted.last : nil
        if query.outOfOrder == true { wanted = try await withConflicts(among: wanted) }
        let page = Array(wanted.prefix(Page.count(of: wanted)))
        if page.count < wanted.count { end = page.last }
        return PassengerList(passengers: page, next: end.map { "\($0.bookingNumber)" })
    }

    private static func condition(for query: PassengersQuery, isCancelled: Bool) -> PostgresStatement {
        let seated: PostgresStatement = "status IN ('pending', 'confirmed')"
        if query.lostSeat == true {
            // The last condition excludes the requests that arrived after the cancellation. They were rejected on
            // insertion, and never had a seat.
            return """
                flight_id = \(query.flightID) AND reason = 'flight_cancelled' AND replaced_by IS NULL
                    AND (status = 'cancelled' OR settled_at <> accepted_at)
                """
        }
        let listsMoved = isCancelled && (query.outOfOrder == true || query.mailFailed == true)
        guard listsMoved else { return "flight_id = \(query.flightID) AND \(seated)" }
        return """
            number = ANY(ARRAY(
                SELECT booking_number FROM booking_changes
                WHERE reason = 'flight_cancelled' AND \(.formerFlight) = \(query.flightID))) AND \(seated)
            """
    }

    /// The passengers whose flights are out of order.
    private func withConflicts(among passengers: [Passenger]) async throws -> [Passenger] {
        let groupIDs = Array(Set(passengers.compactMap(\.groupID)))
        let groups = try await database.inStatements { connection throws(PostgresError) in
            try GroupRows.members(ofGroups: groupIDs, on: connection)
        }
        let conflicts = groups.mapValues { Trip($0.map(\.booking)).conflictsByNumber }
        return passengers.compactMap { passenger in
            var passenger = passenger
            passenger.outOfOrder = passenger.groupID.flatMap { conflicts[$0]?[passenger.bookingNumber] }
            return passenger.outOfOrder == nil ? nil : passenger
        }
    }
}
