import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime

extension TariffPreview {
    /// Prints how many prices change, and the largest changes.
    func write(_ zones: AirportZones) {
        Output.standard.line("Prices change on \(NumberFormat.count(changed)) of \(flights.counted("flight")).")
        if changedDestinations > 0 {
            Output.standard.line("Prices change for \(changedDestinations.counted("destination")) without flights.")
        }
        if largest.isEmpty { return }
        Output.standard.line("The largest changes, one for each route, with tax and without a pet or promotion:")
        var table = Table([
            .text("FLIGHT"), .text("ROUTE"), .text("DEPARTURE"), .number("BEFORE"), .number("AFTER"), .number("CHANGE"),
            .text("APPLIES"),
        ])
        for change in largest {
            let flight = change.flight
            let origin = zones.airports(from: flight.origin, to: flight.destination).origin
            let route = (flight.origin.map { "\($0) " } ?? "") + "to \(flight.destination)"
            table.add([
                .init(change.flightID ?? "", .bold), .init(route),
                .init(flight.departsAt.map { origin.wallTime($0).description } ?? ""),
                .init(Installation.amount(change.before)), .init(Installation.amount(change.after)),
                .init(change.share), .init(change.condition),
            ])
        }
        table.write(to: .standard, indent: 2)
    }
}

extension TariffPreview.Change {
    /// The change as a share of the former price, such as `+12.5 %`.
    fileprivate var share: String {
        guard before > 0, let tenths = Int(exactly: (Double(abs(after - before)) * 1000 / Double(before)).rounded())
        else { return "" }
        return "\(after < before ? "-" : "+")\(NumberFormat.count(tenths / 10)).\(tenths % 10) %"
    }

    /// When the changed step applies.
    fileprivate var condition: String {
        let parts = [from.map { "from \($0.local)" }, loadAbove.map { "above \($0) % load" }].compactMap(\.self)
        return parts.isEmpty ? "now" : parts.joined(separator: ", ")
    }
}
