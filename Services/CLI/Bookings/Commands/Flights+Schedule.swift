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
                in the past.

                With --file, the command shows the new and changed flights, and --yes applies them. Nothing is sent if \
                a row has a problem. An implausible row causes a warning, and on a terminal a question even with \
                --yes, unless --force is given. Headings can be in English or Spanish. The columns are \
                \(TimetableColumn.allCases.map(\.rawValue).joined(separator: ", ")). A missing \
                column keeps the stored value, and an empty cell removes it.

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
        @Flag(help: "Move a flight with passengers by more than a day from the past to the future, or back.")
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
            let registered = try await destinations(areRequired: needsZones)
            let before = try await stored(id, isRequired: needsZones)
            let (details, originWarning) = try await details.withCheckedOrigin(before, among: registered, broker)
            let airports = AirportZones(registered).airports(
                from: details.originUpdate.applied(to: before?.origin), to: destination ?? before?.destination)
            let typedDeparture = try broker.validTime(departs, at: airports.origin, for: "departs_at")
            guard let destination = destination ?? before?.destination,
                let departure = typedDeparture ?? before?.departsAt, let seats = seats ?? before?.seats
            else {
                throw ValidationError(
                    "There is no flight \(id.printable). A new one needs --destination, --departs and --seats.")
            }
            var command = FlightSchedule(
                flightID: id, destination: destination, departsAt: departure, seats: seats, revision: revision)
            if force { command.force = true }
            try await details.apply(to: &command, at: airports, broker)
            var warnings = originWarning + details.zoneWarnings(departs: departs, at: airports, among: registered)
            if departure < .now, departure != before?.departsAt {
                warnings.append("The departure is in the past: \(airports.origin.inWords(departure)).")
            }
            if !force, let before, before.seatsTaken > 0, command.needsForce(from: before.departsAt, now: .now) {
                // Confirming the prompt is equivalent to --force. --yes is not, because scripts pass it routinely.
                let asksUser = broker.canAsk && !confirmation.yes
                if asksUser { command.force = true }
                warnings.append(Self.warning(ofMoving: before) + (asksUser ? "" : " That needs --force."))
            }
            try confirmation.require("Save the flight anyway?", despite: warnings, broker)
            try await broker.execute(command, to: destination) { queries in
                await report(command, before, airports, queries)
            }
        }

        /// Fetches the destinations. They are required if a local time needs their zones; otherwise they only serve to
        /// correct the origin's spelling and to improve the output.
        private func destinations(areRequired: Bool) async throws -> [Destination] {
            if areRequired { return try await broker.requireZones() }
            return broker.json && details.origin == nil ? [] : try await broker.lookUp { await $0.destinations() } ?? []
        }

        /// Fetches the stored flight; nil for a new flight. If all values are given, the command continues without a
        /// reply.
        /// - Parameter isRequired: whether the flight is needed anyway, because its origin determines the zone of a
        ///   local time.
        private func stored(_ id: String, isRequired: Bool) async throws -> Flight? {
            let query = FlightQuery(flightID: id)
            if isRequired || destination == nil || departs == nil || seats == nil {
                return try await broker.fetch(query)
            }
            if broker.json || Installation.current.hasQueryFailed { return nil }
            return try await broker.lookUp { await $0.read(query) }
        }

        private static func warning(ofMoving flight: Flight) -> String {
            let passengers = NumberFormat.passengers(flight.seatsTaken)
            if flight.departsAt > .now { return "\(passengers) would count as flown." }
            let departure = flight.airports.origin.labeled(flight.departsAt)
            return "The flight left at \(departure). Its \(passengers) would be booked on the new date."
        }

        private func report(
            _ set: FlightSchedule, _ before: Flight?, _ airports: FlightAirports, _ queries: QueryClient
        )
            async
        {
            let output = Output.standard
            let id = set.flightID
            let terms = set.terms(after: before)
            guard let departure = terms.departsAt else { return }
            output.line("Flight \(id.printable) \(terms.route.printable) has \((terms.seats ?? 0).counted("seat")).")
            var facts = Table([.text(""), .text("")])
            facts.add(["Departure", .init(airports.origin.inWords(departure), .bold)])
            var former = before?.terms ?? terms
            let isMoved = former.departsAt != terms.departsAt
            if isMoved, let before { facts.add(["Before", .init(before.airports.origin.inWords(before.departsAt))]) }
            former.departsAt = terms.departsAt
            terms.addDetails(at: airports, to: &facts)
            for change in terms.differences(from: former, at: airports) { facts.add(["Changed", .init(change)]) }
            facts.write(to: output, indent: 4)
            guard let before else { return }
            guard isMoved, before.seatsTaken > 0, departure > .now else {
                return output.line("Nobody gets a mail.")
            }
            // Erased bookings have a seat, but no address.
            let unreachable =
                await queries.passengers(PassengersQuery(flightID: id))?.count(where: \.email.isEmpty) ?? 0
            let mailed = max(before.seatsTaken - unreachable, 0)
            output.line("\(NumberFormat.passengers(mailed)) will get a mail with the new time.")
            if unreachable > 0 { output.line("\(NumberFormat.passengers(unreachable)) without an address will not.") }
        }
    }
}

extension NumberFormat {
    /// Formats a count, such as `1 passenger` or `1,200 passengers`.
    static func passengers(_ number: Int) -> String { "\(count(number)) passenger\(number == 1 ? "" : "s")" }
}
