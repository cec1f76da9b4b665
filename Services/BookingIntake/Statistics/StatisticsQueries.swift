import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// The queries with which stats reconciles its statistics with the database.
struct StatisticsQueries: Sendable {
    let database: Database

    /// Handles `query.settled`.
    func handle(_ query: Received<SettledQuery>) async throws -> Disposition {
        guard let chunk = query.message.chunk else {
            return query.reply(try await RecentOutcomesReader(database: database).dueInReports())
        }
        let last = try await BookingNumbers.last(in: database)
        var reply = SettledAnswer(lastBooking: last, settled: try await checksums(ofChunk: chunk))
        let next = try await BookingNumbers.first(from: (chunk + 1) * SettledChunk.size, in: database)
        reply.nextChunk = next.map { $0 / SettledChunk.size }
        return query.reply(reply)
    }

    /// The counts and checksums of a chunk of booking numbers. For a record, the time of the import counts as the
    /// chunk's last change, instead of the original confirmation time.
    func checksums(ofChunk chunk: Int) async throws -> SettledChunk {
        let divisor = PostgresBinding(.int(SettledChunk.divisor))
        let rows = try await database.run(
            """
            SELECT status, passenger_age, count(*) AS bookings,
                coalesce(sum(total_price % \(divisor)), 0)::bigint AS prices,
                coalesce(sum(settled_ms % \(divisor) + coalesce(cancelled_ms % \(divisor), 0)), 0)::bigint AS times,
                max(greatest(settled_ms, cancelled_ms, imported_ms)) AS changed_ms,
                min(coalesce(imported_ms, settled_ms)) AS first_ms
            FROM bookings, LATERAL (SELECT
                (date_part('epoch', settled_at) * 1000)::bigint AS settled_ms,
                (date_part('epoch', cancelled_at) * 1000)::bigint AS cancelled_ms,
                CASE WHEN is_record THEN (date_part('epoch', accepted_at) * 1000)::bigint END AS imported_ms) t
            WHERE number >= \(chunk * SettledChunk.size) AND number < \((chunk + 1) * SettledChunk.size)
            GROUP BY status, passenger_age
            """)
        let byStatus = try Dictionary(grouping: rows) { Booking.Status(rawValue: try $0.string("status")) }
        func sum(_ column: StaticString, of statuses: Booking.Status...) throws -> Int {
            try statuses.flatMap { byStatus[$0] ?? [] }.reduce(0) { try $0 + $1.int(column) }
        }
        let confirmed = byStatus[.confirmed] ?? []
        var ages: [Int] = []
        for row in confirmed {
            let age = try row.int("passenger_age")
            if ages.count <= age { ages += Array(repeating: 0, count: age + 1 - ages.count) }
            ages[age] = try row.int("bookings")
        }
        return try SettledChunk(
            chunk: chunk, confirmed: sum("bookings", of: .confirmed, .cancelled),
            rejected: sum("bookings", of: .rejected),
            cancelled: sum("bookings", of: .cancelled), prices: sum("prices", of: .confirmed, .cancelled),
            times: sum("times", of: .confirmed, .cancelled, .rejected),
            changedAt: rows.compactMap { try $0.optionalTime("changed_ms") }.max(), ages: ages,
            confirmedFrom: confirmed.map { try $0.time("first_ms") }.min())
    }

    /// The latest outcome of each decided booking in a range of numbers, for a rebuild.
    func decidedBookings(_ numbers: Range<Int>) async throws -> [BookingOutcome] {
        try await database.run(
            """
            SELECT \(StoredBooking.columnsWithoutLookups) FROM bookings b
            WHERE number >= \(numbers.lowerBound) AND number < \(numbers.upperBound) AND status <> 'pending'
            ORDER BY number
            """
        ).map(StoredBooking.init).compactMap(\.forStatistics)
    }
}

extension StoredBooking {
    /// The latest outcome, with only the fields that statistics need. A cancellation includes its confirmation.
    fileprivate var forStatistics: BookingOutcome? {
        guard var outcome = hasKnownDestination ? outcomes.last : outcomes.last?.withoutDestination else { return nil }
        outcome.set(PassengerField.all, from: PassengerDetails())
        outcome.problems = nil
        if outcome.status != .rejected { outcome.reason = nil }
        outcome.baseFare = nil
        // candy-accounting compares the currency with its own, and reads an absent currency as COP.
        if outcome.currency == Currency.cop.code { outcome.currency = nil }
        outcome.departsAt = nil
        outcome.setRoute(nil)
        outcome.heldDepartsAt = nil
        outcome.movedFrom = nil
        outcome.currentTotal = nil
        outcome.groupID = nil
        return outcome
    }
}
