import CarameloClient
import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloLedger
import CarameloRuntime
import CarameloWebPages
import CarameloWorkbook

/// The revenue of each route.
extension Pages {
    /// booking-intake scans the period's bookings for each visit, so this page does not refresh itself.
    func revenue(_ visit: Visit) async throws -> Response {
        let choice = try TimeChoice(visit.query, today: today)
        var query = RevenueQuery()
        query.from = choice.days.lowerBound
        query.to = choice.days.upperBound
        query.destination = visit.destination
        let list = try await askLedger(query)
        let table = list.map { list in
            PageTable(
                sheet: list.sheet(in: visit.language), path: "/revenue",
                query: choice.form + ["destination": visit.destination], words: visit.words)
        }
        if let table, let format = visit.query["file"] { return try table.file(format) }
        return visit.page(visit.say("Revenue", "Ingresos"), list == nil ? .serviceUnavailable : .ok) {
            tag("h1") { visit.words.range(choice.days) }
            timeMenu(choice, visit)
            tag("section", ["id": "routes"]) {
                tag("h2") { RevenueList.title(in: visit.language) }
                if let table, list?.routes.isEmpty == false {
                    tag("p", ["class": "quiet"]) { revenueExplanation(visit) }
                    table.html
                } else {
                    let text = visit.say(
                        "No sales or refunds in this period.", "No hay ventas ni reembolsos en este periodo.")
                    nothing(list == nil, text, visit)
                }
            }
            ledgerSection(choice, visit)
        }
    }

    private func revenueExplanation(_ visit: Visit) -> String {
        visit.say(
            "Taxes are included. A refund counts on the day of the cancellation. An exchange counts as a refund and a "
                + "sale; the last two columns show that part of the refunds, which is not paid back. "
                + "Bookings without an origin are listed under their destination alone.",
            "Incluye impuestos. Un reembolso cuenta el día de la cancelación. Un cambio cuenta como un reembolso y una "
                + "venta; las dos últimas columnas muestran esa parte de los reembolsos, que no se devuelve. "
                + "Las reservas sin origen aparecen solo con su destino.")
    }
}

extension RevenueList {
    static let title = Phrase("Revenue by route", "Ingresos por ruta")

    /// A row for each route. The last row has the total or, if routes are missing, their number.
    func sheet(in language: Language) -> Spreadsheet {
        func row(_ name: String, _ routes: [RouteRevenue]) -> [Spreadsheet.Cell] {
            func sum(_ cell: (Int) -> Spreadsheet.Cell, _ value: (RouteRevenue) -> Int) -> Spreadsheet.Cell {
                routes.map(value).checkedSum.map(cell) ?? .text(Phrase("too large", "demasiado grande")(in: language))
            }
            let (number, amount) = (Spreadsheet.Cell.number, Spreadsheet.Cell.amount)
            return [
                .text(name), sum(number, \.sales), sum(amount, \.sold), sum(number, \.refunds),
                sum(amount, \.refunded), sum(amount) { $0.sold - $0.refunded },
                sum(number) { $0.exchanges ?? 0 }, sum(amount) { $0.exchanged ?? 0 },
            ]
        }
        let headings = [
            Phrase("Route", "Ruta"), Phrase("Sales", "Ventas"), Phrase("Sold", "Vendido"),
            Phrase("Refunds", "Reembolsos"), Phrase("Refunded", "Reembolsado"), Phrase("Revenue", "Ingresos"),
            Phrase("Exchanges", "Cambios"), Phrase("Exchanged", "Cambiado"),
        ]
        let missing = Phrase(
            "Routes not shown: \(omitted). The command bookings sales --by route lists all routes.",
            "Rutas omitidas: \(omitted). El comando bookings sales --by route las muestra todas.")
        let last =
            omitted == 0
            ? row("Total", routes) : [.text(missing(in: language))] + headings.dropFirst().map { _ in .text("") }
        return Spreadsheet(
            title: Self.title(in: language), headings: headings.map { $0(in: language) },
            rows: routes.map { row(route(from: $0.origin, to: $0.destination), [$0]) } + [last])
    }
}

extension RevenueQuery: Answerable {
    package typealias Reply = RevenueList
    package static var routingKey: String { RoutingKey.queryRevenue }
}
