import CarameloChecking
import CarameloContract
import CarameloRandom

/// Generates a timetable in which every search matches 14 flights, regardless of the timetable's size.
///
/// The timetable consists of blocks. A block has two flights a day from one origin to each of ten destinations, for 50
/// days. Ten blocks with different origins cover the same days, and the next ten blocks cover the following days.
struct StoredFlights {
    static let blockSize = 1_000

    let databaseURL: String
    private let firstDay = Day(of: .now).advanced(by: 2)

    /// Adds flights until there are `count`. booking-intake must have created the tables.
    func fill(_ count: Int) async throws {
        try await executeSQL(
            on: databaseURL,
            """
            INSERT INTO destinations (destination, base_fare, tax, pet_tax)
            SELECT 'Destination ' || n, 32000000, 2560000, 5000000 FROM generate_series(0, 9) n ON CONFLICT DO NOTHING
            """,
            """
            INSERT INTO flights (flight_id, origin, destination, departs_at, arrives_at, seats, base_fare)
            SELECT concat_ws('-', block % 10, destination, day, hour), 'Origin ' || block % 10,
                'Destination ' || destination, departure, departure + interval '90 minutes', 180, 20000000 + day * 1000
            FROM generate_series(0, \(count / Self.blockSize - 1)) block,
                generate_series(block / 10 * 50, block / 10 * 50 + 49) day, generate_series(0, 9) destination,
                unnest(ARRAY\(Self.hours)) hour,
                LATERAL (SELECT timestamptz '\(firstDay) 00:00Z' + (day * 24 + hour) * interval '1 hour' AS departure) d
            ON CONFLICT DO NOTHING
            """, "VACUUM ANALYZE flights")
    }

    /// Returns a search for two seats on a random route and week, and the flight ids that it must find.
    func search(among count: Int, seed: Int) -> (query: FlightsQuery, matches: [String]) {
        var random = SeededGenerator(seed: UInt64(seed))
        let (period, origin) = random.number(0...count / Self.blockSize - 1).quotientAndRemainder(dividingBy: 10)
        let destination = random.number(0...9)
        let first = period * 50 + random.number(0...43)
        let last = first + 6
        var query = FlightsQuery(
            destination: "Destination \(destination)", days: firstDay.advanced(by: first)...firstDay.advanced(by: last))
        query.origin = "Origin \(origin)"
        query.seats = 2
        return (query, (first...last).flatMap { day in Self.hours.map { "\(origin)-\(destination)-\(day)-\($0)" } })
    }

    /// The daily departures, in UTC.
    private static let hours = [11, 13]
}
