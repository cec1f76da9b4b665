import CarameloContract

extension Wording {
    /// The question about figures, without its places and days.
    func figures(_ figures: Request.Figures) -> String {
        let all = figures.measures.map(question).joined(separator: say(" and ", " y "))
        let isMoney = figures.measures == [.takings]
        switch figures.view {
        case .totals: return all
        case .series(let unit): return all + say(" per ", " por ") + name(unit)
        case .byDestination: return all + say(" per destination", " por destino")
        case .extreme(let unit, let isLeast):
            return say("which \(name(unit)) had ", "qué \(name(unit)) tuvo ") + extreme(isMoney, isLeast)
        case .average(nil):
            return say("what was the average price per booking", "cuál fue el precio promedio por reserva")
        case .average(let unit?):
            let start =
                isMoney
                ? say("what were the average sales", "cuál fue el promedio de ventas")
                : say("what was the average number of bookings", "cuál fue el promedio de reservas")
            return start + say(" per ", " por ") + name(unit)
        case .ranking(let count, let isLeast):
            let start =
                count == 1
                ? say("which destination had ", "qué destino tuvo ")
                : say("which \(count) destinations had ", "qué \(count) destinos tuvieron ")
            return start + extreme(isMoney, isLeast)
        }
    }

    func name(_ unit: ReportUnit) -> String {
        switch unit {
        case .day: say("day", "día")
        case .week: say("week", "semana")
        case .month: say("month", "mes")
        }
    }

    /// `the most bookings`
    func extreme(_ isMoney: Bool, _ isLeast: Bool) -> String {
        switch (isMoney, isLeast) {
        case (true, false): say("the highest sales", "más ventas")
        case (true, true): say("the lowest sales", "menos ventas")
        case (false, false): say("the most bookings", "más reservas")
        case (false, true): say("the fewest bookings", "menos reservas")
        }
    }

    private func question(_ measure: Request.Measure) -> String {
        switch measure {
        case .takings: say("how much did we sell", "cuánto vendimos")
        case .bookings: say("how many bookings were there", "cuántas reservas hubo")
        case .tax: say("how much tax did we collect", "cuánto recaudamos de impuestos")
        case .cancellations: say("how many bookings were cancelled", "cuántas reservas se cancelaron")
        case .refunds: say("how much did we refund", "cuánto reembolsamos")
        case .rejections: say("how many requests were rejected", "cuántas solicitudes se rechazaron")
        case .children: say("how many children were booked", "cuántas reservas de niños hubo")
        case .candies:
            say("how many candies did we hand out and what did they cost", "cuántos dulces dimos y cuánto costaron")
        case .pets: say("how many bookings with a pet were there", "cuántas reservas con mascota hubo")
        case .promotions: say("how many bookings with the promotion were there", "cuántas reservas con promoción hubo")
        case .discounts: say("how much did we give in discounts", "cuánto dimos en descuentos")
        case .points: say("how many points did we award", "cuántos puntos se otorgaron")
        case .customers: say("how many customers do we have", "cuántos clientes tenemos")
        }
    }
}

extension Wording {
    /// Says so if later cancellations reduce a figure of the answer.
    func reductionNotes(_ request: Request) -> [String] {
        guard case .figures(let figures) = request, !figures.scope.periods.isEmpty else { return [] }
        let fixed: [Request.Measure] = [.takings, .cancellations, .refunds, .rejections, .customers]
        var showsRevenue = figures.measures.contains(.takings)
        switch figures.view {
        case .totals, .series, .average(.some): if figures.measures.allSatisfy(fixed.contains) { return [] }
        case .extreme: showsRevenue = true
        case .byDestination, .ranking, .average(nil): showsRevenue = false
        }
        let subject =
            showsRevenue
            ? say("Except for the revenue, these figures", "Salvo los ingresos, estas cifras")
            : say("These figures", "Estas cifras")
        return [
            subject
                + say(
                    " omit bookings that were cancelled or exchanged later.",
                    " omiten las reservas que se cancelaron o cambiaron después.")
        ]
    }
}
