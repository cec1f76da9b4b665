import CarameloContract
import CarameloLanguages

extension Sentences {
    /// Returns the sentences for all reports, preceded by a warning if the statistics are incomplete.
    mutating func reports(_ sentence: (inout Sentences, Result<Report>, ReportQuery) -> String) -> String? {
        let isRebuilding = facts.contains { $0.value(Report.self)?.rebuilding == true }
        let warning = localized(
            "The figures are being rebuilt or lag behind, so some may be missing. ",
            "Las cifras se están recalculando o van atrasadas; pueden faltar. ")
        let text = each(Report.self) { sentences, result in
            guard case .report(let query) = sentences.facts[result.index].query else { return "" }
            return sentence(&sentences, result, query)
        }
        return text.map { isRebuilding ? warning + $0 : $0 }
    }

    mutating func statistics(_ result: Result<Report>, _ query: ReportQuery, _ statistics: Request.Statistics) -> String
    {
        let report = result.value
        let isMoney = statistics.measures == [.revenue]
        for part in [report] + (report.periods ?? []) {
            let day = part.from.map { "_\($0)" } ?? ""
            if part.revenue != part.totalCollected { facts[result.index].derived["revenue" + day] = part.revenue }
            guard statistics.measures.contains(.tax) else { continue }
            facts[result.index].derived["revenue_tax" + day] = part.netTax
            facts[result.index].derived["revenue_pet_tax" + day] = part.netPetTax
        }
        let text: String
        switch statistics.view {
        case .totals: text = measures(statistics.measures, of: report) + "."
        case .series(let unit):
            let parts = (report.periods ?? []).map { "\(name(of: $0, unit)): \(measures(statistics.measures, of: $0))" }
            text = parts.joined(separator: "; ") + "."
        case .byDestination: text = ranking(report, isMoney: isMoney, count: nil, isLeast: false)
        case .extreme(let unit, let isLeast): text = extreme(report, unit, isMoney: isMoney, isLeast: isLeast)
        case .average(let unit): text = average(result, query, unit, isMoney: isMoney) + "."
        case .ranking(let count, let isLeast): text = ranking(report, isMoney: isMoney, count: count, isLeast: isLeast)
        }
        return heading(query) + text
    }

    /// Names a report's destination and period, such as `Cali, in October 2026: `.
    private func heading(_ query: ReportQuery) -> String {
        ((query.destination.map { "\($0), " } ?? "") + wording.period(query.days)).capitalisedFirst + ": "
    }

    private func measures(_ measures: [Request.Measure], of report: Report) -> String {
        measures.map { statistic($0, of: report) }.joined(separator: ", ")
    }

    private func statistic(_ measure: Request.Measure, of report: Report) -> String {
        func count(_ number: Int, _ english: String, _ spanish: String) -> String {
            words.count(number) + " " + localized(english, spanish)
        }
        // A report for a period counts each cancellation on the day of the cancellation.
        let cancelled = report.refunded?.count ?? report.bookingsCancelled
        let cancellations =
            cancelled == 1
            ? count(1, "cancellation or exchange", "cancelación o cambio")
            : count(cancelled, "cancellations or exchanges", "cancelaciones o cambios")
        switch measure {
        case .revenue: return money(report.revenue) + localized(" of revenue", " de ingresos")
        case .bookings: return words.count(report.bookingsConfirmed, "booking", "reserva")
        case .tax: return taxes(of: report)
        case .cancellations: return cancellations
        case .refunds:
            return cancellations + (report.refunded.map { localized(" for ", " por ") + money($0.amount) } ?? "")
        case .rejections:
            return count(report.bookingsRejected, "rejected", report.bookingsRejected == 1 ? "rechazada" : "rechazadas")
        case .children:
            return report.infants == 1 ? count(1, "child", "niño") : count(report.infants, "children", "niños")
        case .candies: return count(report.candies.count, "candies for ", "dulces por ") + money(report.candies.cost)
        case .pets: return count(report.pets, "with a pet", "con mascota")
        case .promotions: return count(report.promotions, "with the promotion", "con promoción")
        case .discounts: return money(report.discounts) + localized(" of discounts", " de descuentos")
        case .points: return words.count(report.loyaltyPoints, "point", "punto")
        case .customers: return report.customers.map { words.count($0, "customer", "cliente") } ?? ""
        }
    }

    /// A period's taxes follow the ledger. A report without dates has only the sum of taxes and pet fees.
    private func taxes(of report: Report) -> String {
        if report.sold == nil {
            return money(report.taxCollected) + localized(" of taxes and pet fees", " de impuestos y tasas por mascota")
        }
        guard let tax = report.netTax, let petTax = report.netPetTax else {
            return localized(
                "the taxes are not counted yet (`bookings sales` has them)",
                "los impuestos aún no se han contado (`bookings sales` los tiene)")
        }
        let fees = localized(" (and \(money(petTax)) of pet fees)", " (y \(money(petTax)) de tasas por mascota)")
        return money(tax) + localized(" of taxes", " de impuestos") + (petTax == 0 ? "" : fees)
    }

