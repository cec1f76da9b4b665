import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

/// `bookings destination`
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
                destinations += page.destinations
            }
            if !broker.json { Destinations.show(destinations) }
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show one destination.")
        @Argument(help: "The destination's name.")
        var name: String
        @OptionGroup var broker: Broker

        func run() async throws {
            try await broker.ask(DestinationQuery(destination: name), to: name) { Destinations.show([$0]) }
        }
    }

    static func show(_ destinations: [Destination]) {
        let currency = destinations.first?.currency ?? Contract.currency
        var table = Table([
            .text("DESTINATION"), .number("FARE (\(currency))"), .number("TAX"), .number("TAX ON A PET"),
        ])
        for destination in destinations {
            table.add([
                .init(destination.destination, .bold), .init(NumberFormat.amount(destination.baseFare)),
                .init(NumberFormat.amount(destination.tax)), .init(NumberFormat.amount(destination.petTax)),
            ])
        }
        table.write(to: .standard)
    }
}

/// An amount as people type it.
struct Pesos: ExpressibleByArgument {
    let hundredths: Int

    init?(argument: String) {
        guard let hundredths = Amount.typed(argument) else { return nil }
        self.hundredths = hundredths
    }
}
