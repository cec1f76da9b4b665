import CarameloHTML
import CarameloHealth
import CarameloContract
import CarameloLanguages
import CarameloRuntime
import CarameloWebPages

/// The health page, which shows the same report as `bookings health`.
extension Pages {
    /// This page reads nothing from Redis, so it also works while Redis is down.
    func health(_ context: RequestContext, _ replies: HealthReplies) -> Response {
        let view = HealthView(report: HealthReport(replies, in: context.language), context: context)
        return context.page(context.localized("Health", "Estado")) {
            tag("h1") { context.localized("Health", "Estado del sistema") }
            view.summary
            actions { linkButton(context.localized("Check again", "Revisar de nuevo"), "/health") }
            if view.report.status != .unreachable {
                view.steps
                view.servers
                view.waiting
            }
        }
    }
}

/// Renders the sections of a health report.
private struct HealthView {
    let report: HealthReport
    let context: RequestContext

    @HTMLBuilder var summary: HTML {
        if report.status == .ok {
            tag("p", ["class": "good"]) { report.summary(in: context.language) }
        } else {
            alert(report.summary(in: context.language))
        }
        for finding in report.findings {
            tag("p") {
                tag("strong", ["class": finding.level == .problem ? "bad" : nil]) {
                    finding.level == .problem
                        ? context.localized("Problem: ", "Problema: ") : context.localized("Note: ", "Nota: ")
                }
                "\(finding.text)."
                tag("br", [:])
                tag("strong") { context.localized("What to do: ", "Qué hacer: ") }
                withCode("\(finding.fix).")
            }
        }
    }

    var steps: HTML {
        let headings = [
            context.localized("Step", "Paso"), context.localized("State", "Estado"),
            context.localized("Consumers", "Consumidores"),
            context.localized("Backlog", "En cola"),
        ]
        let rows = report.steps.map { step in
            [
                nameCell(step.step.name(in: context.language), of: step.service), state(step.state),
                number(step.consumers), number(step.messages),
            ]
        }
        return section(
            context.localized("A booking's way", "El camino de una reserva"), headings, rows, numbers: [2, 3])
    }

    var servers: HTML {
        let headings = [context.localized("Server", "Servidor"), context.localized("State", "Estado")]
        let rows = report.servers.map { server in
            // The detail of a failure is shown in its finding instead.
            let note = server.state == .ok ? server.detail : nil
            return [nameCell(server.name, of: server.service), state(server.state, note: note)]
        }
        return section(context.localized("Servers", "Servidores"), headings, rows, numbers: [])
    }

    var waiting: HTML {
        let headings = [
            context.localized("What", "Qué"), context.localized("Count", "Cantidad"),
            context.localized("Oldest", "Más antiguo"),
        ]
        let rows = report.waiting.map { name, waiting, requestID in
            [nameCell(name(in: context.language)), number(waiting.count), oldest(waiting, requestID)]
        }
        return section(context.localized("Waiting work", "Lo que espera"), headings, rows, numbers: [1])
    }

    /// - Parameter numbers: the columns that are right-aligned.
    private func section(_ title: String, _ headings: [String], _ rows: [[HTML?]], numbers: Set<Int>) -> HTML {
        func style(_ column: Int) -> String? { numbers.contains(column) ? "number" : nil }
        let head = headings.enumerated().map { column, heading in
            tag("th", ["scope": "col", "class": style(column)]) { heading }
        }
        let body = rows.map { row in
            // A phone shows each cell as a line with its label.
            let cells = row.enumerated().map { column, cell in
                let label = column > 0 && cell != nil ? headings[column] : nil
                return tag("td", ["data-label": label, "class": style(column)]) { cell ?? HTML() }
            }
            return tag("tr") { HTML(cells) }
        }
        return tag("section") {
            tag("h2") { title }
            tag("table", ["class": "statistics"]) {
                tag("thead") { tag("tr") { HTML(head) } }
                tag("tbody") { HTML(body) }
            }
        }
    }

    private func nameCell(_ name: String, of service: String? = nil) -> HTML? {
        let capitalized = name.prefix(1).uppercased() + String(name.dropFirst())
        return tag("span") {
            tag("strong") { capitalized }
            if let service { tag("span", ["class": "quiet"]) { " \(service)" } }
        }
    }

    private func state(_ state: HealthReport.State, note: String? = nil) -> HTML? {
        tag("span") {
            if state.isProblem {
                tag("strong", ["class": "bad"]) { state.name(in: context.language) }
            } else {
                state.name(in: context.language)
            }
            if let note { tag("span", ["class": "quiet"]) { " (\(note))" } }
        }
    }

    private func number(_ number: Int?) -> HTML? {
        HTML(text: number.map(context.formatter.count) ?? HealthReport.State.unknown.name(in: context.language))
    }

    private func oldest(_ waiting: HealthReport.Waiting, _ requestID: String?) -> HTML? {
        guard let age = waiting.age else { return nil }
        return tag("span") {
            age
            if let requestID {
                ", "
                link(requestID, (["id": requestID] as Form).link("/booking"))
            }
        }
    }

    /// Renders the text between backticks as code.
    private func withCode(_ text: String) -> HTML {
        let parts = text.split(separator: "`", omittingEmptySubsequences: false).map(String.init)
        return HTML(
            parts.enumerated().map { index, part in
                index.isMultiple(of: 2) ? HTML(text: part) : tag("code") { part }
            })
    }
}
