import CarameloContract
import CarameloPostgres
import CarameloRuntime

// The table `installation` has the currency of all stored amounts. Events take their currency from there, not from the
// settings, so no replica can relabel an amount.

extension PostgresStatement {
    static let currency: PostgresStatement = "(SELECT currency FROM installation)"
}

extension PostgresConnection {
    /// Adapts a database that the same transaction has created.
    func setUpInstallation(_ settings: SaleSettings) throws(PostgresError) {
        try run("UPDATE installation SET currency = \(settings.currency.code)")
        // The fares of the samples are in pesos.
        if !settings.hasSampleDestinations || settings.currency != .cop { try run("DELETE FROM destinations") }
    }
}

extension BookingStore {
    private struct CurrencyMismatch: Error, CustomStringConvertible {
        let description: String
    }

    /// - Throws: ``DependencyUnavailable`` if the database has another currency than this replica.
    func requireOwnCurrency() async throws {
        let stored = try await run("SELECT \(.currency) AS currency")[0].string("currency")
        if stored == sale.currency.code { return }
        let problem = "the amounts in the database are in \(stored), but \(Currency.variable) is \(sale.currency)"
        throw DependencyUnavailable("PostgreSQL", CurrencyMismatch(description: problem))
    }
}
