import CarameloContract

/// The price of one sale, computed rule by rule as the manual describes it, without any code of pricing.
struct NaivePrice: Equatable {
    var baseFare: Int
    var tax: Int
    var petTax: Int
    var discount: Int

    init(_ fare: FareAmounts) {
        (baseFare, tax, petTax, discount) = (fare.baseFare, fare.tax, fare.petTax, fare.discount)
    }

    /// - Parameter load: the taken and held seats with those of the sale.
    init(_ tariff: Tariff, _ basis: PriceBasis, at time: Timestamp, load: Int, of seats: Int) {
        let rules = tariff.rules.filter { Self.matches($0, basis, at: time, load: load, of: seats) }
        let limit: Int128 = 1_000_000_000_000_000
        var fare = Int128(basis.flight.baseFare ?? rules.compactMap(\.baseFare).last ?? basis.baseFare)
        let sum = min(90_000, max(-9_000, rules.compactMap(\.percent?.hundredths).reduce(0, +)))
        if sum != 0 {
            let unit = Int128(tariff.roundTo)
            fare = min(limit, Self.halfUp(fare * Int128(10_000 + sum), 10_000 * unit) * unit)
        }
        let vat = Self.halfUp(fare * Int128(rules.compactMap(\.taxPercent?.hundredths).last ?? 0), 10_000)
        baseFare = Int(fare)
        tax = Int(min(limit, Int128(basis.flight.tax ?? rules.compactMap(\.tax).last ?? basis.tax) + vat))
        petTax = basis.flight.petTax ?? rules.compactMap(\.petTax).last ?? basis.petTax
        discount = Int(Self.halfUp(fare * Int128(rules.compactMap(\.promotion?.hundredths).last ?? 1_000), 10_000))
    }

    private static func halfUp(_ dividend: Int128, _ divisor: Int128) -> Int128 {
        dividend / divisor + (2 * (dividend % divisor) >= divisor ? 1 : 0)
    }

    private static func matches(_ rule: TariffRule, _ basis: PriceBasis, at time: Timestamp, load: Int, of seats: Int)
        -> Bool
    {
        func plain(_ name: String) -> String { String(name.lowercased().map { ["ó": "o", "í": "i"][$0] ?? $0 }) }
        let flight = basis.flight
        if let place = rule.destination, plain(place) != plain(flight.destination) { return false }
        if rule.destination == nil, flight.destination.hasPrefix("caramelo-test-") { return false }
        if let from = rule.soldFrom, time < from { return false }
        if let until = rule.soldUntil, time >= until { return false }
        if let place = rule.origin, plain(place) != flight.origin.map(plain) { return false }
        guard let departure = flight.departsAt, let day = basis.day else {
            return rule.departsFrom == nil && rule.departsTo == nil && rule.weekdays == nil && rule.withinDays == nil
                && rule.loadAbove == nil
        }
        if let first = rule.departsFrom, day < first { return false }
        if let last = rule.departsTo, day > last { return false }
        // 1 January 1970 was a Thursday.
        let weekday = ["thu", "fri", "sat", "sun", "mon", "tue", "wed"][day.daysSince1970 % 7]
        if let weekdays = rule.weekdays, !weekdays.map(\.rawValue).contains(weekday) { return false }
        if let days = rule.withinDays, departure.milliseconds - time.milliseconds > days * 86_400_000 { return false }
        if let percent = rule.loadAbove, load * 100 <= percent * seats { return false }
        return true
    }
}
