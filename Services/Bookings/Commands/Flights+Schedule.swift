import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime

extension Flights {
    /// `bookings flight schedule`
    struct Schedule: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Register a flight, or change some of its values.",
            discussion: """
                A new flight needs --destination, --departs and --seats. For an existing flight, omitted values don't \
                change. If the departure changes, the passengers are notified by e-mail, unless the new departure is \
                in the past.

                Examples:
                  bookings flight schedule AV9301-2040-12-01 --destination Cali \\
                      --departs "2040-12-01 14:30" --seats 180
                  bookings flight schedule AV9301-2040-12-01 --departs "2040-12-01 16:00"
                """)
        @Argument(help: "The flight's id.")
        var id: String
        @Option(help: "The destination.")
        var destination: String?
        @Option(help: ArgumentHelp("The departure in local time, such as \"2040-12-01 14:30\".", valueName: "time"))
        var departs: String?
        @Option(help: "The number of seats.")
        var seats: Int?
        @Option(help: "Apply the change only if this revision is greater than the stored revision.")
        var revision: Int?
        @Flag(help: "Move a flight with passengers by more than a day from the past to the future, or back.")
        var force = false
        @OptionGroup var consent: Consent
        @OptionGroup var broker: Broker

        func validate() throws {
            guard destination == nil, departs == nil, seats == nil else { return }
            throw ValidationError("Give --destination, --departs or --seats.")
        }

        func run() async throws {
            let typedDeparture = try departure()
            let before = try await stored()
            guard let destination = destination ?? before?.destination,
                let departure = typedDeparture ?? before?.departsAt, let seats = seats ?? before?.seats
            else {
                throw ValidationError(
                    "There is no flight \(id.printable). A new one needs --destination, --departs and --seats.")
            }
            var command = FlightSchedule(
                flightID: id, destination: destination, departsAt: departure, seats: seats, revision: revision)
            if force { command.force = true }
            var warnings: [String] = []
            if departure < .now, departure != before?.departsAt {
                warnings.append("The departure is in the past: \(departure.local.inWords).")
            }
            if !force, let before, before.seatsTaken > 0, command.needsForce(from: before.departsAt, now: .now) {
                // The answer to the question replaces --force. --yes does not, because scripts pass it routinely.
                let isAsked = broker.canAsk && !consent.yes
                if isAsked { command.force = true }
                warnings.append(Self.warning(ofMoving: before) + (isAsked ? "" : " That needs --force."))
            }
            try consent.require("Set it all the same?", despite: warnings, broker)
            try await broker.carryOut(command, to: destination) { queries in await report(command, before, queries) }
        }

        private func departure() throws -> Timestamp? {
            guard let departs else { return nil }
            if let time = try broker.time(departs, for: "departs_at") { return time }
            throw broker.refusal(of: "departs_at", "must be a date with a time of day, such as \"2040-12-01 14:30\"")
        }

        /// The flight as it is; nil for a new one. If all values are given, the command does without an answer.
        private func stored() async throws -> Flight? {
            let query = FlightQuery(flightID: id)
            if destination == nil || departs == nil || seats == nil { return try await broker.stored(query) }
            if broker.json { return nil }
            return try await broker.lookUp { await $0.read(query) }
        }

        private static func warning(ofMoving flight: Flight) -> String {
            let passengers = NumberFormat.passengers(flight.seatsTaken)
            if flight.departsAt > .now { return "\(passengers) would count as flown." }
            return "The flight left at \(flight.departsAt.local). Its \(passengers) would be booked on the new date."
        }

        private func report(_ set: FlightSchedule, _ before: Flight?, _ queries: QueryClient) async {
            let output = Output.standard
            let flight = "Flight \(id.printable) to \(set.destination.printable)"
            output.line("\(flight) has \(NumberFormat.count(set.seats)) seats.")
            output.line("    Departure  " + output.styled(set.departsAt.local.inWords, .bold))
            guard let before else { return }
            let isMoved = before.departsAt != set.departsAt
            let former: [String?] = [
                isMoved ? before.departsAt.local.inWords : nil,
                before.destination == set.destination ? nil : "to \(before.destination.printable)",
                before.seats == set.seats ? nil : "\(NumberFormat.count(before.seats)) seats",
            ]
            for value in former.compactMap(\.self) { output.line("    Before     \(value)") }
            guard isMoved, before.seatsTaken > 0, set.departsAt > .now else {
                return output.line("Nobody gets a mail.")
            }
            // Erased bookings have a seat, but no address.
            let unreachable = await queries.passengers(of: id)?.count(where: { $0.email.isEmpty }) ?? 0
            let mailed = max(before.seatsTaken - unreachable, 0)
            output.line("\(NumberFormat.passengers(mailed)) will get a mail with the new time.")
            if unreachable > 0 { output.line("\(NumberFormat.passengers(unreachable)) without an address will not.") }
        }
    }
}

extension NumberFormat {
    /// `1 passenger`, `1,200 passengers`
    static func passengers(_ number: Int) -> String { "\(count(number)) passenger\(number == 1 ? "" : "s")" }
}
