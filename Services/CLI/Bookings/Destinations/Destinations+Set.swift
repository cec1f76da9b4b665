import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime

extension Destinations {
    /// The subcommand `bookings destination set`.
    struct Set: AsyncParsableCommand {
        static let ownFareNote =
            "Flights with their own fare or tax keep that amount, and a tariff overrides a destination's amounts. "
            + "`bookings quote` and `bookings flight list` show the prices that are charged."
        static let configuration = CommandConfiguration(
            abstract: "Register a destination, or change its amounts or its time zone.",
            discussion: """
                A new destination needs all three amounts. For an existing destination, omitted amounts don't change. \
                The amounts apply to bookings that are accepted from then on. \(ownFareNote)

                Examples:
                  bookings destination set Leticia --base-fare 410000 --tax 32800 \\
                      --pet-tax 60000 --revision 7
                  bookings destination set Leticia --base-fare 450000
                  bookings destination set Tenerife --time-zone Atlantic/Canary
                """)
        @Argument(help: "The destination's name.")
        var name: String
        @Option(help: "The fare, such as 410000 or 1,089.90.")
        var baseFare: TypedAmount?
        @Option(help: "The tax.")
        var tax: TypedAmount?
        @Option(help: "The tax on a pet.")
        var petTax: TypedAmount?
        @Option(
            help: ArgumentHelp(
                "The IANA time zone of departures from and arrivals at this place, such as Europe/Madrid.",
                valueName: "zone"))
        var timeZone: String?
        @Option(help: "Apply the change only if this revision is greater than the stored revision.")
        var revision: Int?
        @OptionGroup var confirmation: ConfirmationPrompt
        @OptionGroup var broker: Broker

        private var isPartial: Bool { baseFare == nil || tax == nil || petTax == nil }

        func validate() throws {
            if let timeZone, LocalClock.named(timeZone) == nil {
                throw ValidationError(
                    "--time-zone must be a name from this system's time zone database (package tzdata), such as "
                        + "Europe/Madrid, not \(timeZone.shown).")
            }
            guard baseFare == nil, tax == nil, petTax == nil, timeZone == nil else { return }
            throw ValidationError("Give --base-fare, --tax or --pet-tax, or --time-zone.")
        }

        func run() async throws {
            var command = DestinationSet(destination: name, revision: revision)
            command.baseFare = try await baseFare?.hundredths(of: "--base-fare", broker)
            command.tax = try await tax?.hundredths(of: "--tax", broker)
            command.petTax = try await petTax?.hundredths(of: "--pet-tax", broker)
            command.timeZone = timeZone
            let (before, near, hasFailed) = try await stored()
            if before == nil, isPartial {
                let hint = near.map { "Did you mean \"\($0.printable)\"? " } ?? ""
                throw ValidationError(
                    "There is no destination \"\(name.printable)\". \(hint)"
                        + "A new destination needs --base-fare, --tax and --pet-tax.")
            }
            if let near {
                let warning = "\"\(name)\" is a new destination and looks like \"\(near)\", which keeps its fare."
                try confirmation.confirm("Register it? It can't be removed.", despite: [warning], broker)
            }
            if hasFailed {
                let warning = ConfirmationPrompt.warning(aboutFailedLookupOf: "The destinations")
                try confirmation.confirm("Set the destination anyway?", despite: [warning], broker)
            } else if let timeZone, timeZone != before?.timeZone, let clock = LocalClock.named(timeZone) {
                let change = ZoneChange(airport: name, clock: clock)
                let warnings = try await broker.lookUp { await change.warnings($0) }
                try confirmation.confirm("Set the time zone?", despite: warnings, broker)
            }
            try await broker.execute(command) { queries in
                // Another command may have changed the values that this command omits.
                report(await queries.read(DestinationQuery(destination: name)), before: before)
            }
        }

        private func report(_ after: Destination?, before: Destination?) {
            let output = Output.standard
            output.line(after == nil ? "The destination is set." : "From now on:")
            if let after { Destinations.show([after]) }
            guard let before else { return }
            output.line("Before:")
            Destinations.show([before])
            output.line("Existing bookings keep their prices, and nobody gets a mail.")
            output.line(Self.ownFareNote)
            guard let after, after.timeZone != before.timeZone else { return }
            output.line("Existing flights keep their times in UTC. For their local times, see `bookings flight list`.")
        }

        /// Fetches the stored destination or, if there is none, the name of a similar destination. Only a command that
        /// omits an amount needs a reply.
        private func stored() async throws -> (Destination?, near: String?, hasFailed: Bool) {
            let query = DestinationQuery(destination: name)
            if isPartial, let stored = try await broker.fetch(query) { return (stored, nil, false) }
            return try await broker.lookUp { queries -> (Destination?, near: String?, hasFailed: Bool) in
                if let stored = await queries.read(query) { return (stored, nil, false) }
                guard let registered = await queries.destinations() else { return (nil, nil, true) }
                return (nil, NearDestination.of(name, among: registered.map(\.destination)), false)
            }
        }
    }
}
