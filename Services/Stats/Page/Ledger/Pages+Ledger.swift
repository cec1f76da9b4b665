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
    /// The links to the ledger of a period. Showing them needs no query.
    func ledgerSection(_ choice: TimeChoice, _ visit: Visit, @HTMLBuilder _ more: () -> HTML = { HTML() }) -> HTML {
        tag("section", ["id": "ledger"]) {
            tag("h2") { visit.say("Ledger", "Libro de ventas") }
            tag("p", ["class": "quiet"]) {
                visit.say(
                    "A row for each sale and each refund of this period, with its flight, fare and taxes. ",
                    "Una fila por cada venta y cada reembolso de este periodo, con su vuelo, tarifa e impuestos. ")
                more()
            }
            TableFile.buttons("/ledger", choice.form + ["destination": visit.destination])
        }
    }

    /// Streams the ledger, one page of `query.sales` at a time. A failure after the first page aborts the connection,
    /// so that the browser reports a failed download.
    func ledger(_ visit: Visit) async throws -> Response {
        let choice = try TimeChoice(visit.query, today: today)
        let file = try TableFile(visit.query["file"] ?? "csv", in: visit.language)
        if file.format == .workbook, await exceedsExcel(choice, visit) { return tooManyRows(visit) }
        guard let slot = ledgerDownloads.take() else { return tooManyDownloads(visit) }
        guard let first = try await ledgerPage(choice, visit, after: nil) else { return unansweredLedger(visit) }

        let title = ledgerTitle(choice, visit)
        let columns = LedgerColumns(language: visit.language, clock: forecasts.clock)
        let body = Response.Body.pieces { send in
            defer { withExtendedLifetime(slot) {} }
            var writer = SpreadsheetWriter(
                title: title, headings: columns.headings(currency: first.currency), format: file.format)
            var page = first
            while true {
                try await send(writer.add(page.sales.map(columns.row)))
                guard let after = page.next else { return try await send(writer.finish()) }
                guard let next = try await ledgerPage(choice, visit, after: after) else {
                    logger.warning("a download of the ledger was aborted, because booking-intake did not reply")
                    throw CancellationError()
                }
                page = next
            }
        }
        return file.response(title: title, body)
    }

    /// Sends a query about the ledger, which may take longer than the other queries of the pages.
    /// - Returns: nil if no reply arrives.
    /// - Throws: booking-intake's refusal of the visitor's parameters.
    func askLedger<Query: Answerable>(_ query: Query) async throws(CommandReply) -> Query.Reply? {
        switch try? await queries.connection.ask(query, timeout: .seconds(15)) {
        case .answered(let reply): return reply
        case .failed(let reply) where reply.code == .invalidRequest: throw reply
        case .failed, nil: return nil
        }
    }

    private func ledgerPage(_ choice: TimeChoice, _ visit: Visit, after: String?) async throws -> SalesList? {
        var query = SalesQuery(days: choice.days, after: after)
        query.destination = visit.destination
        return try await askLedger(query)
    }

    private func ledgerTitle(_ choice: TimeChoice, _ visit: Visit) -> String {
        let (from, to) = (choice.days.lowerBound, choice.days.upperBound)
        return visit.say("Ledger \(from) to \(to)", "Ventas \(from) a \(to)")
    }

    /// The statistics tell the number of rows before the download begins. Without them, the writer enforces the limit.
    private func exceedsExcel(_ choice: TimeChoice, _ visit: Visit) async -> Bool {
        guard let report = try? await report(choice.days, visit) else { return false }
        return (report.sold?.count ?? 0) + (report.refunded?.count ?? 0) > SpreadsheetWriter.maxWorkbookRows
    }

    private func tooManyRows(_ visit: Visit) -> Response {
        let limit = visit.words.count(SpreadsheetWriter.maxWorkbookRows)
        return visit.notice(
            visit.say("The ledger is too long for Excel", "El libro de ventas es demasiado largo para Excel"),
            .badRequest,
            [
                visit.say(
                    "Excel holds at most \(limit) rows. Choose a shorter period, or download the CSV file.",
                    "Excel admite como máximo \(limit) filas. Elija un periodo más corto o descargue el archivo CSV.")
            ])
    }

    private func tooManyDownloads(_ visit: Visit) -> Response {
        let limit = ledgerDownloads.limit
        return visit.notice(
            visit.say("Too many downloads", "Demasiadas descargas"), .tooManyRequests,
            [
                visit.say(
                    "\(limit) downloads of the ledger are running. Try again later, or use the command bookings sales.",
                    "Hay \(limit) descargas del libro de ventas en curso. Intente más tarde o use el comando bookings sales."
                )
            ])
    }

    private func unansweredLedger(_ visit: Visit) -> Response {
        let title = visit.say("The ledger is not available", "El libro de ventas no está disponible")
        return visit.page(title, .serviceUnavailable) {
            tag("h1") { title }
            nothing(true, "", visit)
        }
    }
}
