import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloWebPages
import CarameloWorkbook

/// The forecast for the coming weeks, and the advice that follows from it.
extension Pages {
    private static let days = 28

    func forecast(_ context: RequestContext) async throws -> Response {
        let query = ForecastQuery(days: Self.days, destination: context.destination)
        let forecast = try await forecasts.forecast(query, pageSize: .max)
        let table = forecastTable(forecast, context)
        if let format = context.query["file"] { return try table.file(format) }
        let selection = try PeriodSelection(["time": PeriodSelection.Span.week.rawValue], today: today)
        let chart = try await chart(of: .bookings, selection, context, daysAhead: Self.days)
        return context.page(context.localized("Forecast", "Pronóstico")) {
            tag("h1") { context.localized("The coming 4 weeks", "Las próximas 4 semanas") }
            rebuildingNote(forecast.rebuilding, context)
            if forecast.historyDays == 0 {
                tag("p", ["class": "empty"]) {
                    context.localized(
                        "A forecast needs bookings of some earlier days.",
                        "Para un pronóstico hacen falta reservas de días anteriores.")
                }
            } else {
                let history = context.formatter.count(forecast.historyDays, "day", "día")
                tag("p", ["class": "quiet"]) {
                    context.localized(
                        "In 8 of 10 cases the real number is within these limits. They are based on \(history).",
                        "En 8 de 10 casos la cifra real está entre estos límites. Se basan en \(history)."
                    )
                }
                ranges(forecast, context)
                chart
                table.html
            }
        }
    }

    private func ranges(_ forecast: Forecast, _ context: RequestContext) -> HTML {
        let ranges: [(Measure, Forecast.Range)] = [
            (.revenue, forecast.collected), (.bookings, forecast.bookings), (.candies, forecast.candies),
        ]
        return tag("ul", ["class": "tiles"]) {
            for (measure, range) in ranges {
                tag("li") {
                    tag("div") {
                        tag("span", ["class": "name"]) { measure.name(in: context.language) }
                        tag("strong") { measure.text(Int(range.expected.rounded()), context.formatter) }
                        tag("span", ["class": "before"]) {
                            "\(measure.text(range.low, context.formatter)) – \(measure.text(range.high, context.formatter))"
                        }
                    }
                }
            }
        }
    }

    private func forecastTable(_ forecast: Forecast, _ context: RequestContext) -> PageTable {
        PageTable(
            sheet: Spreadsheet(
                title: context.localized("Forecast", "Pronóstico"),
                headings: [
                    context.localized("Destination", "Destino"),
                    context.localized("Expected bookings", "Reservas esperadas"),
                    context.localized("At least", "Al menos"), context.localized("At most", "Como máximo"),
                    context.localized("Past 4 weeks", "Últimas 4 semanas"),
                ],
                rows: forecast.destinations.map { line in
                    [
                        .text(line.destination), .number(Int(line.expected.rounded())), .number(line.low),
                        .number(line.high), .number(line.before),
                    ]
                }),
            links: forecast.destinations.map { (["destination": $0.destination] as Form).link("/forecast") },
            path: "/forecast", query: ["destination": context.destination], formatter: context.formatter)
    }

    func advice(_ context: RequestContext) async throws -> Response {
        let (candies, fares, isRebuilding) = try await forecasts.advice()
        let order: [Advice.Kind] = [.raise, .promotion, .keep]
        let sorted = order.flatMap { kind in fares.filter { $0.advice.kind == kind } }
        let table = PageTable(
            sheet: Spreadsheet(
                title: context.localized("Advice", "Consejos"),
                headings: [
                    context.localized("Destination", "Destino"), context.localized("Fare", "Tarifa"),
                    context.localized("Why", "Por qué"),
                ],
                rows: sorted.map { destination, advice in
                    [
                        .text(destination), .text(Self.phrase(advice.kind)(in: context.language)),
                        .text(advice.explanation(in: context.language)),
                    ]
                }),
            links: sorted.map { (["destination": $0.destination] as Form).link("/forecast") }, path: "/advice",
            query: [:], formatter: context.formatter)
        if let format = context.query["file"] { return try table.file(format) }
        return context.page(context.localized("Advice", "Consejos")) {
            tag("h1") { context.localized("For the coming 4 weeks", "Para las próximas 4 semanas") }
            rebuildingNote(isRebuilding, context)
            tag("p") {
                let buy = context.formatter.count(candies.buy)
                let cost = context.formatter.amount(candies.cost)
                context.localized(
                    "Have \(buy) candies in stock, for \(cost). That is enough in 9 of 10 cases.",
                    "Tenga \(buy) dulces listos, por \(cost). Alcanzan en 9 de 10 casos.")
            }
            tag("h2") { context.localized("Fares", "Tarifas") }
            table.html
            tag("p", ["class": "quiet"]) {
                context.localized(
                    "No fare changes automatically. This command prints a rule of the tariff for each change: ",
                    "Nada cambia por sí solo. Este comando escribe una regla de precios para cada cambio: ")
                tag("code") { "bookings advice" }
            }
        }
    }

    private static func phrase(_ kind: Advice.Kind) -> LocalizedText {
        switch kind {
        case .raise: LocalizedText("could be higher", "podría subir")
        case .promotion: LocalizedText("a promotion would help", "ayudaría una promoción")
        case .keep: LocalizedText("leave it as it is", "dejarla como está")
        }
    }
}
