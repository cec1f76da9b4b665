import CarameloContract
import CarameloHTML
import CarameloWebPages

/// The route and the days that the URL of the flight list selects.
struct FlightFilter {
    let origin: String?
    let destination: String?
    private let days: ClosedRange<Day>
    private let origins: Set<String>
    private let destinations: Set<String>

    /// - Parameter sample: flights whose airports are offered as suggestions. These names may be typed in any letter
    ///   case and without accents.
    init(_ form: Form, days: ClosedRange<Day>, sample: [Flight]) {
        self.days = days
        origins = Set(sample.compactMap(\.origin))
        destinations = Set(sample.map(\.destination))
        origin = Self.airport(form["origin"], among: origins)
        destination = Self.airport(form["destination"], among: destinations)
    }

    private static func airport(_ typed: String?, among known: Set<String>) -> String? {
        guard let typed, !typed.trimmed.isEmpty else { return nil }
        let folded = Text.folded(typed)
        let matches = known.filter { Text.folded($0) == folded }
        return matches.count == 1 && !folded.isEmpty ? matches.first : Text.nfc(typed)
    }

    var hasRoute: Bool { origin != nil || destination != nil }

    var query: FlightsQuery {
        var query = FlightsQuery(destination: destination, days: days)
        query.origin = origin
        return query
    }

    /// The URL parameters that select the same flights.
    var form: Form {
        ["from": "\(days.lowerBound)", "to": "\(days.upperBound)", "origin": origin, "destination": destination]
    }

    @HTMLBuilder func routeFields(_ context: RequestContext) -> HTML {
        airportField(context.localized("Origin", "Origen"), "origin", origin, suggesting: origins)
        airportField(context.localized("Destination", "Destino"), "destination", destination, suggesting: destinations)
    }

    @HTMLBuilder private func airportField(
        _ label: String, _ name: String, _ value: String?, suggesting airports: Set<String>
    ) -> HTML {
        field(label, name, value, ["list": "\(name)s"], type: "search")
        tag("datalist", ["id": "\(name)s"]) {
            for airport in airports.sorted() { tag("option", ["value": airport]) {} }
        }
    }

    /// The text for an empty list.
    func noFlights(_ context: RequestContext) -> String {
        guard hasRoute else { return context.localized("No flights are scheduled.", "No hay vuelos programados.") }
        return context.localized(
            "No flights match. Check the dates and the spelling of the places.",
            "Ningún vuelo coincide. Revise las fechas y cómo están escritos los lugares.")
    }
}
