import CarameloLanguages
import CarameloModel

/// The results of a run's sales under its tariffs. The property names are keys of `report.json`.
struct TariffCounts: Codable, Sendable {
    let tariffs: Int
    /// The holds and bookings whose prices were compared with the model.
    let prices: Int
    /// Those for which the model allowed only one price.
    let exact: Int
    let offTariff: Int

    /// - Parameter oracle: has the stored bookings. A request without a price counts as no price.
    init(_ sales: TariffSales, _ oracle: Oracle, _ findings: [Verdict.Finding]) {
        let choices = sales.expectations.flatMap { step, prices in
            let confirmed = step.action.requests.count { oracle.bookings[$0.id]?.decided.amounts != nil }
            return Array(repeating: prices?.count, count: step.held == nil ? confirmed : 1)
        }
        tariffs = sales.replies.count
        prices = choices.count { $0 != nil }
        exact = choices.count { $0 == 1 }
        offTariff = findings.count { $0.kind == Difference.Kind.offTariff.rawValue }
    }

    var rows: [Verdict.Counts.Row] {
        [
            ("tariffs", tariffs, "Tariffs that were set during the load, and answered.", false),
            ("tariff prices", prices, "Holds and bookings whose prices were compared with these tariffs.", false),
            ("exact prices", exact, "Those that had only one allowed price, because no change was under way.", false),
            ("off tariff", offTariff, "Prices that no tariff in force explains.", true),
        ]
    }

    /// A summary such as `412 prices checked under 7 tariffs, 0 off tariff`.
    var sentence: String {
        "\(NumberFormat.count(prices, "price")) checked under \(NumberFormat.count(tariffs, "tariff")), "
            + "\(NumberFormat.count(offTariff)) off tariff"
    }
}
