import CarameloContract
import CarameloPostgres
import CarameloTime

/// A row of the table `tariffs`.
struct StoredTariff: Sendable {
    var tariff = Tariff.empty
    var at: Timestamp?
    var by: String?
    /// The installation's time zone when the tariff was set.
    var clock = LocalClock.utc

    /// The inputs of a flight's prices.
    func basis(of flight: SeatedFlight) -> PriceBasis {
        basis(
            of: PricedFlight(flight.stored.terms), id: flight.stored.flightID,
            originZone: flight.stored.originTimeZone, destination: flight.destinationFare)
    }

    /// The inputs of the prices of the sales without a flight.
    func basis(of destination: Destination) -> PriceBasis {
        basis(of: PricedFlight(destination: destination.destination), originZone: nil, destination: destination.fare)
    }

    func basis(of flight: PricedFlight, id: String? = nil, originZone: String?, destination: FareAmounts) -> PriceBasis
    {
        let day = flight.departsAt.map(clock.forAirport(in: originZone).day)
        return PriceBasis(flightID: id, flight: flight, day: day, destination: destination)
    }
}

/// The statements for the table `tariffs`.
enum TariffRows {
    /// The time zone of the current tariff, if that has rules.
    static let zoneInUse: PostgresStatement =
        "SELECT CASE WHEN has_rules THEN time_zone END AS time_zone FROM tariffs ORDER BY revision DESC LIMIT 1"

    /// Queues the lookup of a revision, by default the current one.
    /// - Returns: the latest tariff up to that revision, and the database's time.
    static func read(revision: Int = .max, on connection: isolated PostgresConnection) -> Queued<
        (stored: StoredTariff, now: Timestamp)
    > {
        let lookup = connection.enqueue(
            """
            SELECT \(milliseconds: "n.now") AS now_ms, \(milliseconds: "t.at") AS at_ms, t.by, t.time_zone, t.tariff
            FROM (SELECT now()) n LEFT JOIN (
                SELECT * FROM tariffs WHERE revision <= \(revision) ORDER BY revision DESC LIMIT 1) t ON true
            """)
        return { () throws(PostgresError) in
            let row = try connection.rows(of: lookup)[0]
            let now = try row.time("now_ms")
            guard let json = try row.optionalString("tariff") else { return (StoredTariff(), now) }
            let zone = try row.string("time_zone")
            guard let tariff = try? JSON.decode(Tariff.self, from: Array(json.utf8), limit: .max),
                let clock = try? LocalClock(timeZone: zone)
            else { throw PostgresError(.unexpectedResult, "the stored tariff or its time zone \(zone) can't be read") }
            return (
                StoredTariff(tariff: tariff, at: try row.time("at_ms"), by: try row.string("by"), clock: clock), now
            )
        }
    }

    /// - Parameter command: the ``Edit/identity`` of the `tariff.set`.
    static func insert(
        _ tariff: Tariff, by author: String, command: String, timeZone: String,
        on connection: isolated PostgresConnection
    ) {
        let json = String(decoding: JSON.encode(tariff), as: UTF8.self)
        connection.enqueue(
            """
            INSERT INTO tariffs (revision, by, command, has_rules, time_zone, tariff)
            VALUES (\(tariff.revision), \(author), md5(\(command)::text)::uuid, \(!tariff.rules.isEmpty), \(timeZone), \(json))
            """)
    }

    /// The revision that a command has stored.
    static func revision(storedBy command: String, on connection: isolated PostgresConnection) throws(PostgresError)
        -> Int?
    {
        try connection.run("SELECT max(revision) AS revision FROM tariffs WHERE command = md5(\(command)::text)::uuid")[
            0
        ]
        .optionalInt("revision")
    }
}
