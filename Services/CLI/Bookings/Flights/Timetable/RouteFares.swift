import CarameloContract

/// The amounts that most flights of a route have in place of the destination's. The destination's amounts are then
/// meant for another route, and a new flight should not take them unnoticed.
struct RouteFares {
    private let destination: Destination
    /// An example of the flights' own fares; nil unless most flights have one that differs from the destination's.
    private let fare: Int?
    private let tax: Int?

    init(_ flights: [SaleTerms], to destination: Destination) {
        func usual(_ amount: (SaleTerms) -> Int?, otherThan standard: Int) -> Int? {
            let own = flights.compactMap(amount).filter { $0 != standard }.sorted()
            return own.count * 2 > flights.count ? own[own.count / 2] : nil
        }
        self.destination = destination
        fare = usual(\.baseFare, otherThan: destination.baseFare)
        tax = usual(\.tax, otherThan: destination.tax)
    }

    /// Returns a warning for each amount that a new flight would take from the destination.
    /// - Parameter prices: the flight's prices under the tariff; nil if they are unknown.
    func warnings(about flight: SaleTerms, prices: FlightPrices?) -> [TimetableRemark] {
        func warning(_ name: String, standard: Int, usual: Int) -> TimetableRemark {
            let text =
                "the flight would take the destination's \(name) of \(Installation.amount(standard)), but the other "
                + "flights \(flight.route) have their own, such as \(Installation.amount(usual))"
            let doubt = prices == nil ? " (the tariff could not be checked)" : ""
            var remark = TimetableRemark(text + doubt, kind: "route's \(name)")
            // Without an origin, the flights may well come from different places.
            remark.isNote = flight.origin == nil
            return remark
        }
        var warnings: [TimetableRemark] = []
        if let fare, prices?.takesDestinationFare ?? (flight.baseFare == nil) {
            warnings.append(warning("fare", standard: destination.baseFare, usual: fare))
        }
        if let tax, prices?.takesDestinationTax ?? (flight.tax == nil) {
            warnings.append(warning("tax", standard: destination.tax, usual: tax))
        }
        return warnings
    }
}
