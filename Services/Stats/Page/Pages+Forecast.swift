import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloWebPages
import CarameloWorkbook

/// The forecast for the coming weeks, and the advice that follows from it.
extension Pages {
    private static let days = 28

    func forecast(_ visit: Visit) async throws -> Response {
        let query = ForecastQuery(days: Self.days, destination: visit.destination)
        let forecast = try await forecasts.forecast(query, pageSize: .max)
        let table = forecastTable(forecast, visit)
        if let format = visit.query["file"] { return try table.file(format) }
        let choice = try TimeChoice(["time": TimeChoice.Span.week.rawValue], today: today)
        let chart = try await chart(of: .bookings, choice, visit, daysAhead: Self.days)
        return visit.page(visit.say("Forecast", "Pronóstico")) {
            tag("h1") { visit.say("The coming 4 weeks", "Las próximas 4 semanas") }
            rebuildingNote(forecast.rebuilding, visit)
            if forecast.historyDays == 0 {
                tag("p", ["class": "empty"]) {
                    visit.say(
                        "A forecast needs bookings of some earlier days.",
                        "Para un pronóstico hacen falta reservas de días anteriores.")
                }
            } else {
                let history = visit.words.count(forecast.historyDays, "day", "día")
                tag("p", ["class": "quiet"]) {
                    visit.say(
                        "In 8 of 10 cases the real number is within these limits. They are based on \(history).",
                        "En 8 de 10 casos la cifra real está entre estos límites. Se basan en \(history)."
                    )
                }
                ranges(forecast, visit)
                chart
                table.html
            }
        }
    }

    private func ranges(_ forecast: Forecast, _ visit: Visit) -> HTML {
        let ranges: [(Measure, Forecast.Range)] = [
            (.takings, forecast.collected), (.bookings, forecast.bookings), (.candies, forecast.candies),
        ]
        return tag("ul", ["class": "tiles"]) {
            for (measure, range) in ranges {
                tag("li") {
                    tag("div") {
                        tag("span", ["class": "name"]) { measure.name(in: visit.language) }
                        tag("strong") { measure.text(Int(range.expected.rounded()), visit.words) }
                        tag("span", ["class": "before"]) {
                            "\(measure.text(range.low, visit.words)) – \(measure.text(range.high, visit.words))"
                        }
                    }
                }
            }
        }
    }

    private func forecastTable(_ forecast: Forecast, _ visit: Visit) -> PageTable {
        PageTable(
            sheet: Spreadsheet(
                title: visit.say("Forecast", "Pronóstico"),
                headings: [
                    visit.say("Destination", "Destino"), visit.say("Expected bookings", "Reservas esperadas"),
                    visit.say("At least", "Al menos"), visit.say("At most", "Como máximo"),
                    visit.say("Past 4 weeks", "Últimas 4 semanas"),
                ],
                rows: forecast.destinations.map { line in
                    [
                        .text(line.destination), .number(Int(line.expected.rounded())), .number(line.low),
                        .number(line.high), .number(line.before),
                    ]
                }),
            links: forecast.destinations.map { (["destination": $0.destination] as Form).link("/forecast") },
            path: "/forecast", query: ["destination": visit.destination], words: visit.words)
    }

    func advice(_ visit: Visit) async throws -> Response {
        let (candies, fares, isRebuilding) = try await forecasts.advice()
        let order: [Advice.Kind] = [.raise, .promotion, .keep]
        let sorted = order.flatMap { kind in fares.filter { $0.advice.kind == kind } }
        let table = PageTable(
            sheet: Spreadsheet(
                title: visit.say("Advice", "Consejos"),
                headings: [
                    visit.say("Destination", "Destino"), visit.say("Fare", "Tarifa"), visit.say("Why", "Por qué"),
                ],
                rows: sorted.map { destination, advice in
                    [
                        .text(destination), .text(Self.phrase(advice.kind)(in: visit.language)),
                        .text(advice.why(in: visit.language)),
                    ]
                }),
            links: sorted.map { (["destination": $0.destination] as Form).link("/forecast") }, path: "/advice",
            query: [:], words: visit.words)
        if let format = visit.query["file"] { return try table.file(format) }
        return visit.page(visit.say("Advice", "Consejos")) {
            tag("h1") { visit.say("For the coming 4 weeks", "Para las próximas 4 semanas") }
            rebuildingNote(isRebuilding, visit)
            tag("p") {
                let buy = visit.words.count(candies.buy)
                let cost = visit.words.amount(candies.cost)
                visit.say(
                    "Have \(buy) candies in stock, for \(cost). That is enough in 9 of 10 cases.",
                    "Tenga \(buy) dulces listos, por \(cost). Alcanzan en 9 de 10 casos.")
            }
            tag("h2") { visit.say("Fares", "Tarifas") }
            tag("p") {
                visit.say(
                    "Changing a destination's fare does not affect flights with their own fare.",
                    "Cambiar la tarifa de un destino no afecta a los vuelos con tarifa propia.")
            }
            table.html
            tag("p", ["class": "quiet"]) {
                visit.say(
                    "No fare changes automatically. This command shows how to change each fare: ",
                    "Nada cambia por sí solo. Este comando muestra cómo cambiar cada tarifa: ")
                tag("code") { "bookings advice" }
            }
        }
    }

    private static func phrase(_ kind: Advice.Kind) -> Phrase {
        switch kind {
        case .raise: Phrase("could be higher", "podría subir")
        case .promotion: Phrase("a promotion would help", "ayudaría una promoción")
        case .keep: Phrase("leave it as it is", "dejarla como está")
        }
    }
}
