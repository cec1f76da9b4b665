import CarameloContract
import CarameloPostgres

/// Finds the stored spelling of the places in flight searches, whatever their letter case and accents.
struct PlaceNames: Sendable {
    let database: Database

    /// Selects each `name` that occurs in a column of `flights`. The recursion reads one index entry for each place,
    /// instead of all flights.
    static func all(in column: PostgresStatement) -> PostgresStatement {
        """
        WITH RECURSIVE places AS (
            SELECT min(\(column)) AS name FROM flights
            UNION ALL SELECT (SELECT min(\(column)) FROM flights WHERE \(column) > name) FROM places
            WHERE name IS NOT NULL)
        SELECT name FROM places WHERE name IS NOT NULL
        """
    }

    /// Returns the searches with the stored spellings. A name is kept if a place has exactly that name, and if no place
    /// or several places match it.
    func respelled(_ queries: [FlightsQuery]) async throws -> [FlightsQuery] {
        let origins = try await spellings(of: queries.compactMap(\.origin), in: "origin")
        let destinations = try await spellings(of: queries.compactMap(\.destination), in: "destination")
        return queries.map { query in
            var query = query
            query.origin = query.origin.map { origins[$0] ?? $0 }
            query.destination = query.destination.map { destinations[$0] ?? $0 }
            return query
        }
    }

    /// The replacements for the names that no flight has in a column.
    private func spellings(of names: [String], in column: PostgresStatement) async throws -> [String: String] {
        if names.isEmpty { return [:] }
        let unknown = try await database.run(
            """
            SELECT name FROM unnest(\(Array(Set(names)))::text[]) AS name
            WHERE (SELECT true FROM flights WHERE \(column) = name ORDER BY departs_at LIMIT 1) IS NULL
            """
        ).map { try $0.string("name") }
        if unknown.isEmpty { return [:] }
        let stored = try await database.run(Self.all(in: column)).map { try $0.string("name") }
        let places = Dictionary(grouping: stored, by: Text.withoutCaseAndAccents)
        return unknown.reduce(into: [:]) { spellings, name in
            if let matches = places[Text.withoutCaseAndAccents(name)], matches.count == 1 {
                spellings[name] = matches[0]
            }
        }
    }
}
