import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloWebPages
import CarameloWorkbook

/// The pages that show the statistics as tables.
extension Pages {
    /// The page with all measures for each day, week or month, and a chart of the selected measure.
    func rows(_ context: RequestContext) async throws -> Response {
        let selection = try PeriodSelection(context.query, today: today)
        let measure = context.query["figure"].flatMap(Measure.init) ?? .bookings
        let report = try await report(selection.days, context, by: selection.unit)
        let table = rowTable(report, selection, context)
        if let format = context.query["file"] { return try table.file(format) }
        let chart = try await chart(of: measure, selection, context)
        let name = measure.name(in: context.language)
        return context.page(name, refresh: 60) {
            tag("h1") { name }
            tag("p", ["class": "quiet"]) { measure.explanation(in: context.language) }
            periodMenu(selection, context)
            tag("div", ["id": "live"]) {
                rebuildingNote(report.rebuilding, context)
                chart
                if selection.unit != nil { table.html } else { tooLong(context) }
            }
        }
    }

    func tooLong(_ context: RequestContext) -> HTML {
        tag("p", ["class": "empty"]) {
            context.localized(
                "The period has more than 100 months. Choose a shorter period to see each month.",
                "Son más de 100 meses. Elija un periodo más corto para verlos uno por uno.")
        }
    }

    private func rowTable(_ report: Report, _ selection: PeriodSelection, _ context: RequestContext) -> PageTable {
        let isByDay = selection.unit == .day
        let periods = (report.periods ?? []).reversed()
        let days = periods.map { ($0.from ?? selection.days.lowerBound)...($0.to ?? selection.days.upperBound) }
        let taxHeadings = [
            context.localized("Taxes in revenue", "Impuestos en los ingresos"),
            context.localized("Pet fees in revenue", "Tasas por mascota en los ingresos"),
        ]
        func taxes(_ period: Report) -> [Spreadsheet.Cell] {
            [period.netTax, period.netPetTax].map { $0.map(Spreadsheet.Cell.amount) ?? .text("") }
        }
        return PageTable(
            sheet: Spreadsheet(
                title: context.localized("Caramelo figures", "Cifras de Caramelo"),
                headings: (isByDay
                    ? [context.localized("Day", "Día")]
                    : [context.localized("From", "Desde"), context.localized("To", "Hasta")])
                    + Measure.allCases.map { $0.name(in: context.language) } + taxHeadings,
                rows: zip(days, periods).map { days, period in
                    let dates: [Spreadsheet.Cell] = [.day(days.lowerBound)] + (isByDay ? [] : [.day(days.upperBound)])
                    return dates + Measure.allCases.map { $0.cell(period) } + taxes(period)
                }),
            links: days.map { days in
                let dates: Form = ["from": days.lowerBound.description, "to": days.upperBound.description]
                return (dates + ["destination": context.destination]).link("/")
            }, path: "/rows", query: selection.form + ["destination": context.destination], formatter: context.formatter
        )
    }

    /// The page of all destinations that have bookings.
    func destinations(_ context: RequestContext) async throws -> Response {
        let selection = try PeriodSelection(context.query, today: today)
        let current = try await report(selection.days, context)
        let previous = try await report(selection.comparisonDays, context)
        if let format = context.query["file"] {
            return try destinationTable(current, previous, selection, context).file(format)
        }
        return context.page(context.localized("Destinations", "Destinos"), refresh: 60) {
            tag("h1") { context.formatter.range(selection.days) }
            periodMenu(selection, context)
            comparisonMenu(selection, context)
            tag("div", ["id": "live"]) {
                rebuildingNote(current.rebuilding, context)
                destinationList(current, previous, selection, context)
            }
        }
    }

    /// - Parameter limit: the maximum number of destinations to show. A link leads to all of them.
    func destinationList(
        _ current: Report, _ previous: Report, _ selection: PeriodSelection, _ context: RequestContext,
        limit: Int = .max
    ) -> HTML {
        tag("section", ["aria-labelledby": "destinations"]) {
            tag("h2", ["id": "destinations"]) { context.localized("Destinations", "Destinos") }
            if current.destinations.isEmpty {
                tag("p", ["class": "empty"]) {
                    context.localized("No bookings in this period.", "No hay reservas en este periodo.")
                }
            } else {
                destinationTable(current, previous, selection, context, limit: limit).html
            }
            if current.destinations.count > limit {
                tag("p") {
                    link(
                        context.localized(
                            "All \(current.destinations.count) destinations",
                            "Los \(current.destinations.count) destinos"),
                        context.link("/destinations", selection))
                }
            }
        }
    }

    private func destinationTable(
        _ current: Report, _ previous: Report, _ selection: PeriodSelection, _ context: RequestContext,
        limit: Int = .max
    ) -> PageTable {
        let earlier = Dictionary(
            previous.destinations.map { ($0.destination, $0.bookings) }, uniquingKeysWith: { first, _ in first })
        let lines = current.destinations.prefix(limit)
        return PageTable(
            sheet: Spreadsheet(
                title: context.localized("Destinations", "Destinos"),
                headings: [
                    context.localized("Destination", "Destino"), context.localized("Bookings", "Reservas"),
                    context.localized("Before", "Antes"),
                    Measure.stillBooked(in: context.language),
                    context.localized("Taxes and pet fees included", "Impuestos y tasas por mascota incluidos"),
                ],
                rows: lines.map { line in
                    [
                        .text(line.destination), .number(line.bookings), .number(earlier[line.destination] ?? 0),
                        .amount(line.collected), .amount(line.tax),
                    ]
                }), links: lines.map { context.link("/", selection, destination: $0.destination) },
            path: "/destinations",
            query: selection.form + ["destination": context.destination], formatter: context.formatter)
    }
}
