import CarameloHTML
import CarameloHealth
import CarameloLanguages
import CarameloWebPages

/// Renders the health page's list of replicas, grouped by service.
struct ReplicaList {
    let report: HealthReport
    let context: RequestContext

    var html: HTML {
        tag("section") {
            tag("h2") { context.localized("Replicas", "Réplicas") }
            tag("div", ["class": "replicas"]) {
                for (service, replicas) in report.replicasByService {
                    tag("div") {
                        tag("h3") { service }
                        tag("ul") {
                            for replica in replicas { item(replica) }
                            if replicas.isEmpty { tag("li") { badge(.silent) } }
                        }
                    }
                }
            }
        }
    }

    private func item(_ replica: HealthReport.Replica) -> HTML {
        tag("li") {
            tag("span") {
                "\(replica.host ?? "?") "
                tag("small") {
                    "\(replica.shortID) · \(replica.version)"
                    if replica.uptime != nil {
                        context.localized(" · up \(replica.age)", " · activa hace \(replica.age)")
                    }
                }
            }
            badge(replica.state)
        }
    }

    private func badge(_ state: HealthReport.State) -> HTML {
        let (tone, symbol) =
            switch state {
            case .ok: ("working", "✓")
            case .failing, .silent, .lost: ("broken", "✕")
            case .stopping, .replaced: ("idle", "–")
            default: ("degraded", "▲")
            }
        return tag("span", ["class": "state \(tone)"]) { "\(symbol) \(state.name(in: context.language))" }
    }
}
