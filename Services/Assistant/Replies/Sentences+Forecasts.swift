import CarameloContract
import CarameloLanguages

/// The sentences for forecasts and advice.
extension Sentences {
    func forecast(_ result: Result<Forecast>, _ options: Request.ForecastOptions) -> String {
        let forecast = result.value
        let place = wording.to(options.places.isEmpty ? [] : [options.places[result.index]])
        if forecast.historyDays == 0 {
            return localized(
                "There are no bookings\(place) yet to base a forecast on.",
                "Todavía no hay reservas\(place) para un pronóstico.")
        }
        var span = localized("In the coming \(forecast.days) days", "En los próximos \(forecast.days) días")
        var low = words.count(forecast.bookings.low)
        var high = words.count(forecast.bookings.high)
        if case .day = options.span, let last = forecast.daily.last {
            span = wording.period(last.day.asRange).capitalisedFirst + ","
            low = words.count(last.low)
            high = words.count(last.high)
        }
        let text = localized(
            "\(span) \(low) to \(high) bookings\(place) are expected",
            "\(span) se esperan de \(low) a \(high) reservas\(place)")
        guard options.isAboutRevenue else { return text + "." }
        let lowAmount = money(forecast.collected.low)
        let highAmount = money(forecast.collected.high)
        return text
            + localized(", which bring \(lowAmount) to \(highAmount).", ", que traen de \(lowAmount) a \(highAmount).")
    }

    func candyStock(_ advice: Advice) -> String {
        let buy = words.count(advice.candies.buy)
        let days = words.count(advice.candies.days)
        return localized(
            "Buy \(buy) candies for the coming \(days) days; they cost \(money(advice.candies.cost)).",
            "Compre \(buy) dulces para los próximos \(days) días; cuestan \(money(advice.candies.cost)).")
    }

    /// - Parameter places: the destinations to advise on, or an empty array for all destinations.
    func fareAdvice(_ advice: Advice, _ places: [String]) -> String {
        func names(_ kind: Advice.Kind) -> [String] {
            advice.fares.filter { $0.advice == kind && (places.isEmpty || places.contains($0.destination)) }
                .map(\.destination)
        }
        let raised = names(.raise)
        let promoted = names(.promotion)
        let others = places.filter { !(raised + promoted).contains($0) }
        var texts: [String] = []
        if !raised.isEmpty {
            texts.append(localized("The fare could be higher to ", "La tarifa podría subir a ") + truncatedList(raised))
        }
        if !promoted.isEmpty {
            texts.append(
                localized("A promotion would help for ", "Ayudaría una promoción para ") + truncatedList(promoted))
        }
        if !others.isEmpty {
            texts.append(
                localized("I have no change to advise for ", "No aconsejo cambios para ") + truncatedList(others))
        }
        if !raised.isEmpty || !promoted.isEmpty {
            texts.append(
                localized(
                    "The command `bookings advice` prints a rule of the tariff for each change.",
                    "El comando `bookings advice` escribe una regla de precios para cada cambio."))
        }
        return texts.isEmpty
            ? localized("I have no fare change to advise.", "No aconsejo ningún cambio de tarifa.")
            : texts.joined(separator: " ")
    }
}
