import CarameloContract

/// The combined effects of the rules that match a sale, and the price that results from them.
struct Effects {
    /// The load from which these rules match; nil for any load.
    var loadAbove: Int?
    // The position of the last rule that sets each value. A rule's amount does not count if the flight has its own.
    private(set) var baseFare: Int?
    private(set) var tax: Int?
    private var petTax: Int?
    private var taxPercent: Int?
    private var promotion: Int?
    /// The sum of the rules' `percent`, in hundredths.
    private var percent = 0

    /// Adds a matching rule. The rules may be added in any order.
    mutating func add(rule index: Int, of tariff: Tariff, to flight: PricedFlight) {
        func take(_ last: inout Int?) { last = max(last ?? index, index) }
        if tariff.rules[index].baseFare != nil, flight.baseFare == nil { take(&baseFare) }
        if tariff.rules[index].tax != nil, flight.tax == nil { take(&tax) }
        if tariff.rules[index].petTax != nil, flight.petTax == nil { take(&petTax) }
        if tariff.rules[index].taxPercent != nil { take(&taxPercent) }
        if tariff.rules[index].promotion != nil { take(&promotion) }
        percent += tariff.rules[index].percent?.hundredths ?? 0
    }

    /// Inserts the positions of the rules whose values count.
    func insertDecidingRules(into rules: inout Set<Int>) {
        for case let index? in [baseFare, tax, petTax, taxPercent, promotion] { rules.insert(index) }
    }

    func step(of tariff: Tariff, for basis: PriceBasis) -> PriceStep {
        let (rules, own) = (tariff.rules, basis.flight)
        let maximum = Contract.amounts.upperBound
        var fare = own.baseFare ?? baseFare.flatMap { rules[$0].baseFare } ?? basis.baseFare
        if percent != 0 {
            let limits = TariffRule.percentLimits
            let change = min(max(percent, limits.lowerBound * 100), limits.upperBound * 100)
            fare = min(Percentage(hundredths: 10_000 + change).of(fare, roundedTo: tariff.roundTo), maximum)
        }
        let fixedTax = own.tax ?? tax.flatMap { rules[$0].tax } ?? basis.tax
        let taxOnFare = taxPercent.flatMap { rules[$0].taxPercent }?.of(fare) ?? 0
        return PriceStep(
            loadAbove: loadAbove, baseFare: fare, tax: min(fixedTax + taxOnFare, maximum),
            petTax: own.petTax ?? petTax.flatMap { rules[$0].petTax } ?? basis.petTax,
            promotion: promotion.flatMap { rules[$0].promotion } ?? .standardPromotion,
            isFromTariff: (baseFare ?? tax ?? petTax) != nil || percent != 0 || taxOnFare > 0)
    }
}
