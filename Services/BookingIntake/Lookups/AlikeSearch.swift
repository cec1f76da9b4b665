import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Handles `query.alike`. Three statements read the bookings of all rows: by id, by flight and by address.
struct AlikeSearch: Sendable {
    private typealias Candidate = (passenger: Person, booking: AlikeAnswer.Booking)

    /// The maximum number of similar bookings for one row.
    private static let maxSimilar = 20

    let inbox: CommandInbox
    private var database: Database { inbox.database }

    func handle(_ query: Received<AlikeQuery>) async throws -> Disposition {
        if query.message.rows.isEmpty {
            return query.reply(AlikeAnswer([], progress: try await progress(since: query.message.since)))
        }
        let results = try await results(of: query.message, for: query.publisher)
        return query.reply(json: Page.encode(results) { AlikeAnswer($0) })
    }

    /// A search can't find a request that still waits in a queue, such as a row of an import that was just interrupted.
    private func progress(since: Timestamp?) async throws -> AlikeAnswer.Progress {
        let row = try await database.run(
            """
            SELECT \(milliseconds: "now()") AS now_ms, (\(BookingNumbers.last)) AS last,
                \(milliseconds: .drainedAt(QueueDrain.requestQueues)) AS drained_ms
            """)[0]
        let since = try since ?? row.time("now_ms")
        let isStored = try row.optionalTime("drained_ms").map { $0 > since } ?? false
        if !isStored { inbox.requestDrain() }
        return AlikeAnswer.Progress(since: since, isStored: isStored, lastBooking: try row.int("last"))
    }

    /// - Parameter publisher: the only publisher whose bookings are visible; nil for all.
    private func results(of query: AlikeQuery, for publisher: String?) async throws -> [AlikeAnswer.Result] {
        let named = try await select(where: "request_id = ANY(\(query.rows.flatMap(\.ids))::text[])")
        let byID = Dictionary(uniqueKeysWithValues: named.map { ($0.requestID, $0) })
        var results = query.rows.map { row in
            var result = AlikeAnswer.Result()
            for booking in row.ids.compactMap({ byID[$0] }) {
                if publisher == nil || booking.publisher == publisher {
                    result.named.append(AlikeAnswer.Booking(booking))
                } else {
                    result.foreign.append(booking.requestID)
                }
            }
            return result
        }
        let open = results.indices.filter { index in
            !results[index].named.contains {
                $0.isActive && query.rows[index].ticket.differences(from: $0.ticket).isEmpty
            }
        }
        let scope: PostgresStatement = """
            status <> 'rejected' AND number <= \(query.lastBooking ?? .max)::bigint
                AND (publisher = \(publisher) OR \(publisher)::text IS NULL)
            """
        let tickets = open.map { query.rows[$0].ticket }
        let byFlight = try await passengers(onFlightsOf: tickets.filter { $0.flight != nil }, scope)
        let byAddress = try await sales(toAddressesOf: tickets.filter { $0.flight == nil }, scope)
        for index in open {
            let row = query.rows[index]
            let candidates =
                row.ticket.flight == nil ? byAddress[row.ticket.email?.lowercased()] : byFlight[row.ticket.flight]
            results[index].similar = Self.similar(to: row, among: candidates ?? [])
        }
        return results
    }

    private static func similar(to row: AlikeQuery.Row, among candidates: [Candidate]) -> [AlikeAnswer.Booking] {
        guard !candidates.isEmpty, let passenger = row.ticket.passenger else { return [] }
        let found = candidates.filter {
            passenger.mayBe($0.passenger) && row.ticket.hasSameJourney(as: $0.booking.ticket)
        }
        .map { (booking: $0.booking, distance: row.ticket.differences(from: $0.booking.ticket).count) }
        .sorted { ($0.distance, -$0.booking.number) < ($1.distance, -$1.booking.number) }
        let skipped = min(max(0, row.rank - maxSimilar / 2), found.count { $0.distance == 0 })
        return found.dropFirst(skipped).prefix(maxSimilar).map(\.booking)
    }

