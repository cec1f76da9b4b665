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
    /// This page does not refresh itself, because booking-intake scans the period's bookings for each request.
    func revenue(_ context: RequestContext) async throws -> Response {
        let selection = try PeriodSelection(context.query, today: today)
        var query = RevenueQuery()
        query.from = selection.days.lowerBound
        query.to = selection.days.upperBound
        query.destination = context.destination
        let list = try await askLedger(query)
        let table = list.map { list in
            PageTable(
                sheet: list.sheet(in: context.language), path: "/revenue",
                query: selection.form + ["destination": context.destination], formatter: context.formatter)
        }
        if let table, let format = context.query["file"] { return try table.file(format) }
        return context.page(context.localized("Revenue", "Ingresos"), list == nil ? .serviceUnavailable : .ok) {
            tag("h1") { context.formatter.range(selection.days) }
            periodMenu(selection, context)
            tag("section", ["id": "routes"]) {
                tag("h2") { RevenueList.title(in: context.language) }
                if let table, list?.routes.isEmpty == false {
                    tag("p", ["class": "quiet"]) { revenueExplanation(context) }
                    table.html
                } else {
                    let text = context.localized(
                        "No sales or refunds in this period.", "No hay ventas ni reembolsos en este periodo.")
                    emptyState(noReply: list == nil, text, context)
                }
            }
            ledgerSection(selection, context)
        }
    }

    private func revenueExplanation(_ context: RequestContext) -> String {
        context.localized(
            "Taxes are included. A refund counts on the day of the cancellation. An exchange counts as a refund and a "
                + "sale; the last two columns show that part of the refunds, which is not paid back. "
                + "Bookings without an origin are listed under their destination alone.",
            "Incluye impuestos. Un reembolso cuenta el día de la cancelación. Un cambio cuenta como un reembolso y una "
                + "venta; las dos últimas columnas muestran esa parte de los reembolsos, que no se devuelve. "
                + "Las reservas sin origen aparecen solo con su destino.")
    }
}

extension RevenueList {
    static let title = LocalizedText("Revenue by route", "Ingresos por ruta")

    /// A spreadsheet with a row for each route. The last row has the totals or, if routes are omitted, their number.
    func sheet(in language: Language) -> Spreadsheet {
        func row(_ name: String, _ routes: [RouteRevenue]) -> [Spreadsheet.Cell] {
            func sum(_ cell: (Int) -> Spreadsheet.Cell, _ value: (RouteRevenue) -> Int) -> Spreadsheet.Cell {
                routes.map(value).checkedSum.map(cell)
                    ?? .text(LocalizedText("too large", "demasiado grande")(in: language))
            }
            let (number, amount) = (Spreadsheet.Cell.number, Spreadsheet.Cell.amount)
            return [
                .text(name), sum(number, \.sales), sum(amount, \.sold), sum(number, \.refunds),
                sum(amount, \.refunded), sum(amount) { $0.sold - $0.refunded },
                sum(number) { $0.exchanges ?? 0 }, sum(amount) { $0.exchanged ?? 0 },
            ]
        }
        let headings = [
            LocalizedText("Route", "Ruta"), LocalizedText("Sales", "Ventas"), LocalizedText("Sold", "Vendido"),
            LocalizedText("Refunds", "Reembolsos"), LocalizedText("Refunded", "Reembolsado"),
            LocalizedText("Revenue", "Ingresos"),
            LocalizedText("Exchanges", "Cambios"), LocalizedText("Exchanged", "Cambiado"),
        ]
        let missing = LocalizedText(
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
