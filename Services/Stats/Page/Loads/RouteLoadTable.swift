import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloLedger
import CarameloWebPages
import CarameloWorkbook

/// The loads of the routes in a period of travel, as an HTML table and as a download.
struct RouteLoadTable {
    private struct Row {
        let origin: String?
        let destination: String
        let load: SeatLoad

        var name: String { route(from: origin, to: destination) }
    }

    /// The emptiest route is first.
    private let rows: [Row]
    private let selection: TravelSelection
    private let context: RequestContext

    /// Omits the routes whose flights were all cancelled.
    init(_ lines: [LoadList.Line], _ selection: TravelSelection, _ context: RequestContext) {
        let rows = lines.compactMap { line -> Row? in
            guard let load = line.load, load.flights > 0 else { return nil }
            return Row(origin: line.sums.route.origin, destination: line.sums.route.destination, load: load)
        }
        self.rows = rows.sorted { ($0.load.percent ?? .max, $0.name) < ($1.load.percent ?? .max, $1.name) }
        self.selection = selection
        self.context = context
    }

    var isEmpty: Bool { rows.isEmpty }

    private var total: SeatLoad? { SeatLoad.total(of: rows.map(\.load)) }

    @HTMLBuilder var html: HTML {
        tag("p", ["class": "quiet"]) {
            context.localized(
                "Cancelled flights do not count. Fares are after discounts, without taxes and pet fees. "
                    + "The revenue per seat is the fares divided by the seats offered.",
                "Los vuelos cancelados no cuentan. Las tarifas son con descuentos, sin impuestos ni mascotas. "
                    + "El ingreso por puesto es la suma de las tarifas dividida entre los puestos ofrecidos.")
        }
        tag("table", ["class": "statistics loads"]) {
            tag("thead") {
                tag("tr") {
                    tag("th", ["scope": "col"]) { context.localized("Route", "Ruta") }
                    for column in LoadColumn.allCases {
                        tag("th", ["scope": "col", "class": "number"]) { heading(column) }
                    }
                }
            }
            tag("tbody") {
                for row in rows {
                    let flights =
                        selection.form.without("destination") + ["origin": row.origin, "destination": row.destination]
                    tag("tr") {
                        tag("td") { link(row.name, flights.link("/flights")) }
                        cells(row.load)
                    }
                }
                if let total {
                    tag("tr", ["class": "total"]) {
                        tag("td") { "Total" }
                        cells(total)
                    }
                }
            }
        }
        download.buttons
    }

    /// As in the other tables, a column of amounts names its currency.
    private func heading(_ column: LoadColumn) -> String {
        column == .percent ? column.name(in: context.language) : nameAndUnit(column)
    }

    private func nameAndUnit(_ column: LoadColumn) -> String {
        column.name(in: context.language) + (column.unit(context.currency.code).map { " (\($0))" } ?? "")
    }

    @HTMLBuilder private func cells(_ load: SeatLoad) -> HTML {
        for column in LoadColumn.allCases {
            tag("td", ["class": "number", "data-label": column.name(in: context.language)]) {
                if column == .percent {
                    loadMeter(load.percent, context)
                } else {
                    text(column.cell(of: load))
                }
            }
        }
    }

    private func text(_ cell: Spreadsheet.Cell) -> String {
        switch cell {
        case .number(let number): context.formatter.count(number)
        case .amount(let hundredths): context.formatter.amount(hundredths)
        case .text, .day: ""
        }
    }

    var download: PageTable {
        func cells(_ origin: String, _ destination: String, _ load: SeatLoad) -> [Spreadsheet.Cell] {
            [.text(origin), .text(destination)] + LoadColumn.allCases.map { $0.cell(of: load) }
        }
        let figures = LoadColumn.allCases.map(nameAndUnit)
        let (from, to) = (selection.days.lowerBound, selection.days.upperBound)
        let sheet = Spreadsheet(
            title: context.localized("Loads \(from) to \(to)", "Ocupación \(from) a \(to)"),
            headings: [context.localized("Origin", "Origen"), context.localized("Destination", "Destino")] + figures,
            rows: rows.map { cells($0.origin ?? "", $0.destination, $0.load) }
                + (total.map { [cells("Total", "", $0)] } ?? []))
        return PageTable(sheet: sheet, path: "/loads", query: selection.form, formatter: context.formatter)
    }
}
