import CarameloChecking
import CarameloContract
import CarameloModel

/// Creates a run's oracle. The amounts for points and candies depend on settings that no query returns.
extension Session {
    /// The oracle for an existing installation. It infers these amounts from the events that have arrived so far.
    func inferredOracle(_ defaults: Rules) -> Oracle {
        let seen = probe.seen
        var rules = defaults
        rules.inferPointAmount(from: seen.outcomes.values.compactMap(\.decided))
        let costs = seen.byRequest.keys.compactMap { seen.event(RoutingKey.candyAccounted, of: $0)?.integer("cost") }
        rules.inferCandyCost(from: costs.map(Int.init))
        return Oracle(destinations: [:], rules: rules)
    }

    /// The oracle for private services on a new database.
    /// - Parameter environment: the services' settings.
    package func configuredOracle(_ defaults: Rules, _ environment: [String: String]) -> Oracle {
        var rules = defaults
        rules.pointAmount = environment["LOYALTY_POINT_AMOUNT"].flatMap(Int.init) ?? rules.pointAmount
        rules.candyCost = environment["CANDY_COST"].flatMap(Int.init) ?? rules.candyCost
        let hasSamples = translator.currency == Contract.currency && environment["SAMPLE_DESTINATIONS"] == "1"
        return Oracle(destinations: hasSamples ? Oracle.firstDestinations : [:], rules: rules)
    }
}
