import CarameloClient
import CarameloContract
import CarameloHTML
import CarameloLanguages
import CarameloWebPages

/// The audit log of fares and flights.
extension Pages {
    /// Lists the latest changes of a flight, or of a destination's fare and time zone; empty if there are none.
    /// The list names the author of each change, so it needs a credential even on an open page.
    func changes(_ query: ChangesQuery, of flight: Flight? = nil, _ context: RequestContext) async -> HTML {
        guard context.visitor.hasCredential else { return HTML() }
        let changes = await queries.read(query)?.changes ?? []
        let times = times(of: flight, context)
        return HTML {
            if !changes.isEmpty {
                tag("h2") { context.localized("Changes", "Cambios") }
                tag("ul") { for change in changes { tag("li") { sentence(change, times, context) } } }
            }
        }
    }

    /// Describes a change, such as `2026-11-21 05:00, operator: departure 2026-12-01 09:30 → 2026-12-01 15:30`.
    private func sentence(_ change: SaleChange, _ times: RouteTimes, _ context: RequestContext) -> String {
        let before = change.before
        let after = change.after
        func part(_ name: String, _ old: String?, _ new: String?) -> String? {
            // The entry of a cancellation has no new values, which does not mean that the old values were removed.
            let isOmittedByCancellation = new == nil && after.cancelled == true
            if old == new || isOmittedByCancellation { return nil }
            let new = new ?? context.localized("(none)", "(sin valor)")
            return "\(name) \(old.map { "\($0) → " } ?? "")\(new)"
        }
        func amount(_ hundredths: Int?) -> String? { hundredths.map(context.formatter.amount) }
        func atOrigin(_ time: Timestamp?) -> String? { time.map { times.short($0, at: .origin) } }
        func atDestination(_ time: Timestamp?) -> String? { time.map { times.short($0, at: .destination) } }
        var parts: [String?] = [
            part(context.localized("departure", "salida"), atOrigin(before?.departsAt), atOrigin(after.departsAt)),
            part(
                context.localized("arrival", "llegada"), atDestination(before?.arrivesAt),
                atDestination(after.arrivesAt)),
            part(
                context.localized("end of sale", "cierre de venta"), atOrigin(before?.saleEndsAt),
                atOrigin(after.saleEndsAt)),
            part(context.localized("seats", "puestos"), before?.seats.map(String.init), after.seats.map(String.init)),
        ]
        parts += FlightAmount.all.map {
            part(context.localized($0.label.english, $0.label.spanish), amount(before?[$0]), amount(after[$0]))
        }
        parts += [
            part(context.localized("time zone", "zona horaria"), before?.timeZone, after.timeZone),
            part(context.localized("from", "desde"), before?.origin, after.origin),
            part(context.localized("to", "a"), before?.destination, after.destination),
            after.cancelled == true ? context.localized("cancelled", "cancelado") : nil,
        ]
        return "\(time(change.at)), \(change.by): \(parts.compactMap(\.self).joined(separator: ", "))"
    }
}
