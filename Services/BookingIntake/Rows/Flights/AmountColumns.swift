import CarameloContract
import CarameloPostgres

/// The parts of statements that list the amounts of `flights` or `destinations`.
enum AmountColumns {
    static let names = FlightAmount.all.list { "\(sql: $0.column)" }

    /// The select list for the own amounts of a flight `f`.
    static let ofFlight = FlightAmount.all.list { "f.\(sql: $0.column) AS \(sql: $0.ownColumn)" }

    /// The assignments for `ON CONFLICT DO UPDATE SET`.
    static let updates = FlightAmount.all.list { "\(sql: $0.column) = excluded.\(sql: $0.column)" }

    /// The parameters for ``names``.
    static func values(of terms: SaleTerms) -> PostgresStatement { FlightAmount.all.list { "\(terms[$0])" } }
}
