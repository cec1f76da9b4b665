import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloHistory
import CarameloWebPages
import CarameloWorkbook

/// Sales by publisher, and rejections by reason.
extension Pages {
    /// The page of all publishers that have bookings.
    func publishers(_ context: RequestContext) async throws -> Response {
        try await breakdown(context, listsPublishers: true) { publisherTable($0, $1, context) }
    }

    func rejections(_ context: RequestContext) async throws -> Response {
        try await breakdown(context, listsPublishers: false) { rejectionTable($0, $1, context) }
    }

    private func breakdown(
        _ context: RequestContext, listsPublishers: Bool, _ makeTable: (Report, PeriodSelection) -> PageTable
    ) async throws -> Response {
        let selection = try PeriodSelection(context.query, today: today)
        let current = try await report(selection.days, context, listsPublishers: listsPublishers)
        let table = makeTable(current, selection)
        if let format = context.query["file"] { return try table.file(format) }
        return context.page(table.sheet.title, refresh: 60) {
            tag("h1") { context.formatter.range(selection.days) }
            periodMenu(selection, context)
            tag("div", ["id": "live"]) {
                rebuildingNote(current.rebuilding, context)
                tag("section") { titled(table, context) }
            }
        }
    }

    /// The tables of publishers and of rejections for the overview page.
    /// - Parameter limit: the maximum number of publishers to show. A link leads to all of them.
    func breakdowns(_ current: Report, _ selection: PeriodSelection, _ context: RequestContext, limit: Int) -> HTML {
        let count = current.publishers?.count ?? 0
        return tag("div", ["class": "pair"]) {
            tag("section") {
                titled(publisherTable(current, selection, context, limit: limit), context)
                if count > limit {
                    tag("p") {
                        link(
                            context.localized("All \(count) channels", "Los \(count) canales"),
                            context.link("/publishers", selection))
                    }
                }
            }
            tag("section") { titled(rejectionTable(current, selection, context), context) }
        }
    }

    @HTMLBuilder private func titled(_ table: PageTable, _ context: RequestContext) -> HTML {
        tag("h2") { table.sheet.title }
        if table.sheet.rows.isEmpty {
            emptyState(noReply: false, context.localized("None in this period.", "No hay en este periodo."), context)
        } else {
            table.html
        }
    }

    /// The table of sales by publisher. A last row has all remaining sales, so that the rows add up to the total.
    private func publisherTable(
        _ current: Report, _ selection: PeriodSelection, _ context: RequestContext, limit: Int = .max
    )
        -> PageTable
    {
        var lines = Array((current.publishers ?? []).prefix(limit))
        if let rest = current.salesBesides(lines, named: context.localized("(others)", "(otros)")) {
            lines.append(rest)
        }
        return PageTable(
            sheet: Spreadsheet(
                title: context.localized("Sales by channel", "Ventas por canal"),
                headings: [
                    context.localized("Channel", "Canal"), context.localized("Bookings", "Reservas"),
                    Measure.stillBooked(in: context.language),
                ], rows: lines.map { [.text($0.publisher), .number($0.bookings), .amount($0.collected)] }),
            path: "/publishers", query: selection.form + ["destination": context.destination],
            formatter: context.formatter)
    }

    private func rejectionTable(_ current: Report, _ selection: PeriodSelection, _ context: RequestContext) -> PageTable
    {
        let formatter = HistoryFormatter(language: context.language, clock: forecasts.clock)
        let rows: [[Spreadsheet.Cell]] = current.rejectionsByCount.map { line in
            let text =
                line.reason == Report.unknownReason
                ? context.localized("reason not recorded", "no se registró el motivo")
                : formatter.reason(ofOutcome: line.reason)
            return [.text(text.prefix(1).uppercased() + text.dropFirst()), .number(line.count)]
        }
        return PageTable(
            sheet: Spreadsheet(
                title: context.localized("Rejected requests", "Solicitudes rechazadas"),
                headings: [context.localized("Reason", "Motivo"), context.localized("Requests", "Solicitudes")],
                rows: rows),
            path: "/rejections", query: selection.form + ["destination": context.destination],
            formatter: context.formatter)
    }
}
