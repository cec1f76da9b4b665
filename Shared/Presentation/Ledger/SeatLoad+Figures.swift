import CarameloContract
import CarameloLanguages
import CarameloWorkbook

/// The figures that `bookings sales` and the statistics page derive from a load. A ratio is nil if its divisor is 0.
extension SeatLoad {
    /// The sum of the loads; nil if it overflows.
    package static func total(of loads: [SeatLoad]) -> SeatLoad? {
        guard let flights = loads.map(\.flights).checkedSum, let seats = loads.map(\.seats).checkedSum,
            let sold = loads.map(\.sold).checkedSum, let fares = loads.map(\.fares).checkedSum
        else { return nil }
        return SeatLoad(flights: flights, seats: seats, sold: sold, fares: fares)
    }

    /// The load factor in percent, rounded down so that 100 means full.
    package var percent: Int? { seats == 0 ? nil : 100 * sold / seats }
    package var averageFare: Int? { fares(per: sold) }
    package var revenuePerSeat: Int? { fares(per: seats) }

    /// Rounds half up.
    private func fares(per count: Int) -> Int? {
        guard count > 0 else { return nil }
        let (quotient, remainder) = fares.quotientAndRemainder(dividingBy: count)
        return quotient + (2 * remainder >= count ? 1 : 0)
    }
}

/// A column of a table of loads.
package enum LoadColumn: CaseIterable, Sendable {
    case flights, seats, sold, percent, averageFare, revenuePerSeat

    package var name: LocalizedText {
        switch self {
        case .flights: LocalizedText("Flights", "Vuelos")
        case .seats: LocalizedText("Seats offered", "Puestos ofrecidos")
        case .sold: LocalizedText("Seats sold", "Puestos vendidos")
        case .percent: LocalizedText("Load factor", "Ocupación")
        case .averageFare: LocalizedText("Average fare", "Tarifa media")
        case .revenuePerSeat: LocalizedText("Revenue per seat", "Ingreso por puesto")
        }
    }

    /// The unit that a file's heading names; nil for a count.
    package func unit(_ currency: String) -> String? {
        switch self {
        case .flights, .seats, .sold: nil
        case .percent: "%"
        case .averageFare, .revenuePerSeat: currency
        }
    }

    package func cell(of load: SeatLoad) -> Spreadsheet.Cell {
        switch self {
        case .flights: .number(load.flights)
        case .seats: .number(load.seats)
        case .sold: .number(load.sold)
        case .percent: load.percent.map(Spreadsheet.Cell.number) ?? .text("")
        case .averageFare: load.averageFare.map(Spreadsheet.Cell.amount) ?? .text("")
        case .revenuePerSeat: load.revenuePerSeat.map(Spreadsheet.Cell.amount) ?? .text("")
        }
    }
}
