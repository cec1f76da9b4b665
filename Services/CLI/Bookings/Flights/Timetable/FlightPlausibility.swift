import CarameloContract
import CarameloLanguages

/// Finds values of a flight that are valid, but probably mistaken. Values that don't change are not reported again.
struct FlightPlausibility {
    private static let maxFactor = 20
    private static let maxMinutes = 20 * 60
    private static let maxSeats = 900

    let terms: SaleTerms
    /// Nil for a new flight.
    let before: SaleTerms?
    let destination: Destination
    let now: Timestamp

    var warnings: [TimetableRemark] {
        var warnings = amountWarnings + [durationWarning, saleEndWarning].compactMap(\.self)
        if let departure = changed(\.departsAt), departure < now {
            warnings.append(TimetableRemark("the departure is in the past"))
        }
        if changed(\.route) != nil, terms.origin?.folded == destination.destination.folded {
            warnings.append(TimetableRemark("the origin is the same as the destination"))
        }
        if let seats = changed(\.seats), seats > Self.maxSeats {
            warnings.append(TimetableRemark("\(seats.counted("seat")) are more than an aircraft has", kind: "seats"))
        }
        return warnings
    }

    /// Whether the fare or a tax changes to a nonzero amount. Zero is the same in every currency.
    var setsAmount: Bool { FlightAmount.all.contains { amount in (changed({ $0[amount] }) ?? 0) > 0 } }

    var amountWarnings: [TimetableRemark] {
        FlightAmount.all.compactMap { amount in
            guard let own = changed({ $0[amount] }), !isExplained(own, as: amount) else { return nil }
            let usual = destination[keyPath: amount.inDestination]
            guard usual > 0, max(own, usual) > min(own, usual) * Self.maxFactor else { return nil }
            let text = "\(Installation.amount(own)) is far from the destination's \(Installation.amount(usual))"
            return TimetableRemark("\(amount.name) \(text)", kind: amount.name)
        }
    }

    /// A flight may be exempt from a tax or fee, and a high fare explains a high tax.
    private func isExplained(_ own: Int, as amount: FlightAmount) -> Bool {
        if own == 0 { return amount != .baseFare }
        return amount == .tax && own >= destination.tax && own <= terms.baseFare ?? destination.baseFare
    }

    private var isMoved: Bool { before != nil && changed(\.departsAt) != nil }

    private var durationWarning: TimetableRemark? {
        guard let minutes = changed(\.minutes) else { return nil }
        let text = "the flight arrives \(Self.duration(minutes)) after its departure"
        if minutes > Self.maxMinutes { return TimetableRemark(text + ", which is very long", kind: "long flight") }
        guard isMoved, let former = before?.minutes else { return nil }
        return TimetableRemark(text + ", but its duration was \(Self.duration(former))", kind: "changed duration")
    }

    private var saleEndWarning: TimetableRemark? {
        guard let end = terms.saleEndsAt, let departure = terms.departsAt, isMoved || changed(\.saleEndsAt) != nil
        else { return nil }
        if end > departure { return TimetableRemark("sale_ends_at is after the departure") }
        if end < now, departure > now { return TimetableRemark("sale_ends_at is in the past, so the sale is closed") }
        return end == before?.saleEndsAt ? TimetableRemark("the departure moves, but sale_ends_at does not") : nil
    }

    /// The new value; nil if the value is unchanged or removed.
    private func changed<Value: Equatable>(_ value: (SaleTerms) -> Value?) -> Value? {
        value(terms) == before.flatMap(value) ? nil : value(terms)
    }

    private static func duration(_ minutes: Int) -> String {
        minutes >= 48 * 60 ? (minutes / (24 * 60)).counted("day") : "\(minutes / 60) h \(minutes % 60) min"
    }
}

extension SaleTerms {
    /// The duration of the flight.
    fileprivate var minutes: Int? {
        guard let departsAt, let arrivesAt else { return nil }
        return Int((arrivesAt.milliseconds - departsAt.milliseconds) / 60_000)
    }
}
