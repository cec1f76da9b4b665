import CarameloContract
import CarameloPostgres

// Sales, holds and searches read only the present period of an offer, by the database's clock. The value is null
// without an offer, and empty if nothing is on sale.

extension PostgresStatement {
    /// The present steps of the flight whose id is in `column`.
    static func presentSteps(ofFlight column: PostgresStatement) -> PostgresStatement {
        presentSteps(of: "'flight ' || \(column)")
    }

    /// The present steps for the sales without a flight to the destination whose name is in `column`.
    static func presentSteps(ofDestination column: PostgresStatement) -> PostgresStatement {
        presentSteps(of: "'destination ' || \(column)")
    }

    private static func presentSteps(of subject: PostgresStatement) -> PostgresStatement {
        """
        (SELECT split_part(o.periods, '|', width_bucket(floor(date_part('epoch', now()) * 1000)::bigint, o.starts_ms) + 1)
            FROM offers o WHERE o.subject = (\(subject)) COLLATE "C")
        """
    }
}

extension PostgresRow {
    /// The present steps in the column `steps`; nil without an offer.
    func steps() throws(PostgresError) -> [PriceStep]? { try optionalString("steps").map([PriceStep].init(text:)) }
}
