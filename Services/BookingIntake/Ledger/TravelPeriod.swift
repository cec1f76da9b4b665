import CarameloContract
import CarameloPostgres
import CarameloTime

/// A range of days of departure, which begins and ends at a different time in each origin's time zone.
struct TravelPeriod {
    /// The times of the days at the origins without a zone of their own.
    private let usual: Range<Timestamp>
    /// The origins at which the days have other times.
    private let exceptions: [(origin: String, time: Range<Timestamp>)]

    /// Reads the places' time zones. The times are computed here, so that PostgreSQL's rules for a zone cannot differ
    /// from those by which departures are shown.
    /// - Returns: nil if `days` is nil.
    static func read(_ days: ClosedRange<Day>?, clock: LocalClock, in database: Database) async throws -> Self? {
        guard let days else { return nil }
        let usual = clock.time(of: days)
        let rows = try await database.run("SELECT destination, time_zone FROM destinations WHERE time_zone IS NOT NULL")
        let places = try rows.map { row in
            try (origin: row.string("destination"), time: clock.forAirport(in: row.string("time_zone")).time(of: days))
        }
        return Self(usual: usual, exceptions: places.filter { $0.time != usual })
    }

    /// The condition that a flight `f` departs in the period. The first two comparisons let an index find the flights.
    var includesFlight: PostgresStatement {
        let times = [usual] + exceptions.map(\.time)
        let (starts, ends) = (times.map(\.lowerBound), times.map(\.upperBound))
        let position: PostgresStatement =
            "coalesce(array_position(\(exceptions.map(\.origin))::text[], f.origin), 0) + 1"
        func atOrigin(_ bounds: [Timestamp]) -> PostgresStatement {
            "(\(PostgresBinding(.times(bounds)))::bigint[])[\(position)]"
        }
        return """
            f.departs_at >= \(time: starts.min()) AND f.departs_at < \(time: ends.max())
                AND int8range(\(atOrigin(starts)), \(atOrigin(ends))) @> \(milliseconds: "f.departs_at")
            """
    }
}
