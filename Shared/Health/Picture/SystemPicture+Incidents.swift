import CarameloHTML
import CarameloLanguages

/// The badges that tell a step's state, and the list of incidents.
extension SystemPicture {
    /// A state, which is told by a symbol and a text as well as by a colour.
    struct Badge {
        /// The raw values are CSS classes.
        enum Tone: String { case working, degraded, broken, idle }

        let tone: Tone
        let text: String

        var html: HTML {
            let symbol =
                switch tone {
                case .working: "✓"
                case .degraded: "▲"
                case .broken: "✕"
                case .idle: "–"
                }
            return tag("span", ["class": "state \(tone.rawValue)"]) { "\(symbol) \(text)" }
        }
    }

    /// The badge of a step or server.
    /// - Parameter faults: its past and present faults.
    func badge(_ state: HealthReport.State, _ faults: [Incident]) -> Badge {
        let lasting = faults.last { $0.ends == nil }?.kind
        switch (state, lasting) {
        case (.off, _): return Badge(tone: .idle, text: localized("off", "apagado"))
        case (.unknown, _): return Badge(tone: .idle, text: state.name(in: formatter.language))
        case (_, .stopped): return Badge(tone: .broken, text: localized("stopped", "detenido"))
        case (_, .silent):
            return Badge(tone: state.isProblem ? .broken : .degraded, text: localized("no reply", "sin respuesta"))
        case (.stopped, nil) where report.status == .ok:
            return Badge(tone: .idle, text: localized("handover", "relevo"))
        case (.slow, _): return Badge(tone: .degraded, text: state.name(in: formatter.language))
        case (.stopped, _), (.failing, _): return Badge(tone: .broken, text: state.name(in: formatter.language))
        case (_, .replicasLost): return Badge(tone: .degraded, text: localized("replica lost", "réplica perdida"))
        case (_, .replicaSlow): return Badge(tone: .degraded, text: localized("slow replica", "réplica lenta"))
        case (_, .replicaFailed): return Badge(tone: .degraded, text: localized("replica fails", "réplica con fallas"))
        default:
            let text = faults.isEmpty ? localized("ok", "bien") : localized("recovered", "recuperado")
            return Badge(tone: .working, text: text)
        }
    }

    /// The list of incidents. The picture of a whole run lists all of them, oldest first. A live picture lists the
    /// lasting faults, the past faults, and then the latest orderly starts and stops.
    package var incidentList: HTML {
        let faults = incidents.reversed().filter(\.isFault)
        let orderly = incidents.reversed().filter { !$0.isFault }.prefix(4)
        let byUrgency = faults.filter { $0.ends == nil } + faults.filter { $0.ends != nil } + orderly
        let sorted = figure == .latest ? byUrgency : incidents
        let omitted = incidents.count - sorted.count
        return tag("ul", ["class": "incidents"]) {
            for incident in sorted { item(incident) }
            if omitted > 0 {
                tag("li") {
                    localized(
                        "Earlier orderly starts and stops: \(omitted)",
                        "Inicios y retiros ordenados anteriores: \(omitted)")
                }
            }
            if sorted.isEmpty {
                let start = clock(history.times.first ?? now)
                tag("li") { localized("No change since \(start).", "Sin cambios desde las \(start).") }
            }
        }
    }

    private func item(_ incident: Incident) -> HTML {
        let tone: Badge.Tone =
            switch incident.kind {
            case _ where incident.ends != nil: incident.isSuperseded ? .idle : .working
            case .replicasLost, .replicaSlow, .replicaFailed: .degraded
            default: .broken
            }
        return tag("li") {
            tag("time") { clock(incident.begins) }
            tag("span") {
                incident.text(in: formatter.language) + " "
                if let outcome = incident.outcome(at: now) {
                    Badge(tone: tone, text: outcome(in: formatter.language)).html
                }
            }
        }
    }
}