    /// The passengers by flight. Only those are read who have about the age or the address of one of the tickets.
    private func passengers(onFlightsOf tickets: [Ticket], _ scope: PostgresStatement) async throws
        -> [String?: [Candidate]]
    {
        if tickets.isEmpty { return [:] }
        let flights = PostgresBinding(.texts(tickets.map(\.flight)))
        let found = try await select(
            where: """
                flight_id = ANY(\(flights)::text[]) AND \(scope) AND (
                    (flight_id, passenger_age::bigint) IN (
                        SELECT flight, age + years FROM unnest(\(flights)::text[], \(tickets.map { $0.age ?? 0 })::bigint[])
                            AS t(flight, age), generate_series(-1, 1) AS years)
                    OR lower(email) IN (SELECT lower(unnest(\(tickets.map(\.email))::text[]))))
                """)
        return Dictionary(grouping: Self.candidates(found), by: \.booking.ticket.flight)
    }

    /// The bookings by address. For past sales, only those of the same period are read.
    private func sales(toAddressesOf tickets: [Ticket], _ scope: PostgresStatement) async throws -> [String?:
        [Candidate]]
    {
        if tickets.isEmpty { return [:] }
        let times = tickets.compactMap(\.sale?.at)
        var period: PostgresStatement = "true"
        if times.count == tickets.count, let first = times.min(), let last = times.max() {
            period = """
                settled_at BETWEEN \(time: first.advanced(bySeconds: -Ticket.saleToleranceSeconds))
                    AND \(time: last.advanced(bySeconds: Ticket.saleToleranceSeconds))
                """
        }
        let found = try await select(
            where: """
                \(.addressKey(of: "email")) = ANY(ARRAY(
                    SELECT \(.addressKey(of: "address")) FROM unnest(\(tickets.map(\.email))::text[]) AS address))
                    AND \(period) AND \(scope)
                """)
        return Dictionary(grouping: Self.candidates(found)) { $0.booking.ticket.email?.lowercased() }
    }

    private static func candidates(_ bookings: [StoredBooking]) -> [Candidate] {
        bookings.map(AlikeAnswer.Booking.init).compactMap { booking in booking.ticket.passenger.map { ($0, booking) } }
    }

    private func select(where condition: PostgresStatement) async throws -> [StoredBooking] {
        try await database.run("SELECT \(StoredBooking.columnsWithoutLookups) FROM bookings b WHERE \(condition)")
            .map(StoredBooking.init)
    }
}

extension AlikeAnswer.Booking {
    fileprivate init(_ stored: StoredBooking) {
        let ticket = stored.ticket(with: stored.details)
        self.init(
            requestID: stored.requestID, number: stored.number, status: stored.status.line,
            storedAt: stored.request.acceptedAt, ticket: ticket)
        var requested = stored.ticket(with: stored.originalDetails)
        requested.flight = stored.decision?.movedFrom?.flightID ?? requested.flight
        if requested != ticket { original = requested }
        if ticket.sale != nil { currency = stored.currency }
        reason = stored.reason
        problems = stored.request.problems.flatMap(StoredProblems.read)
    }
}

extension StoredBooking {
    fileprivate func ticket(with details: PassengerDetails) -> Ticket {
        var ticket = Ticket()
        ticket.name = details.passengerName
        ticket.age = booking.passengerAge
        ticket.email = details.email
        ticket.destination = booking.destination
        ticket.flight = details.flightID
        ticket.pet = booking.hasPet
        ticket.promotion = booking.hasPromotion
        if let decision, let discount = decision.discount, let fare = booking.fare {
            let price = Price(baseFare: fare.baseFare, discount: discount, tax: fare.tax, petTax: fare.petTax)
            ticket.sale = Ticket.Sale(at: decision.at, price: price, isRecord: booking.isRecord)
        }
        return ticket
    }
}
