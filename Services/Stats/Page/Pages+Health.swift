import CarameloContract
import CarameloHTML
import CarameloHealth
import CarameloLanguages
import CarameloRuntime
import CarameloTime
import CarameloWebPages

/// The health page, which shows the findings of `bookings health` above a live picture of the system.
extension Pages {
    /// This page reads nothing from Redis, so it also works while Redis is down.
    func health(_ context: RequestContext) async throws -> Response {
        let watch = try await healthMonitor.view()
        func wallTime(_ time: Double) -> WallTime {
            forecasts.clock.wallTime(watch.start.advanced(bySeconds: Int(time)))
        }
        let history = watch.history
        let view = HealthView(
            report: HealthReport(history.latest?.replies ?? HealthReplies(), in: context.language), context: context)
        let picture = SystemPicture(history, showing: .latest, in: context.language) { wallTime($0).second }
        let checked = history.lastReply.map(wallTime).map { "\($0.second) (\($0.zone))" }
        let isCurrent = history.latest?.lastReply != nil
        return context.page(context.localized("Health", "Estado"), refresh: 5) {
            let since = "\(watch.start.milliseconds)"
            tag("div", ["id": "live", "class": "health", "data-seconds": "1", "data-since": since]) {
                tag("h1") { context.localized("Health", "Estado del sistema") }
                view.checkTime(checked, isCurrent: isCurrent)
                tag("div", ["class": "findings"]) { view.findings }
                tag("div", ["class": "changes"]) {
                    tag("h2") { context.localized("What changed", "Qué cambió") }
                    picture.incidentList
                }
                tag("div", ["class": isCurrent ? "system" : "system outdated"]) { picture.html }
                ReplicaList(report: view.report, context: context).html
                view.waiting
            }
        }
    }
}

/// Renders the texts and the table of the health page.
private struct HealthView {
    let report: HealthReport
    let context: RequestContext

    /// The time of the latest check that had replies. The warning about stats is visible only when the page's script
    /// fails to refresh the page.
    func checkTime(_ time: String?, isCurrent: Bool) -> HTML {
        let last = time.map {
            context.localized(" The last check was at \($0).", " La última revisión fue a las \($0).")
        }
        return tag("div", ["class": "checked"]) {
            if let time, isCurrent {
                tag("p", ["class": "current quiet"]) {
                    context.localized("Checked at \(time)", "Revisado a las \(time)")
                }
            } else {
                tag("p", ["class": "current warning"]) {
                    context.localized("▲ Out of date: no replies arrive.", "▲ Desactualizado: no llegan respuestas.")
                    last ?? ""
                }
            }
            tag("p", ["class": "unreachable warning"]) {
                context.localized(
                    "▲ Out of date: stats does not respond, or your login has expired.",
                    "▲ Desactualizado: stats no responde, o su sesión venció.")
                last ?? ""
            }
        }
    }

    @HTMLBuilder var findings: HTML {
        let (style, symbol) = report.isAllWell ? ("good", "✓") : report.status == .ok ? ("note", "▲") : ("alert", "✕")
        tag("p", ["class": style]) { "\(symbol) \(report.summary(in: context.language))" }
        for finding in report.findings {
            tag("p") {
                tag("strong", ["class": finding.level == .problem ? "bad" : nil]) {
                    finding.level == .problem
                        ? context.localized("Problem: ", "Problema: ") : context.localized("Note: ", "Nota: ")
                }
                // A quoted error of a server may already end with a full stop.
                finding.text + (finding.text.hasSuffix(".") ? "" : ".")
                tag("br", [:])
                tag("strong") { context.localized("What to do: ", "Qué hacer: ") }
                withCode("\(finding.fix).")
            }
        }
    }

    var waiting: HTML {
        let count = context.localized("Count", "Cantidad")
        let age = context.localized("Oldest", "Más antiguo")
        return tag("section") {
            tag("h2") { context.localized("Waiting work", "Lo que espera") }
            tag("table", ["class": "statistics"]) {
                tag("thead") {
                    tag("tr") {
                        tag("th", ["scope": "col"]) { context.localized("What", "Qué") }
                        tag("th", ["scope": "col", "class": "number"]) { count }
                        tag("th", ["scope": "col"]) { age }
                    }
                }
                tag("tbody") {
                    for (name, waiting, requestID) in report.waiting {
                        let oldest = oldest(waiting, requestID)
                        // A phone shows each cell as a line with its label.
                        tag("tr") {
                            tag("td") { tag("strong") { name(in: context.language) } }
                            tag("td", ["data-label": count, "class": "number"]) {
                                waiting.count.map(context.formatter.count) ?? "?"
                            }
                            tag("td", ["data-label": oldest == nil ? nil : age]) { oldest ?? HTML() }
                        }
                    }
                }
            }
        }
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