    // MARK: Days, weeks and months

    private func name(of part: Report, _ unit: ReportUnit) -> String {
        guard let first = part.from else { return "" }
        return switch unit {
        case .day: words.long(first)
        case .week: localized("the week from \(words.date(first))", "la semana del \(words.date(first))")
        case .month: words.month(first)
        }
    }

    private func extreme(_ report: Report, _ unit: ReportUnit, isMoney: Bool, isLeast: Bool) -> String {
        func value(_ part: Report) -> Int {
            (isMoney ? part.revenue : part.bookingsConfirmed) * (isLeast ? -1 : 1)
        }
        guard report.bookingsConfirmed > 0 || (isMoney && report.revenue != 0),
            let part = report.periods?.max(by: { value($0) < value($1) })
        else {
            return noBookings
        }
        let statistics = measures([.bookings, .revenue], of: part)
        return name(of: part, unit) + localized(" had ", " tuvo ") + wording.extreme(isMoney, isLeast)
            + " (\(statistics))."
    }

    /// Describes the average per booking, or per day, week or month.
    private mutating func average(
        _ result: Result<Report>, _ query: ReportQuery, _ unit: ReportUnit?, isMoney: Bool
    ) -> String {
        let report = result.value
        let hasRevenue = isMoney && unit != nil && query.days != nil && report.revenue != 0
        guard report.bookingsConfirmed > 0 || hasRevenue else { return String(noBookings.dropLast()) }
        var units = Double(report.bookingsConfirmed)
        var each = localized("booking", "reserva")
        if let unit, let days = query.days {
            let count = Double(days.upperBound.daysSince1970 - days.lowerBound.daysSince1970 + 1)
            units = count / (unit == .day ? 1 : unit == .week ? 7 : 365.25 / 12)
            each = wording.name(unit)
        }
        let step = currency.hasNegligibleCents ? 100 : 1
        let amount =
            Int((Double(unit == nil ? report.totalCollected : report.revenue) / units / Double(step)).rounded()) * step
        let bookings = Int((Double(report.bookingsConfirmed) / units).rounded())
        let statistic = derive(isMoney ? "amount" : "bookings", isMoney ? amount : bookings, at: result.index)
        let text = isMoney ? money(statistic) : words.count(statistic) + localized(" bookings", " reservas")
        return text + localized(" a \(each) on average", " por \(each) en promedio")
    }

    private var noBookings: String { localized("there were no bookings.", "no hubo reservas.") }

    // MARK: Destinations

    /// - Parameter count: the number of best or worst destinations to name, or nil for all destinations.
    private func ranking(_ report: Report, isMoney: Bool, count: Int?, isLeast: Bool) -> String {
        func value(_ line: Report.Line) -> Int { (isMoney ? line.collected : line.bookings) * (isLeast ? -1 : 1) }
        let lines = report.destinations.sorted { value($0) > value($1) }.prefix(count ?? .max).map { line in
            let bookings = words.count(line.bookings, "booking", "reserva")
            return "\(line.destination) (\(bookings), \(money(line.collected)))"
        }
        if lines.isEmpty { return noBookings }
        if count == nil { return truncatedList(lines) }
        let had = localized(" had ", lines.count == 1 ? " tuvo " : " tuvieron ") + wording.extreme(isMoney, isLeast)
        let among = isLeast ? localized(", of the destinations with bookings", ", de los destinos con reservas") : ""
        return lines.joined(separator: ", ") + had + among + "."
    }

    func recommendation(_ report: Report, _ query: ReportQuery) -> String {
        guard let favourite = report.destinations.first else { return heading(query) + noBookings }
        let count = words.count(favourite.bookings, "booking", "reserva")
        let when = wording.period(query.days)
        return localized(
            "I recommend \(favourite.destination): most people chose it, \(when) (\(count)).",
            "Le recomiendo \(favourite.destination): es lo que más gente eligió, \(when) (\(count)).")
    }

    /// Summarises passengers' comments. The totals are reliable, although single comments may be misclassified.
    func comments(_ report: Report, _ query: ReportQuery) -> String {
        guard let comments = report.comments else {
            return heading(query) + localized("nobody has written a comment.", "nadie ha escrito un comentario.")
        }
        let good = words.count(comments.positive, "positive comment", "elogio")
        let bad = words.count(comments.negative, "complaint", "queja")
        let neutral = words.count(comments.neutral, "neutral comment", "comentario")
        let rating = comments.rating.map { rating in
            let number = words.language == .spanish ? "\(rating)".replacing(".", with: ",") : "\(rating)"
            return localized("; the average rating is \(number) stars", "; la nota media es de \(number) estrellas")
        }
        let counts = localized(
            "\(good), \(bad) and \(neutral)",
            "\(good), \(bad) y \(neutral) sin elogio ni queja")
        return heading(query) + counts + (rating ?? "") + "."
    }
}
