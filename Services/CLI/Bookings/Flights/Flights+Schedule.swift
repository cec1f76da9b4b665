import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory
import CarameloLanguages
import CarameloTime

extension Flights {
    /// The subcommand `bookings flight schedule`.
    struct Schedule: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Register or change a flight, or a whole timetable from a file.",
            discussion: """
                A new flight needs --destination, --departs and --seats. For an existing flight, omitted values don't \
                change. If the departure changes, the passengers are notified by e-mail, unless the new departure is \
                in the past. A new flight with an origin causes a warning if it would take the destination's fare or \
                tax, although most flights of its route have their own. A clerk can change only the times of a flight.

                With --file, the command shows the new and changed flights, and --yes applies them. Nothing is sent if \
                a row has a problem. An implausible row causes a warning, which only --force accepts: otherwise a \
                terminal asks, and a script stops. Headings can be in English or Spanish. The columns are \
                \(TimetableColumn.allCases.map(\.name).joined(separator: ", ")). A missing \
                column keeps the stored value, and an empty cell removes it. In a file from `flight list --output`, \
                only the edited cells are applied; the column as_exported identifies them.

                Examples:
                  bookings flight schedule AV9301-2040-12-01 --destination Cali \\
                      --departs "2040-12-01 14:30" --seats 180
                  bookings flight schedule AV9301-2040-12-01 --departs "2040-12-01 16:00"
                  bookings flight schedule AV9301-2040-12-01 --origin Leticia --base-fare 250000
                  bookings flight schedule --file season.xlsx --yes
                """)
        @Argument(help: "The flight's id.")
        var id: String?
        @Option(help: "The destination.")
        var destination: String?
        @Option(
            help: ArgumentHelp("The departure in the origin's time, such as \"2040-12-01 14:30\".", valueName: "time"))
        var departs: String?
        @Option(help: "The number of seats.")
        var seats: Int?
        @OptionGroup var details: FlightDetails
        @Option(help: "Apply the change only if this revision is greater than the stored revision.")
        var revision: Int?
        @Flag(
            help: """
                Move a flight with passengers by more than a day from the past to the future, or back. With --file, \
                also accept the warnings.
                """)
        var force = false
        @OptionGroup var timetable: TimetableOptions
        @OptionGroup var confirmation: ConfirmationPrompt
        @OptionGroup var broker: Broker

        func validate() throws {
            let hasValues = destination != nil || departs != nil || seats != nil || !details.isEmpty
            if timetable.file != nil {
                guard id != nil || hasValues || revision != nil else { return }
                throw ValidationError("Give either --file, or a flight's id and values.")
            }
            if id == nil { throw ValidationError("Give a flight's id, or --file.") }
            if !hasValues { throw ValidationError("Give a value, such as --destination, --departs or --seats.") }
        }

        func run() async throws {
            if let path = timetable.file {
                let timetable = TimetableRun(
                    options: timetable, isConfirmed: confirmation.yes, force: force, broker: broker)
                try await timetable.run(path)
            } else if let id {
                try await schedule(id)
            }
        }

        private func schedule(_ id: String) async throws {
            let isDepartureLocal = try broker.isLocalTime(departs, for: "departs_at")
            // Refuse an invalid time before connecting.
            if !isDepartureLocal { _ = try broker.validTime(departs, at: Airport(), for: "departs_at") }
            let needsZones = try details.hasLocalTimes(broker) || isDepartureLocal
            let found = try await destinations(areRequired: needsZones)
            let registered = found ?? []
            let before = try await stored(id, isRequired: needsZones)
            let (details, originWarning) = try await details.withCheckedOrigin(
                before, to: destination ?? before?.destination, among: found, broker)
            let airports = AirportZones(registered).airports(
                from: details.originUpdate.applied(to: before?.origin), to: destination ?? before?.destination)
            let typedDeparture = try broker.validTime(departs, at: airports.origin, for: "departs_at")
            var command = FlightSchedule(
                flightID: id, destination: destination, departsAt: typedDeparture, seats: seats, revision: revision)
            guard let departure = typedDeparture ?? before?.departsAt, before != nil || !isPartial else {
                throw ValidationError(
                    "There is no flight \(id.printable). A new one needs --destination, --departs and --seats.")
            }
            if force { command.force = true }
            try await details.apply(to: &command, departure: departure, at: airports, broker)
            var warnings = originWarning + details.zoneWarnings(departs: departs, at: airports, among: registered)
            if before == nil { warnings += try await fareWarnings(command.terms(after: nil), among: registered) }
            let needsForce =
                before.map { $0.seatsTaken > 0 && command.needsForce(from: $0.departsAt, now: .now) } == true
            if departure < .now, departure != before?.departsAt, !(needsForce && force) {
                warnings.append("The departure is in the past: \(airports.origin.inWords(departure)).")
            }
            if needsForce, !force, let before {
                // Confirming the prompt is equivalent to --force. --yes is not, because scripts pass it routinely.
                guard broker.canAsk, !confirmation.yes else {
                    let message = Self.warning(ofMoving: before) + " That needs --force. Nothing was sent."
                    throw broker.report(TripProblem(code: .flightDeparted, message: message))
                }
                command.force = true
                warnings.append(Self.warning(ofMoving: before))
            }
            try confirmation.confirm("Save the flight anyway?", despite: warnings, broker)
            let change = FlightChange(command: command, before: before, airports: airports)
            if before != nil, let reschedule = FlightReschedule(command), try await !maySchedule() {
                try await broker.execute(reschedule) { await change.write($0) }
            } else {
                try await broker.execute(command, to: destination) { await change.write($0) }
            }
        }

        /// A clerk may send only `flight.reschedule`. Other logins keep `flight.schedule`, because the permissions and
        /// services of 2.0 know only that command.
        private func maySchedule() async throws -> Bool {
            try await broker.withClient { client throws(ClientError) in
                try await client.maySend(RoutingKey.flightSchedule)
            }
        }

        /// Returns a warning if a new flight would lack the fare or the tax of its route.
        private func fareWarnings(_ terms: SaleTerms, among registered: [Destination]) async throws -> [String] {
            guard let destination = registered.first(where: { $0.destination == terms.destination }),
                terms.baseFare == nil || terms.tax == nil
            else { return [] }
            let route = FlightRoute(terms)
            let remarks = try await broker.withClient { client throws(ClientError) -> [TimetableRemark] in
                let others = try await client.flights(on: [route], timeout: broker.timeout)[route] ?? []
                let fares = RouteFares(others.map(\.terms), to: destination)
                // Only a doubtful flight needs the pricing service.
                if fares.warnings(about: terms, prices: nil).isEmpty { return [] }
                let prices = await broker.queries(on: client).read(PricesQuery(flights: [PricedFlight(terms)]))
                return fares.warnings(about: terms, prices: prices?.flights.first)
            }
            for note in remarks.filter(\.isNote) { Output.error.line("Note: " + note.sentence.printable) }
            return remarks.filter { !$0.isNote }.map(\.sentence)
        }

        /// Whether a value that a new flight needs is omitted.
        private var isPartial: Bool { destination == nil || departs == nil || seats == nil }

        /// Fetches the destinations. They are required if a local time needs their zones; otherwise they only serve to
        /// check the origin and the fare, and to show local times.
        /// - Returns: nil if the lookup fails.
        private func destinations(areRequired: Bool) async throws -> [Destination]? {
            if areRequired { return try await broker.requireZones() }
            return try await broker.lookUp { await $0.destinations() }
        }

        /// Fetches the stored flight; nil for a new flight. If all values are given, the command continues without a
        /// reply.
        /// - Parameter isRequired: whether the flight is needed anyway, because its origin determines the zone of a
        ///   local time.
        private func stored(_ id: String, isRequired: Bool) async throws -> Flight? {
            let query = FlightQuery(flightID: id)
            if isRequired || isPartial { return try await broker.fetch(query) }
            if Installation.current.hasQueryFailed { return nil }
            return try await broker.lookUp { await $0.read(query) }
        }

        private static func warning(ofMoving flight: Flight) -> String {
            let passengers = NumberFormat.passengers(flight.seatsTaken)
            if flight.departsAt > .now { return "\(passengers) would count as flown." }
            let departure = flight.airports.origin.labeled(flight.departsAt)
            return "The flight left at \(departure). Its \(passengers) would be booked on the new date."
        }
    }
}

extension NumberFormat {
    /// Formats a count, such as `1 passenger` or `1,200 passengers`.
    static func passengers(_ number: Int) -> String { "\(count(number)) passenger\(number == 1 ? "" : "s")" }
}
