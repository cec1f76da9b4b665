import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime

/// `bookings flight`
struct Flights: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "flight", abstract: "Show, register, change and cancel flights.",
        subcommands: [List.self, Show.self, Passengers.self, Schedule.self, CancelFlight.self])

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List flights by departure, with their seats and status.")
        @Option(help: "Only to this destination.")
        var destination: String?
        @Option(help: ArgumentHelp("Only from this day on; requires --to.", valueName: "yyyy-mm-dd"))
        var from: String?
        @Option(help: ArgumentHelp("Only up to and including this day.", valueName: "yyyy-mm-dd"))
        var to: String?
        @OptionGroup var broker: Broker

        func run() async throws {
            var table = Table([
                .text("DEPARTURE"), .text("FLIGHT"), .text("DESTINATION"), .number("SEATS"), .number("TAKEN"),
                .text("STATUS"),
            ])
            try await broker.askPages(
                { after in
                    Typed<FlightsQuery>(
                        ["destination": destination, "from": from, "to": to, "after": after].mapValues {
                            $0.map(FieldValue.text)
                        })
                }, next: \.next
            ) { page in
                for flight in page.flights {
                    let isCancelled = flight.status == .cancelled
                    let seats = [flight.seats, flight.seatsTaken].map { isCancelled ? "" : NumberFormat.count($0) }
                    table.add([
                        .init(flight.departsAt.local.description), .init(flight.flightID, .bold),
                        .init(flight.destination), .init(seats[0]), .init(seats[1]),
                        .init(flight.rawStatus ?? "", isCancelled ? .yellow : nil),
                    ])
                }
            }
            if !broker.json { table.write(to: .standard) }
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show a flight and how many of its seats are taken.")
        @Argument(help: "The flight's id.")
        var id: String
        @OptionGroup var broker: Broker

        func run() async throws {
            try await broker.ask(FlightQuery(flightID: id)) { flight in
                let output = Output.standard
                output.line(flight.headline(on: output))
                // A cancelled flight has no seats.
                if flight.status == .cancelled {
                    return output.line("Whom to phone: bookings flight passengers \(flight.flightID.printable)")
                }
                let taken = NumberFormat.bar(flight.seatsTaken, of: flight.seats, width: 30)
                let seats =
                    "\(NumberFormat.count(flight.seatsTaken)) of \(NumberFormat.count(flight.seats)) seats are taken"
                output.line("\(output.styled(taken.padded(to: 30), .cyan)) \(seats)")
            }
        }
    }
}

extension Flight {
    /// Its destination, and when it departs, or that it is gone or cancelled.
    func headline(on output: Output) -> String {
        let time = departsAt.local
        let state =
            switch status {
            case .cancelled: output.styled("is cancelled", .yellow) + "; it was to depart at \(time)"
            case .departed: "departed at \(time)"
            case .scheduled: "departs at \(time)"
            case nil: "departs at \(time)" + (rawStatus.map { " (\($0.printable))" } ?? "")
            }
        return "\(output.styled(flightID.printable, .bold)) to \(destination.printable), \(state)"
    }
}
