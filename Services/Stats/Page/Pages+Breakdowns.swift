import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloRuntime
import CarameloHistory
import CarameloWebPages
import CarameloWorkbook

/// Sales by publisher, and rejections by reason.
extension Pages {
    /// All publishers with bookings.
    func publishers(_ visit: Visit) async throws -> Response {
        try await breakdown(visit, listsPublishers: true) { publisherTable($0, $1, visit) }
    }

    func rejections(_ visit: Visit) async throws -> Response {
        try await breakdown(visit, listsPublishers: false) { rejectionTable($0, $1, visit) }
    }

    private func breakdown(
        _ visit: Visit, listsPublishers: Bool, _ makeTable: (Report, TimeChoice) -> PageTable
    ) async throws -> Response {
        let choice = try TimeChoice(visit.query, today: today)
        let now = try await report(choice.days, visit, listsPublishers: listsPublishers)
        let table = makeTable(now, choice)
        if let format = visit.query["file"] { return try table.file(format) }
        return visit.page(table.sheet.title, refresh: 60) {
            tag("h1") { visit.words.range(choice.days) }
            timeMenu(choice, visit)
            tag("div", ["id": "live"]) {
                rebuildingNote(now.rebuilding, visit)
                tag("section") { titled(table, visit) }
            }
        }
    }

    /// Both tables for the first page.
    /// - Parameter limit: the maximum number of publishers to show. A link leads to all of them.
    func breakdowns(_ now: Report, _ choice: TimeChoice, _ visit: Visit, limit: Int) -> HTML {
        let count = now.publishers?.count ?? 0
        return tag("div", ["class": "pair"]) {
            tag("section") {
                titled(publisherTable(now, choice, visit, limit: limit), visit)
                if count > limit {
                    tag("p") {
                        link(
                            visit.say("All \(count) channels", "Los \(count) canales"),
                            visit.link("/publishers", choice))
                    }
                }
            }
            tag("section") { titled(rejectionTable(now, choice, visit), visit) }
        }
    }

    @HTMLBuilder private func titled(_ table: PageTable, _ visit: Visit) -> HTML {
        tag("h2") { table.sheet.title }
        if table.sheet.rows.isEmpty {
            nothing(false, visit.say("None in this period.", "No hay en este periodo."), visit)
        } else {
            table.html
        }
    }

    /// The last row has what the others leave out, so that the rows add up to the total.
    private func publisherTable(_ now: Report, _ choice: TimeChoice, _ visit: Visit, limit: Int = .max) -> PageTable {
        var lines = Array((now.publishers ?? []).prefix(limit))
        if let rest = now.salesBesides(lines, named: visit.say("(others)", "(otros)")) { lines.append(rest) }
        return PageTable(
            sheet: Spreadsheet(
                title: visit.say("Sales by channel", "Ventas por canal"),
                headings: [
                    visit.say("Channel", "Canal"), visit.say("Bookings", "Reservas"),
                    Measure.stillBooked(in: visit.language),
                ], rows: lines.map { [.text($0.publisher), .number($0.bookings), .amount($0.collected)] }),
            path: "/publishers", query: choice.form + ["destination": visit.destination], words: visit.words)
    }

    private func rejectionTable(_ now: Report, _ choice: TimeChoice, _ visit: Visit) -> PageTable {
        let words = HistoryWords(language: visit.language, clock: forecasts.clock)
        let rows: [[Spreadsheet.Cell]] = now.rejectionsByCount.map { line in
            let text =
                line.reason == Report.unknownReason
                ? visit.say("reason not recorded", "no se registró el motivo")
                : words.reason(ofOutcome: line.reason)
            return [.text(text.prefix(1).uppercased() + text.dropFirst()), .number(line.count)]
        }
        return PageTable(
            sheet: Spreadsheet(
                title: visit.say("Rejected requests", "Solicitudes rechazadas"),
                headings: [visit.say("Reason", "Motivo"), visit.say("Requests", "Solicitudes")], rows: rows),
            path: "/rejections", query: choice.form + ["destination": visit.destination], words: visit.words)
    }
}
