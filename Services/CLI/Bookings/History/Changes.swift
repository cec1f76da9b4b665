import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime

/// The subcommand `bookings changes`.
struct Changes: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Show the audit log of a destination's fare, a flight or the tariff: who changed what.")
    @Option(help: "The destination.", transform: singleValue())
    var destination: String?
    @Option(
        help: ArgumentHelp("The flight, instead of a destination.", valueName: "flight-id"), transform: singleValue())
    var flight: String?
    @Flag(help: "The tariff, instead of a destination; the latest revision comes first.")
    var tariff = false
    @OptionGroup var broker: Broker

    func validate() throws {
        guard tariff, destination != nil || flight != nil else { return }
        throw ValidationError("--tariff can't be combined with --destination or --flight.")
    }

    func run() async throws {
        if tariff { return try await TariffHistory(broker: broker).run() }
        var changes: [SaleChange] = []
        try await broker.askPages(
            { after in
                Unvalidated<ChangesQuery>(
                    ["destination": destination, "flight_id": flight, "after": after].mapValues {
                        $0.map(FieldValue.text)
                    })
            }, next: \.next, isEmpty: \.changes.isEmpty
        ) { page in
            changes += page.changes
        }
        if broker.json { return }
        let zones = AirportZones(try await broker.lookUp { await $0.destinations() } ?? [])
        var table = Table([.text("TIME"), .text("BY"), .text("BEFORE"), .text("AFTER")])
        for change in changes {
            table.add([
                .init(change.at.local.toTheSecond), .init(change.by), .init(change.before?.sentence(zones) ?? "new"),
                .init(change.after.sentence(zones)),
            ])
        }
        table.write(to: .standard)
    }
}

extension SaleTerms {
    /// The terms as a short, comma-separated list.
    fileprivate func sentence(_ zones: AirportZones) -> String {
        let airports = zones.airports(of: self)
        let amounts = FlightAmount.all.map { amount in self[amount].map { "\(amount.term) \(Installation.amount($0))" }
        }
        let parts: [String?] = [
            destination == nil ? nil : route,
            departsAt.map { "departs at \(airports.origin.labeled($0))" },
            arrivesAt.map { "arrives at \(airports.destination.labeled($0))" },
            seats?.counted("seat"),
            saleEndsAt.map { "sale ends at \(airports.origin.labeled($0))" },
            timeZone.map { "time zone \($0)" }, cancelled == true ? "cancelled" : nil,
        ]
        return (amounts + parts).compactMap(\.self).joined(separator: ", ")
    }
}
