import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// The subcommand `bookings destination`.
struct Destinations: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "destination", abstract: "Show, register and change destinations.",
        subcommands: [List.self, Show.self, Set.self], defaultSubcommand: List.self)

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show all destinations with their fares and taxes.")
        @OptionGroup var broker: Broker

        func run() async throws {
            var destinations: [Destination] = []
            try await broker.askPages({ DestinationsQuery(after: $0 ?? "") }, next: \.next) { page in
                Installation.current.adopt(page)
                destinations += page.destinations
            }
            if !broker.json { Destinations.showWithNote(destinations) }
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show one destination.")
        @Argument(help: "The destination's name.")
        var name: String
        @OptionGroup var broker: Broker

        func run() async throws {
            try await broker.ask(DestinationQuery(destination: name), to: name) { Destinations.showWithNote([$0]) }
        }
    }

    private static func showWithNote(_ destinations: [Destination]) {
        show(destinations)
        if !destinations.isEmpty { Output.error.line(Set.ownFareNote) }
    }

    static func show(_ destinations: [Destination]) {
        let currency = destinations.first.map { Currency(known: $0.currency) } ?? Installation.currency
        let hasZones = destinations.contains { $0.timeZone != nil }
        var table = Table(
            [.text("DESTINATION"), .number("FARE (\(currency))"), .number("TAX"), .number("PET FEE")]
                + (hasZones ? [.text("TIME ZONE")] : []))
        for destination in destinations {
            let amounts = [destination.baseFare, destination.tax, destination.petTax].map { currency.write($0) }
            let zone = hasZones ? [destination.timeZone ?? ""] : []
            table.add([Table.Cell(destination.destination, .bold)] + (amounts + zone).map { Table.Cell($0) })
        }
        table.write(to: .standard)
    }
}
