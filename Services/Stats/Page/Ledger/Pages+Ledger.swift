import CarameloClient
import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloLedger
import CarameloRuntime
import CarameloWebPages
import CarameloWorkbook
import Logging

/// The download of the ledger.
extension Pages {
    /// The section with the download links for a period's ledger. Rendering it needs no query.
    func ledgerSection(
        _ selection: PeriodSelection, _ context: RequestContext, @HTMLBuilder _ more: () -> HTML = { HTML() }
    )
        -> HTML
    {
        tag("section", ["id": "ledger"]) {
            tag("h2") { context.localized("Ledger", "Libro de ventas") }
            tag("p", ["class": "quiet"]) {
                context.localized(
                    "A row for each sale and each refund of this period, with its flight, fare and taxes. ",
                    "Una fila por cada venta y cada reembolso de este periodo, con su vuelo, tarifa e impuestos. ")
                more()
            }
            TableFile.buttons("/ledger", selection.form + ["destination": context.destination])
        }
    }

    /// Streams the ledger, one page of `query.sales` at a time. A failure after the first page aborts the connection,
    /// so that the browser reports a failed download.
    func ledger(_ context: RequestContext) async throws -> Response {
        let selection = try PeriodSelection(context.query, today: today)
        let file = try TableFile(context.query["file"] ?? "csv", in: context.language)
        if file.format == .workbook, await exceedsExcel(selection, context) { return tooManyRows(context) }
        guard let slot = ledgerDownloads.take() else { return tooManyDownloads(context) }
        guard let first = try await ledgerPage(selection, context, after: nil) else {
            return ledgerUnavailable(context)
        }

        let title = ledgerTitle(selection, context)
        let columns = LedgerColumns(language: context.language, clock: forecasts.clock)
        let body = Response.Body.pieces { send in
            defer { withExtendedLifetime(slot) {} }
            var writer = SpreadsheetWriter(
                title: title, headings: columns.headings(currency: first.currency), format: file.format)
            var page = first
            while true {
                try await send(writer.add(page.sales.map(columns.row)))
                guard let after = page.next else { return try await send(writer.finish()) }
                guard let next = try await ledgerPage(selection, context, after: after) else {
                    logger.warning("a download of the ledger was aborted, because booking-intake did not reply")
                    throw CancellationError()
                }
                page = next
            }
        }
        return file.response(title: title, body)
    }

    /// Sends a query about the ledger, with a longer timeout than the pages' other queries.
    /// - Returns: nil if no reply arrives.
    /// - Throws: booking-intake's reply if it rejects the parameters as invalid.
    func askLedger<Query: Answerable>(_ query: Query) async throws(CommandReply) -> Query.Reply? {
        switch try? await queries.connection.ask(query, timeout: .seconds(15)) {
        case .answered(let reply): return reply
        case .failed(let reply) where reply.code == .invalidRequest: throw reply
        case .failed, nil: return nil
        }
    }

    private func ledgerPage(_ selection: PeriodSelection, _ context: RequestContext, after: String?) async throws
        -> SalesList?
    {
        var query = SalesQuery(days: selection.days, after: after)
        query.destination = context.destination
        return try await askLedger(query)
    }

    private func ledgerTitle(_ selection: PeriodSelection, _ context: RequestContext) -> String {
        let (from, to) = (selection.days.lowerBound, selection.days.upperBound)
        return context.localized("Ledger \(from) to \(to)", "Ventas \(from) a \(to)")
    }

    /// Whether the ledger has too many rows for Excel, according to the statistics. If the statistics are unavailable,
    /// the writer enforces the limit during the download.
    private func exceedsExcel(_ selection: PeriodSelection, _ context: RequestContext) async -> Bool {
        guard let report = try? await report(selection.days, context) else { return false }
        return (report.sold?.count ?? 0) + (report.refunded?.count ?? 0) > SpreadsheetWriter.maxWorkbookRows
    }

    private func tooManyRows(_ context: RequestContext) -> Response {
        let limit = context.formatter.count(SpreadsheetWriter.maxWorkbookRows)
        return context.notice(
            context.localized("The ledger is too long for Excel", "El libro de ventas es demasiado largo para Excel"),
            .badRequest,
            [
                context.localized(
                    "Excel holds at most \(limit) rows. Choose a shorter period, or download the CSV file.",
                    "Excel admite como máximo \(limit) filas. Elija un periodo más corto o descargue el archivo CSV.")
            ])
    }

    private func tooManyDownloads(_ context: RequestContext) -> Response {
        let limit = ledgerDownloads.limit
        return context.notice(
            context.localized("Too many downloads", "Demasiadas descargas"), .tooManyRequests,
            [
                context.localized(
                    "\(limit) downloads of the ledger are running. Try again later, or use the command bookings sales.",
                    "Hay \(limit) descargas del libro de ventas en curso. Intente más tarde o use el comando bookings sales."
                )
            ])
    }

    private func ledgerUnavailable(_ context: RequestContext) -> Response {
        let title = context.localized("The ledger is not available", "El libro de ventas no está disponible")
        return context.page(title, .serviceUnavailable) {
            tag("h1") { title }
            emptyState(noReply: true, "", context)
        }
    }
}
