import CarameloClient
import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloWebPages

/// The audit log of fares and flights.
extension Pages {
    /// The latest changes of a flight, or of a destination's fare and time zone; nothing if there are none.
    func changes(_ query: ChangesQuery, of flight: Flight? = nil, _ visit: Visit) async -> HTML {
        let changes = await queries.read(query)?.changes ?? []
        let times = times(of: flight, visit)
        return HTML {
            if !changes.isEmpty {
                tag("h2") { visit.say("Changes", "Cambios") }
                tag("ul") { for change in changes { tag("li") { sentence(change, times, visit) } } }
            }
        }
    }

    /// `2026-11-21 05:00, operator: departure 2026-12-01 09:30 → 2026-12-01 15:30`
    private func sentence(_ change: SaleChange, _ times: RouteTimes, _ visit: Visit) -> String {
        let before = change.before
        let after = change.after
        func part(_ name: String, _ old: String?, _ new: String?) -> String? {
            // The entry of a cancellation has no new values, but removes nothing.
            if old == new || new == nil && after.cancelled == true { return nil }
            let new = new ?? visit.say("(none)", "(sin valor)")
            return "\(name) \(old.map { "\($0) → " } ?? "")\(new)"
        }
        func amount(_ hundredths: Int?) -> String? { hundredths.map(visit.words.amount) }
        func atOrigin(_ time: Timestamp?) -> String? { time.map { times.short($0, at: .origin) } }
        func atDestination(_ time: Timestamp?) -> String? { time.map { times.short($0, at: .destination) } }
        let parts: [String?] = [
            part(visit.say("departure", "salida"), atOrigin(before?.departsAt), atOrigin(after.departsAt)),
            part(visit.say("arrival", "llegada"), atDestination(before?.arrivesAt), atDestination(after.arrivesAt)),
            part(visit.say("end of sale", "cierre de venta"), atOrigin(before?.saleEndsAt), atOrigin(after.saleEndsAt)),
            part(visit.say("seats", "puestos"), before?.seats.map(String.init), after.seats.map(String.init)),
            part(visit.say("fare", "tarifa"), amount(before?.baseFare), amount(after.baseFare)),
            part(visit.say("taxes", "impuestos"), amount(before?.tax), amount(after.tax)),
            part(visit.say("tax on a pet", "impuesto por mascota"), amount(before?.petTax), amount(after.petTax)),
            part(visit.say("time zone", "zona horaria"), before?.timeZone, after.timeZone),
            part(visit.say("from", "desde"), before?.origin, after.origin),
            part(visit.say("to", "a"), before?.destination, after.destination),
            after.cancelled == true ? visit.say("cancelled", "cancelado") : nil,
        ]
        return "\(time(change.at)), \(change.by): \(parts.compactMap(\.self).joined(separator: ", "))"
    }
}
