import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

extension Destinations {
    /// `bookings destination set`
    struct Set: AsyncParsableCommand {
        static let ownFareNote =
            "Flights with their own fare or tax keep that amount: change it with `bookings flight schedule`."
        static let configuration = CommandConfiguration(
            abstract: "Register a destination, or change some of its amounts.",
            discussion: """
                A new destination needs all three amounts. For an existing destination, omitted amounts don't change. \
                The amounts apply to bookings that are accepted from then on. \(ownFareNote)

                Examples:
                  bookings destination set Leticia --base-fare 410,000 --tax 32,800 \\
                      --pet-tax 60,000 --revision 7
                  bookings destination set Leticia --base-fare 450,000
                """)
        @Argument(help: "The destination's name.")
        var name: String
        @Option(help: "The fare in pesos, such as 410000 or 410,000.50.")
        var baseFare: Pesos?
        @Option(help: "The tax in pesos.")
        var tax: Pesos?
        @Option(help: "The tax on a pet in pesos.")
        var petTax: Pesos?
        @Option(help: "Apply the change only if this revision is greater than the stored revision.")
        var revision: Int?
        @OptionGroup var consent: Consent
        @OptionGroup var broker: Broker

        func validate() throws {
            guard baseFare == nil, tax == nil, petTax == nil else { return }
            throw ValidationError("Give --base-fare, --tax or --pet-tax.")
        }

        func run() async throws {
            let (before, near) = try await stored()
            guard let baseFare = baseFare?.hundredths ?? before?.baseFare, let tax = tax?.hundredths ?? before?.tax,
                let petTax = petTax?.hundredths ?? before?.petTax
            else {
                let hint = near.map { "Did you mean \"\($0.printable)\"? " } ?? ""
                throw ValidationError(
                    "There is no destination \"\(name.printable)\". \(hint)"
                        + "A new one needs --base-fare, --tax and --pet-tax.")
            }
            if let near {
                let warning = "\"\(name)\" is a new destination and looks like \"\(near)\", which keeps its fare."
                try consent.require("Register it? It can't be removed.", despite: [warning], broker)
            }
            let command = DestinationSet(
                destination: name, baseFare: baseFare, tax: tax, petTax: petTax, revision: revision)
            try await broker.command(command) {
                Output.standard.line("From now on:")
                Destinations.show([Destination(destination: name, baseFare: baseFare, tax: tax, petTax: petTax)])
                guard let before else { return }
                Output.standard.line("Before:")
                Destinations.show([before])
                Output.standard.line("Existing bookings keep their prices, and nobody gets a mail.")
                Output.standard.line(Self.ownFareNote)
            }
        }

        /// The destination as it is, or else one that looks like it. If all amounts are given, the command does without
        /// an answer.
        private func stored() async throws -> (Destination?, near: String?) {
            let query = DestinationQuery(destination: name)
            let isPartial = baseFare == nil || tax == nil || petTax == nil
            if isPartial, let stored = try await broker.stored(query) { return (stored, nil) }
            return try await broker.lookUp { queries -> (Destination?, near: String?) in
                if let stored = await queries.read(query) { return (stored, nil) }
                return (nil, await queries.destination(near: name))
            }
        }
    }
}
