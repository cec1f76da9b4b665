import CarameloContract
import CarameloPostgres

/// The queries with which stats reconciles its statistics with the database.
extension BookingStore {
    /// Allocates the next checkpoint number if the latest checkpoint is older than `interval`. Only one replica
    /// succeeds.
    /// - Returns: the number and the database's time; `nil` if no checkpoint is due.
    func nextCheckpoint(after interval: Duration) async throws -> (number: Int, madeAt: Timestamp)? {
        let seconds = PostgresBinding(.int(Int(interval.components.seconds)))
        // A latest checkpoint in the future means that the clock was set back.
        let rows = try await run(
            """
            UPDATE checkpoints SET number = number + 1, made_at = clock_timestamp()
            WHERE made_at NOT BETWEEN now() - \(seconds) * interval '1 second'
                AND now() + \(seconds) * interval '1 second'
            RETURNING number, (extract(epoch FROM made_at) * 1000)::bigint AS made_ms
            """)
        return try rows.first.map { row in (try row.int("number"), try row.time("made_ms")) }
    }

    /// The counts and checksums of a chunk of booking numbers. For a record, the time of the import counts as the
    /// chunk's last change, instead of the original confirmation time.
    func checksums(ofChunk chunk: Int) async throws -> SettledChunk {
        let inChunk: PostgresStatement = """
            number >= \(chunk * SettledChunk.size) AND number < \((chunk + 1) * SettledChunk.size)
            """
        let divisor = PostgresBinding(.int(SettledChunk.divisor))
        let row = try await run(
            """
            SELECT count(*) FILTER (WHERE status IN ('confirmed', 'cancelled')) AS confirmed,
                count(*) FILTER (WHERE status = 'rejected') AS rejected,
                count(*) FILTER (WHERE status = 'cancelled') AS cancelled,
                coalesce(sum(total_price % \(divisor)), 0)::bigint AS prices,
                coalesce(sum(s.time % \(divisor)), 0)::bigint + coalesce(sum(c.time % \(divisor)), 0)::bigint AS times,
                greatest(max(s.time), max(c.time),
                    (extract(epoch FROM max(accepted_at) FILTER (WHERE is_record)) * 1000)::bigint) AS changed_ms
            FROM bookings,
                LATERAL (SELECT (extract(epoch FROM settled_at) * 1000)::bigint AS time) s,
                LATERAL (SELECT (extract(epoch FROM cancelled_at) * 1000)::bigint AS time) c
            WHERE \(inChunk)
            """)[0]
        let (ages, confirmedFrom) = try await passengersByAge(where: inChunk)
        return SettledChunk(
            chunk: chunk, confirmed: try row.int("confirmed"), rejected: try row.int("rejected"),
            cancelled: try row.int("cancelled"), prices: try row.int("prices"), times: try row.int("times"),
            changedAt: try row.optionalTime("changed_ms"), ages: ages, confirmedFrom: confirmedFrom)
    }

    /// The number of confirmed bookings for each age, and when the first of them was confirmed.
    private func passengersByAge(where inChunk: PostgresStatement) async throws -> (ages: [Int], since: Timestamp?) {
        let rows = try await run(
            """
            SELECT passenger_age, count(*) AS passengers,
                (extract(epoch FROM min(CASE WHEN is_record THEN accepted_at ELSE settled_at END)) * 1000)::bigint
                    AS first_ms
            FROM bookings WHERE \(inChunk) AND status = 'confirmed' GROUP BY passenger_age
            """)
        var ages: [Int] = []
        for row in rows {
            let age = try row.int("passenger_age")
            if ages.count <= age { ages += Array(repeating: 0, count: age + 1 - ages.count) }
            ages[age] = try row.int("passengers")
        }
        return (ages, try rows.map { try $0.time("first_ms") }.min())
    }

    /// The latest outcome of each decided booking in a range of numbers, for a rebuild.
    func decidedBookings(_ numbers: Range<Int>) async throws -> [BookingOutcome] {
        try await bookings(
            where: """
                number >= \(numbers.lowerBound) AND number < \(numbers.upperBound) AND status <> 'pending'
                ORDER BY number
                """
        ).compactMap(\.forStatistics)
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
