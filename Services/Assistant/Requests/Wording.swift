import CarameloContract
import CarameloLanguages

/// Phrases a request as a question, for the reply's `understood` and `suggestions` fields. Parsing that question must
/// produce the same request.
struct Wording {
    let words: LocalizedFormatter
    let today: Day

    func localized(_ english: String, _ spanish: String) -> String {
        LocalizedText(english, spanish)(in: words.language)
    }

    func question(_ request: Request) -> String {
        let text = clause(request)
        return localized("", "¿") + text.capitalisedFirst + "?"
    }

    private func clause(_ request: Request) -> String {
        switch request {
        case .price(let price): self.price(price)
        case .petTax(let places): localized("what is the tax on a pet", "cuál es el impuesto por mascota") + to(places)
        case .destinations(let listing): destinations(listing)
        case .flight(let id): localized("what is the status of flight \(id)", "cuál es el estado del vuelo \(id)")
        case .flights(let flights): self.flights(flights)
        case .booking(let id): localized("what is the status of booking \(id)", "cuál es el estado de la reserva \(id)")
        case .customer(let email):
            localized("how many points and bookings does \(email) have", "cuántos puntos y reservas tiene \(email)")
        case .statistics(let statistics):
            self.statistics(statistics) + to(statistics.scope.places) + during(statistics.scope.periods)
        case .comments(let scope):
            localized("what do passengers think", "qué opinan los pasajeros")
                + list(scope.places, after: localized("of", "de")) + during(scope.periods)
        case .recommendation(let days):
            localized("which destination do you recommend", "qué destino recomienda")
                + (days.map { localized(" by the bookings", " según las reservas") + during([$0]) } ?? "")
        case .forecast(let options): forecast(options)
        case .candyStock: localized("how many candies should we buy", "cuántos dulces debemos comprar")
        case .fareAdvice(let places):
            localized("should we adjust the fares", "debemos ajustar las tarifas") + to(places)
        }
    }

    private func price(_ price: Request.Price) -> String {
        var text =
            switch price.part {
            case .total: localized("how much is a flight", "cuánto cuesta un vuelo")
            case .tax: localized("how much are the taxes on a flight", "cuánto son los impuestos de un vuelo")
            case .fare: localized("what is the base fare of a flight", "cuál es la tarifa base de un vuelo")
            }
        if let origin = price.origin { text += localized(" from \(origin)", " desde \(origin)") }
        text += to(price.places)
        if price.travellers > 1 {
            text += localized(" for \(price.travellers) people", " para \(price.travellers) personas")
        }
        if price.pets == 1 { text += localized(" with a pet", " con una mascota") }
        if price.pets > 1 { text += localized(" with \(price.pets) pets", " con \(price.pets) mascotas") }
        guard price.hasPromotion else { return text }
        return text + (price.pets > 0 ? localized(" and", " y") : localized(" with", " con"))
            + localized(" the promotion", " la promoción")
    }

    private func destinations(_ listing: Request.Listing) -> String {
        switch listing {
        case .names: localized("which destinations do you fly to", "a qué destinos vuelan")
        case .count: localized("how many destinations are there", "cuántos destinos hay")
        case .fares: localized("what is the fare of each destination", "cuál es la tarifa de cada destino")
        case .petTaxes:
            localized(
                "what is the tax on a pet for each destination", "cuál es el impuesto por mascota de cada destino")
        case .cheapest: localized("which is the cheapest destination", "cuál es el destino más barato")
        case .mostExpensive: localized("which is the most expensive destination", "cuál es el destino más caro")
        }
    }

    private func flights(_ request: Request.Flights) -> String {
        let plural = request.view == .first ? "" : "s"
        let noun =
            switch request.filter {
            case .all: localized("flight\(plural)", "vuelo\(plural)")
            case .cancelled: localized("cancelled flight\(plural)", "vuelo\(plural) cancelado\(plural)")
            case .full: localized("full flight\(plural)", "vuelo\(plural) lleno\(plural)")
            case .withRoom: localized("flight\(plural) with seats", "vuelo\(plural) con cupo")
            }
        guard let days = request.days else {
            let start =
                switch request.view {
                case .list: localized("what are the next \(noun)", "cuáles son los próximos \(noun)")
                case .first: localized("when is the next \(noun)", "cuándo sale el próximo \(noun)")
                case .count: localized("how many upcoming \(noun) are there", "cuántos próximos \(noun) hay")
                }
            return start + to(request.places)
        }
        let isPast = days.upperBound < today || days.lowerBound == Period.beginning
        let exist = isPast ? localized("were there", "hubo") : localized("are there", "hay")
        let start =
            switch request.view {
            case .list: localized("which", "qué") + " \(noun) \(exist)"
            case .first:
                (isPast ? localized("when was", "cuándo fue") : localized("when is", "cuándo es"))
                    + localized(" the first ", " el primer ") + noun
            case .count: localized("how many", "cuántos") + " \(noun) \(exist)"
            }
        return start + to(request.places) + during([days])
    }

    private func forecast(_ options: Request.ForecastOptions) -> String {
        let start =
            options.isAboutRevenue
            ? localized("how much do we expect to sell", "cuánto esperamos vender")
            : localized("how many bookings do we expect", "cuántas reservas esperamos")
        let span =
            switch options.span {
            case .days(let count): localized(" in the next \(count) days", " en los próximos \(count) días")
            case .day(let day): during([day.asRange])
            }
        return start + to(options.places) + span
    }

    // MARK: Places and days

    /// Returns a phrase such as ` to Cali and Leticia`, or an empty string if there are no places.
    func to(_ places: [String]) -> String { list(places, after: localized("to", "a")) }

    private func list(_ places: [String], after preposition: String) -> String {
        places.isEmpty ? "" : " \(preposition) " + places.joined(separator: localized(" and ", " y "))
    }

    private func during(_ periods: [ClosedRange<Day>]) -> String {
        periods.map { " " + period($0) }.joined(separator: localized(" and", " y"))
    }

    /// Formats a period, such as `from 9 to 15 November 2026` or `in November 2026`. Returns `in all` for nil.
    func period(_ days: ClosedRange<Day>?) -> String {
        guard let days else { return localized("in all", "en total") }
        let first = words.date(days.lowerBound)
        let last = words.date(days.upperBound)
        if days.lowerBound == days.upperBound { return localized("on \(first)", "el \(first)") }
        if days.lowerBound == Period.beginning { return localized("until \(last)", "hasta el \(last)") }
        if days.upperBound == Period.end { return localized("from \(first) onwards", "a partir del \(first)") }
        if days == days.lowerBound.wholeMonth { return localized("in ", "en ") + words.month(days.lowerBound) }
        if days == days.lowerBound.months(12, from: 1 - days.lowerBound.month) {
            return localized("in ", "en ") + "\(days.lowerBound.year)"
        }
        let start = days.lowerBound.wholeMonth.contains(days.upperBound) ? "\(days.lowerBound.day)" : first
        return localized("from \(start) to \(last)", "del \(start) al \(last)")
    }
}

extension String {
    var capitalisedFirst: String { prefix(1).uppercased() + dropFirst() }
}
