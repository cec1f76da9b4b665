import CarameloContract
import CarameloHTML
import CarameloLanguages

/// Draws the steps along a booking's path, each with its state and its measures over time. The health page and the
/// chaos verifier's report both show this picture.
package struct SystemPicture {
    /// The number that stands beside each chart.
    package enum Figure { case latest, range }

    let history: HealthHistory
    let formatter: LocalizedFormatter
    /// Formats a time of the history for the reader.
    let clock: (Double) -> String
    let incidents: [Incident]
    let now: Double
    let figure: Figure
    let report: HealthReport

    package init(
        _ history: HealthHistory, showing figure: Figure, in language: Language, clock: @escaping (Double) -> String
    ) {
        self.history = history
        self.figure = figure
        self.clock = clock
        formatter = LocalizedFormatter(language: language)
        incidents = history.incidents
        now = history.latest?.time ?? 0
        report = HealthReport(history.latest?.replies ?? HealthReplies(), in: language)
    }

    /// The charts of a short watch start at the left, and fill their width after this many seconds.
    private var period: ClosedRange<Double> {
        let start = history.times.first ?? now
        return start...max(now, figure == .latest ? start + 60 : now)
    }

    package var html: HTML {
        tag("figure", ["class": "picture"]) {
            tag("ol", ["class": "steps"]) {
                for step in [HealthStep.requests, .pricing, .confirmation, .mails, .candies, .statistics] { card(step) }
                retries
                for step in [HealthStep.deadLetters, .changes, .assistant] { card(step) }
                servers
            }
            tag("figcaption") {
                localized(
                    "Arrows follow a booking. The charts cover \(clock(period.lowerBound)) to \(clock(now)); "
                        + "a shaded period is a fault, and a gap is an unknown value.",
                    "Las flechas siguen una reserva. Las gráficas van de \(clock(period.lowerBound)) a \(clock(now)); "
                        + "un tramo sombreado es una falla, y un hueco es un valor desconocido.")
            }
        }
    }

    private func card(_ step: HealthStep) -> HTML {
        let faults = incidents.filter { $0.affects(step) }
        let state = report.steps.first { $0.step == step }?.state ?? .unknown
        return card(step.rawValue, step.name, of: step.service, badge(state, faults)) {
            chart(.replicas(step), localized("replicas", "réplicas"), faults)
            chart(.rate(step), localized("messages/s", "mensajes/s"), faults)
            if step == .confirmation { chart(.bookingTime, localized("ms per booking", "ms por reserva"), faults) }
            if step == .deadLetters { chart(.openLetters, localized("open letters", "abiertos"), faults) }
            chart(.backlog(step), localized("backlog", "en cola"), faults)
        }
    }

    private var retries: HTML {
        let source = localized("failed in any step", "fallidos en cualquier paso")
        return card("retries", LocalizedText("retries", "reintentos"), of: source, nil) {
            chart(.retries, localized("waiting for a retry", "por reintentar"), [])
            chart(.quarantined, localized("in quarantine", "en cuarentena"), [])
        }
    }

    private var servers: HTML {
        let broker: HealthReport.State = report.blamesBroker ? .failing : report.status == .unreachable ? .unknown : .ok
        return tag("li", ["class": "card servers"]) {
            tag("h3") { localized("Servers", "Servidores") }
            tag("ul") {
                server(
                    "RabbitMQ", localized("all services", "todos los servicios"),
                    badge(broker, incidents.filter { $0.kind == .brokerFailed }))
                for server in report.servers {
                    let faults = incidents.filter {
                        HealthReporter(rawValue: server.service).map(Incident.Kind.serverFailed) == $0.kind
                    }
                    // The detail of a failure is shown in its finding instead.
                    let note = server.state == .failing ? nil : server.detail.map { ": \($0)" }
                    self.server(server.name, server.service + (note ?? ""), badge(server.state, faults))
                }
            }
        }
    }

    private func server(_ name: String, _ users: String, _ badge: Badge) -> HTML {
        tag("li") {
            tag("span") {
                tag("strong") { Self.capitalized(name) }
                tag("small") { " \(users)" }
            }
            badge.html
        }
    }

    private func card(
        _ place: String, _ name: LocalizedText, of service: String, _ badge: Badge?, @HTMLBuilder charts: () -> HTML
    ) -> HTML {
        tag("li", ["class": "card \(place) \(badge?.tone.rawValue ?? "")"]) {
            tag("h3") { Self.capitalized(name(in: formatter.language)) }
            tag("div", ["class": "heading"]) {
                tag("small") { service }
                if let badge { badge.html }
            }
            charts()
        }
    }

    private func chart(_ measure: HealthHistory.Measure, _ label: String, _ faults: [Incident]) -> HTML {
        let values = history.values[measure] ?? []
        let known = values.compactMap(\.self)
        let (low, high) = (known.min(), known.max())
        let last = history.current(measure)
        let isReplicas = if case .replicas = measure { true } else { false }
        let sparkline = Sparkline(period: period, faults: faults.map { $0.begins...($0.ends ?? now) })
        return tag("div", ["class": "measure"]) {
            tag("span") { label }
            if figure == .latest {
                if high ?? 0 >= 1, number(high) != number(last) {
                    tag("small") { "\(localized("max", "máx.")) \(number(high))" }
                }
                tag("b") { number(last) }
            } else {
                tag("b") { low == high ? number(low) : "\(number(low))–\(number(high))" }
            }
            // A minimum scale keeps a few messages from looking like a peak.
            sparkline.html(
                times: history.times, values: values, top: max(high ?? 0, isReplicas ? 1 : 10),
                extreme: isReplicas ? min : max)
        }
    }

    private func number(_ value: Double?) -> String { value.map { formatter.count(Int($0.rounded())) } ?? "?" }

    static func capitalized(_ name: String) -> String { name.prefix(1).uppercased() + String(name.dropFirst()) }

    func localized(_ english: String, _ spanish: String) -> String {
        LocalizedText(english, spanish)(in: formatter.language)
    }
}
