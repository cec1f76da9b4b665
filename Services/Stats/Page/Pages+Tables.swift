import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloWebPages
import CarameloWorkbook

/// The rows behind the statistics.
extension Pages {
    /// All statistics of each day, week or month, with a chart of one of them.
    func rows(_ visit: Visit) async throws -> Response {
        let choice = try TimeChoice(visit.query, today: today)
        let measure = visit.query["figure"].flatMap(Measure.init) ?? .bookings
        let report = try await report(choice.days, visit, by: choice.unit)
        let table = rowTable(report, choice, visit)
        if let format = visit.query["file"] { return try table.file(format) }
        let chart = try await chart(of: measure, choice, visit)
        let name = measure.name(in: visit.language)
        return visit.page(name, refresh: 60) {
            tag("h1") { name }
            tag("p", ["class": "quiet"]) { measure.explanation(in: visit.language) }
            timeMenu(choice, visit)
            tag("div", ["id": "live"]) {
                rebuildingNote(report.rebuilding, visit)
                chart
                if choice.unit != nil { table.html } else { tooLong(visit) }
            }
        }
    }

    func tooLong(_ visit: Visit) -> HTML {
        tag("p", ["class": "empty"]) {
            visit.say(
                "The period has more than 100 months. Choose a shorter period to see each month.",
                "Son más de 100 meses. Elija un periodo más corto para verlos uno por uno.")
        }
    }

    private func rowTable(_ report: Report, _ choice: TimeChoice, _ visit: Visit) -> PageTable {
        let isByDay = choice.unit == .day
        let periods = (report.periods ?? []).reversed()
        let days = periods.map { ($0.from ?? choice.days.lowerBound)...($0.to ?? choice.days.upperBound) }
        return PageTable(
            sheet: Spreadsheet(
                title: visit.say("Caramelo figures", "Cifras de Caramelo"),
                headings: (isByDay
                    ? [visit.say("Day", "Día")] : [visit.say("From", "Desde"), visit.say("To", "Hasta")])
                    + Measure.allCases.map { $0.name(in: visit.language) },
                rows: zip(days, periods).map { days, period in
                    [.day(days.lowerBound)] + (isByDay ? [] : [.day(days.upperBound)])
                        + Measure.allCases.map { $0.cell(period) }
                }),
            links: days.map { days in
                let dates: Form = ["from": days.lowerBound.description, "to": days.upperBound.description]
                return (dates + ["destination": visit.destination]).link("/")
            }, path: "/rows", query: choice.form + ["destination": visit.destination], words: visit.words)
    }

    /// All destinations with bookings.
    func destinations(_ visit: Visit) async throws -> Response {
        let choice = try TimeChoice(visit.query, today: today)
        let now = try await report(choice.days, visit)
        let before = try await report(choice.before, visit)
        if let format = visit.query["file"] { return try destinationTable(now, before, choice, visit).file(format) }
        return visit.page(visit.say("Destinations", "Destinos"), refresh: 60) {
            tag("h1") { visit.words.range(choice.days) }
            timeMenu(choice, visit)
            comparisonMenu(choice, visit)
            tag("div", ["id": "live"]) {
                rebuildingNote(now.rebuilding, visit)
                destinationList(now, before, choice, visit)
            }
        }
    }

    /// - Parameter limit: the maximum number of destinations to show. A link leads to all of them.
    func destinationList(
        _ now: Report, _ before: Report, _ choice: TimeChoice, _ visit: Visit, limit: Int = .max
    ) -> HTML {
        tag("section", ["aria-labelledby": "destinations"]) {
            tag("h2", ["id": "destinations"]) { visit.say("Destinations", "Destinos") }
            if now.destinations.isEmpty {
                tag("p", ["class": "empty"]) {
                    visit.say("No bookings in this period.", "No hay reservas en este periodo.")
                }
            } else {
                destinationTable(now, before, choice, visit, limit: limit).html
            }
            if now.destinations.count > limit {
                tag("p") {
                    link(
                        visit.say(
                            "All \(now.destinations.count) destinations", "Los \(now.destinations.count) destinos"),
                        visit.link("/destinations", choice))
                }
            }
        }
    }

    private func destinationTable(
        _ now: Report, _ before: Report, _ choice: TimeChoice, _ visit: Visit, limit: Int = .max
    ) -> PageTable {
        let earlier = Dictionary(
            before.destinations.map { ($0.destination, $0.bookings) }, uniquingKeysWith: { first, _ in first })
        let lines = now.destinations.prefix(limit)
        return PageTable(
            sheet: Spreadsheet(
                title: visit.say("Destinations", "Destinos"),
                headings: [
                    visit.say("Destination", "Destino"), visit.say("Bookings", "Reservas"),
                    visit.say("Before", "Antes"),
                    Measure.stillBooked(in: visit.language), visit.say("Taxes included", "Impuestos incluidos"),
                ],
                rows: lines.map { line in
                    [
                        .text(line.destination), .number(line.bookings), .number(earlier[line.destination] ?? 0),
                        .amount(line.collected), .amount(line.tax),
                    ]
                }), links: lines.map { visit.link("/", choice, destination: $0.destination) }, path: "/destinations",
            query: choice.form + ["destination": visit.destination], words: visit.words)
    }
}
