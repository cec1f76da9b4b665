import CarameloContract
import CarameloPostgres
import CarameloRuntime

/// Handles `query.publishers` and `query.holders`.
struct PublisherQueries: Sendable {
    let database: Database
    let settings: SaleSettings

    var handlers: [Handler] {
        [
            Handler(\.queryPublishers) { $0.reply(try await publishers()) },
            Handler(\.queryHolders) { $0.reply(try await holders(on: $0.message.flightID)) },
        ]
    }

    private func publishers() async throws -> PublisherList {
        // The recursion visits each publisher once in the index, however many expired holds it has.
        let rows = try await database.run(
            """
            WITH RECURSIVE holders (publisher) AS (
                SELECT min(publisher) FROM held_seats WHERE seats > 0
                UNION ALL SELECT (SELECT min(h.publisher) FROM held_seats h WHERE seats > 0 AND h.publisher > p.publisher)
                FROM holders p WHERE p.publisher IS NOT NULL)
            SELECT publisher, promotion, hold_seats, held
            FROM publisher_terms FULL JOIN holders USING (publisher), seats_held_by_publisher(publisher, now()) AS held
            WHERE promotion IS NOT NULL OR held > 0 ORDER BY publisher
            """)
        let publishers = try rows.map { row in
            let terms = try PublisherTerms(row)
            return PublisherList.Entry(
                publisher: try row.string("publisher"), promotion: terms.promotion, holdSeats: terms.holdSeats,
                seatsHeld: try row.int("held"))
        }
        return PublisherList(publishers: publishers, holdSeats: settings.maxHeldSeats)
    }

    private func holders(on flight: String) async throws -> HolderList {
        let rows = try await database.run(
            """
            SELECT publisher, sum(seats) AS held, \(milliseconds: "max(expires_at)") AS until_ms FROM held_seats
            WHERE flight_id = \(flight) AND expires_at > now() AND seats > 0
            GROUP BY publisher ORDER BY held DESC, publisher
            """)
        return HolderList(
            holders: try rows.map {
                .init(publisher: try $0.string("publisher"), seats: try $0.int("held"), until: try $0.time("until_ms"))
            })
    }
}
