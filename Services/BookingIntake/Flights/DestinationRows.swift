import CarameloContract
import CarameloPostgres

/// Reads the table `destinations`.
enum DestinationRows {
    /// Selects the columns that ``Destination`` reads.
    static func select(where condition: PostgresStatement) -> PostgresStatement {
        """
        SELECT destination, base_fare, tax, pet_tax, time_zone, \(.currency) AS currency FROM destinations
        WHERE \(condition)
        """
    }

    /// The registered destinations among `names`, by name.
    static func find(_ names: [String], in database: Database) async throws -> [String: Destination] {
        if names.isEmpty { return [:] }
        let found = try await database.run(select(where: "destination = ANY(\(names)::text[])")).map(Destination.init)
        return Dictionary(found.map { ($0.destination, $0) }) { first, _ in first }
    }
}

extension Destination {
    init(_ row: PostgresRow) throws(PostgresError) {
        self.init(
            destination: try row.string("destination"), baseFare: try row.int("base_fare"), tax: try row.int("tax"),
            petTax: try row.int("pet_tax"), currency: try row.string("currency"))
        timeZone = try row.optionalString("time_zone")
    }
}
