import CarameloContract
import CarameloPostgres

/// Reads and writes the table `publisher_terms`.
enum PublisherRows {
    static func select(_ publishers: [String]) -> PostgresStatement {
        "SELECT publisher, promotion, hold_seats FROM publisher_terms WHERE publisher = ANY(\(publishers)::text[])"
    }

    /// The terms in the rows of ``select(_:)``, by publisher.
    static func read(_ rows: PostgresRows) throws(PostgresError) -> [String: PublisherTerms] {
        var terms: [String: PublisherTerms] = [:]
        for row in rows { terms[try row.string("publisher")] = try PublisherTerms(row) }
        return terms
    }

    static func store(_ terms: PublisherTerms, of publisher: String, on connection: isolated PostgresConnection) {
        connection.enqueue(
            """
            INSERT INTO publisher_terms (publisher, promotion, hold_seats)
            VALUES (\(publisher), \(terms.promotion), \(terms.holdSeats))
            ON CONFLICT (publisher) DO UPDATE SET promotion = excluded.promotion, hold_seats = excluded.hold_seats
            """)
    }
}

extension PublisherTerms {
    /// - Parameter row: its columns are null if the publisher has no stored terms.
    init(_ row: PostgresRow) throws(PostgresError) {
        self.init(promotion: try row.optionalBool("promotion") ?? false, holdSeats: try row.optionalInt("hold_seats"))
    }
}
