import CarameloContract

extension Wording {
    /// Phrases a statistics request as a question, without its places and periods.
    func statistics(_ statistics: Request.Statistics) -> String {
        let all = statistics.measures.map(question).joined(separator: localized(" and ", " y "))
        let isMoney = statistics.measures == [.revenue]
        switch statistics.view {
        case .totals: return all
        case .series(let unit): return all + localized(" per ", " por ") + name(unit)
        case .byDestination: return all + localized(" per destination", " por destino")
        case .extreme(let unit, let isLeast):
            return localized("which \(name(unit)) had ", "qué \(name(unit)) tuvo ") + extreme(isMoney, isLeast)
        case .average(nil):
            return localized("what was the average price per booking", "cuál fue el precio promedio por reserva")
        case .average(let unit?):
            let start =
                isMoney
                ? localized("what were the average sales", "cuál fue el promedio de ventas")
                : localized("what was the average number of bookings", "cuál fue el promedio de reservas")
            return start + localized(" per ", " por ") + name(unit)
        case .ranking(let count, let isLeast):
            let start =
                count == 1
                ? localized("which destination had ", "qué destino tuvo ")
                : localized("which \(count) destinations had ", "qué \(count) destinos tuvieron ")
            return start + extreme(isMoney, isLeast)
        }
    }

    func name(_ unit: ReportUnit) -> String {
        switch unit {
        case .day: localized("day", "día")
        case .week: localized("week", "semana")
        case .month: localized("month", "mes")
        }
    }

    /// Returns a superlative, such as `the most bookings`.
    func extreme(_ isMoney: Bool, _ isLeast: Bool) -> String {
        switch (isMoney, isLeast) {
        case (true, false): localized("the highest sales", "más ventas")
        case (true, true): localized("the lowest sales", "menos ventas")
        case (false, false): localized("the most bookings", "más reservas")
        case (false, true): localized("the fewest bookings", "menos reservas")
        }
    }

    private func question(_ measure: Request.Measure) -> String {
        switch measure {
        case .revenue: localized("how much did we sell", "cuánto vendimos")
        case .bookings: localized("how many bookings were there", "cuántas reservas hubo")
        case .tax: localized("how much tax did we collect", "cuánto recaudamos de impuestos")
        case .cancellations: localized("how many bookings were cancelled", "cuántas reservas se cancelaron")
        case .refunds: localized("how much did we refund", "cuánto reembolsamos")
        case .rejections: localized("how many requests were rejected", "cuántas solicitudes se rechazaron")
        case .children: localized("how many children were booked", "cuántas reservas de niños hubo")
        case .candies:
            localized(
                "how many candies did we hand out and what did they cost", "cuántos dulces dimos y cuánto costaron")
        case .pets: localized("how many bookings with a pet were there", "cuántas reservas con mascota hubo")
        case .promotions:
            localized("how many bookings with the promotion were there", "cuántas reservas con promoción hubo")
        case .discounts: localized("how much did we give in discounts", "cuánto dimos en descuentos")
        case .points: localized("how many points did we award", "cuántos puntos se otorgaron")
        case .customers: localized("how many customers do we have", "cuántos clientes tenemos")
        }
    }
}

extension Wording {
    /// Returns a note if the answer's statistics omit bookings that were cancelled or exchanged after the period.
    func reductionNotes(_ request: Request) -> [String] {
        guard case .statistics(let statistics) = request, !statistics.scope.periods.isEmpty else { return [] }
        let fixed: [Request.Measure] = [.revenue, .tax, .cancellations, .refunds, .rejections, .customers]
        var showsRevenue = statistics.measures.contains(.revenue)
        switch statistics.view {
        case .totals, .series, .average(.some): if statistics.measures.allSatisfy(fixed.contains) { return [] }
        case .extreme: showsRevenue = true
        case .byDestination, .ranking, .average(nil): showsRevenue = false
        }
        var exceptions = showsRevenue ? [localized("the revenue", "los ingresos")] : []
        if statistics.measures.contains(.tax) { exceptions.append(localized("the taxes", "los impuestos")) }
        let names = exceptions.joined(separator: localized(" and ", " y "))
        let subject =
            names.isEmpty
            ? localized("These figures", "Estas cifras")
            : localized("Except for \(names), these figures", "Salvo \(names), estas cifras")
        return [
            subject
                + localized(
                    " omit bookings that were cancelled or exchanged later.",
                    " omiten las reservas que se cancelaron o cambiaron después.")
        ]
    }
}
