import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloWorkbook

extension Flights {
    /// The subcommand `bookings flight passengers`.
    struct Passengers: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List a flight's passengers, or those who lost their seats if it is cancelled.",
            discussion: """
                The command also lists the passengers to call after a delay or a move: those whose flights are out \
                of order, and those whose mail has failed. A passenger who lost a seat is listed until you rebook \
                the passenger with `bookings trip move`.

                Example:
                  bookings flight passengers AV9301-2040-12-01 --output gate.xlsx
                """)
        @Argument(help: "The flight's id.")
        var id: String
        @Option(help: ArgumentHelp("Write the list to this file: .csv or .xlsx.", valueName: "file"))
        var output: String?
        @Flag(help: "List only the passengers who lost their seats on a cancelled flight, for example to refund them.")
        var lostSeat = false
        @OptionGroup var broker: Broker

        func validate() throws {
            if broker.json, output != nil { throw ValidationError("Give either --json or --output.") }
            try Spreadsheet.check(output)
        }

        func run() async throws {
            try broker.checkScope(of: PassengersQuery.routingKey)
            let flight = broker.json ? nil : try await broker.fetch(FlightQuery(flightID: id))
            let isCancelled = flight?.status == .cancelled
            // With `--output`, standard output may carry the spreadsheet, so notes go to standard error.
            let notes = output == nil ? Output.standard : Output.error
            if let flight, isCancelled || output == nil { notes.line(flight.headline(on: notes)) }
            let list = try await Manifest(
                of: id, hasLostSeats: lostSeat || isCancelled, listsSeatedToCall: !lostSeat, broker)
            if let output { return try list.sheet.save(to: output) }
            if !broker.json { list.write() }
        }
    }
}
