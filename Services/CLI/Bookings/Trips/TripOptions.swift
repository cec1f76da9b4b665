import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// The options of the commands that alter a trip, and the steps that these commands share.
struct TripOptions: ParsableArguments {
    @OptionGroup var name: TripName
    @Option(
        name: .customLong("leg"),
        help: ArgumentHelp(
            "Only the bookings on this flight; can be repeated, except with --to.", valueName: "flight-id"))
    var legs: [String] = []
    @Option(
        name: .customLong("passenger"),
        help: ArgumentHelp(
            "Only this passenger, by words of the name or by a booking number; can be repeated.", valueName: "passenger"
        ))
    var passengers: [String] = []
    @Flag(help: "Only show the affected bookings.")
    var dryRun = false
    @OptionGroup var confirmation: ConfirmationPrompt
    @OptionGroup var broker: Broker

    /// Looks up the trip, and passes it to `work` with the selection that the options describe.
    func withTrip(_ work: (BookedTrip, TripSelection) async throws -> Void) async throws {
        try await broker.reportingProblems {
            let found = try await name.find(actsUnasked: !dryRun && !confirmation.asksRoutinely(broker), broker)
            let trip = try await broker.lookUp { await $0.complete(found) }
            try await work(trip, TripSelection(of: trip, legs: legs, passengers: passengers))
        }
    }

    /// The flight that `--to` names.
    func flight(_ id: String) async throws -> Flight {
        if let flight = try await broker.fetch(FlightQuery(flightID: id)) { return flight }
        throw TripProblem.unknownFlight(id)
    }

    /// Shows the plan, and asks for confirmation on a terminal.
    /// - Returns: false for a dry run, and for a plan without bookings.
    /// - Throws: status 1 if the user declines, or if a script has a warning.
    func approves(_ plan: TripPlan) throws -> Bool {
        guard plan.bookings.count <= BookingGroup.sizes.upperBound else {
            throw TripProblem.ambiguous(
                "A command takes at most \(BookingGroup.sizes.upperBound) bookings. Select fewer with --leg.")
        }
        if broker.json {
            if dryRun { Output.standard.line(JSON.encode(plan)) }
            if !dryRun, plan.bookings.isEmpty { Output.standard.line(JSON.encode(CommandReply.done)) }
        } else {
            plan.write()
        }
        if plan.bookings.isEmpty { return false }
        if dryRun {
            ConfirmationPrompt.warn(plan.warnings)
            if !broker.json { Output.standard.line("Nothing was sent, because this is a dry run.") }
            return false
        }
        try confirmation.confirm("Continue?", despite: plan.warnings, always: true, broker)
        return true
    }

    /// Sends `trip.change` or `trip.cancel`, and prints `result` when the command has taken effect.
    func send(_ command: some Answerable<CommandReply>, result: String) async throws {
        try await broker.connected { client throws(ClientError) in
            let answer = try await Self.mayTimeOut { () throws(ClientError) in
                try await broker.sendAndPrint(command, by: client)
            }
            guard case .answered(let reply) = answer else {
                if !broker.json { Output.error.line(Self.unchanged) }
                return ExitCode(1)
            }
            conclude(result, brokenTrips: reply.brokenTrips)
            return .success
        }
    }

    /// Reports a command that has taken effect.
    func conclude(_ result: String, brokenTrips: [BrokenTrip]?) {
        if !broker.json { Output.standard.line(Output.standard.styled("✔ ", .green) + result.printable) }
        guard let flights = brokenTrips?.first?.flights else { return }
        ConfirmationPrompt.warn([
            "A passenger's flights are now out of order. Check \(flights.joined(separator: ", ")) with "
                + "`bookings trip show`, and move or cancel that leg."
        ])
    }

    static let unchanged = "This command has changed nothing."

    /// Runs `send`. If it times out, tells the user that the command can be repeated.
    static func mayTimeOut<Value>(_ send: () async throws(ClientError) -> Value) async throws(ClientError) -> Value {
        do {
            return try await send()
        } catch {
            if case .noAnswer = error { Output.error.line("It is safe to repeat the command.") }
            throw error
        }
    }
}
