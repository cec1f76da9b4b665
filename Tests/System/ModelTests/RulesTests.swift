import CarameloModel
import Testing

@Suite("the settings that the verifier infers")
struct RulesTests {
    private static let totals = [8_990, 12_345, 60_000, 5_000_001, 39_560_000]

    private func confirmed(_ total: Int, points: Int, isFirst: Bool = false) -> Outcome {
        var outcome = Outcome(.confirmed)
        outcome.amounts = Amounts(base: total, discount: 0, tax: 0, petTax: 0, total: total)
        outcome.points = points + (isFirst ? 500 : 0)
        outcome.isFirst = isFirst
        return outcome
    }

    @Test("the inferred amount explains all correct points", arguments: [1, 100, 777, 1_000_000, 90_000_000])
    func pointAmount(amount: Int) {
        let correct = Self.totals.map { confirmed($0, points: $0 / amount, isFirst: $0 == 60_000) }
        var rules = Rules(currency: "EUR")
        let wrong = confirmed(39_560_000, points: 2 * (39_560_000 / amount) + 1)
        rules.inferPointAmount(from: correct + correct + [wrong])
        #expect(Self.totals.map { $0 / rules.pointAmount } == Self.totals.map { $0 / amount })
    }

    @Test("the currency's defaults stay unless other amounts explain more")
    func defaults() {
        var rules = Rules()
        rules.inferPointAmount(from: [confirmed(39_560_000, points: 39)])
        rules.inferCandyCost(from: [])
        #expect([rules.pointAmount, rules.candyCost] == [1_000_000, 50_000])
    }

    @Test("one wrong event does not change the cost of a candy")
    func candyCost() {
        var rules = Rules(currency: "EUR")
        rules.inferCandyCost(from: [75, 150, 75])
        #expect(rules.candyCost == 25)
    }
}
