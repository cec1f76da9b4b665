import CarameloClient
import CarameloContract
import CarameloRuntime
import CarameloWebPages

/// Each page takes its currency from the source of its amounts, so that a wrong `CURRENCY` cannot mislabel them.
extension Pages {
    /// Wraps the handler of a page whose amounts come from Redis.
    func showingStatistics(_ page: @escaping Routes.Handler) -> Routes.Handler {
        { context in
            var found = try await projection.storedCurrency()
            if found == nil { found = await currency.find(asking: queries.connection) }
            return try await page(withCurrency(context, found))
        }
    }

    /// Wraps the handler of a page whose amounts come from booking-intake. Such a page also works without Redis.
    func showingSales(_ page: @escaping Routes.Handler) -> Routes.Handler {
        { context in
            var found = await currency.find(asking: queries.connection)
            if found == nil { found = try? await projection.storedCurrency() }
            return try await page(withCurrency(context, found))
        }
    }

    private func withCurrency(_ context: RequestContext, _ currency: Currency?) -> RequestContext {
        var context = context
        context.currency = currency ?? projection.configuredCurrency
        return context
    }
}
