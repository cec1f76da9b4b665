import CarameloContract

/// Findings about services whose `CURRENCY` differs from the installation's currency.
extension HealthChecks {
    /// booking-intake is the reference, because it refuses to start unless its setting matches its database.
    var currencyFindings: [Finding] {
        guard let intake = replies.started(.bookingIntake).first else { return [] }
        let expected = Currency(known: intake.currency)
        return HealthReporter.allCases.flatMap { reporter in
            let others = Set(replies.started(reporter).map { Currency(known: $0.currency) }).subtracting([expected])
            return others.map(\.code).sorted().map { mismatch(reporter.rawValue, has: $0, expected: expected) }
        }
    }

    private func mismatch(_ service: String, has code: String, expected: Currency) -> Finding {
        let text = localized(
            "\(service) runs with the currency \(code), but booking-intake has \(expected)",
            "\(service) corre con la moneda \(code), pero booking-intake tiene \(expected)")
        let setting = "`\(Currency.variable)=\(expected)`"
        let fix = localized(
            "set \(setting) for every replica of \(service), and restart it",
            "configure \(setting) en todas las réplicas de \(service) y reinícielo")
        return Finding(level: .problem, code: "currency_differs", service: service, text: text, fix: fix)
    }
}
