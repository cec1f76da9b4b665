import CarameloHTML
import CarameloHealth
import CarameloLanguages
import CarameloWebPages

/// Renders the health page's list of replicas, grouped by service.
struct ReplicaList {
    let replicas: [HealthReport.Replica]
    let context: RequestContext

    var html: HTML {
        let services = replicas.map(\.service).reduce(into: [String]()) { if $0.last != $1 { $0.append($1) } }
        return tag("section") {
            tag("h2") { context.localized("Replicas", "Réplicas") }
            tag("div", ["class": "replicas"]) {
                for service in services {
                    tag("div") {
                        tag("h3") { service }
                        tag("ul") { for replica in replicas where replica.service == service { item(replica) } }
                    }
                }
            }
        }
    }

    private func item(_ replica: HealthReport.Replica) -> HTML {
        let (tone, symbol) =
            switch replica.state {
            case .ok: ("working", "✓")
            case .failing, .silent: ("broken", "✕")
            case .stopping: ("idle", "–")
            default: ("degraded", "▲")
            }
        return tag("li") {
            tag("span") {
                "\(replica.host ?? "?") "
                tag("small") {
                    "\(replica.shortID) · \(replica.version) · "
                    context.localized("up \(replica.age)", "activa hace \(replica.age)")
                }
            }
            tag("span", ["class": "state \(tone)"]) { "\(symbol) \(replica.state.name(in: context.language))" }
        }
    }
}
