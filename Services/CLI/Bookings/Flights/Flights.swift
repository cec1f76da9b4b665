import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloTime

/// The subcommand `bookings flight`.
struct Flights: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "flight", abstract: "Show, register, change and cancel flights.",
        subcommands: [List.self, Show.self, Passengers.self, Schedule.self, CancelFlight.self])

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show a flight with its price and its free seats.",
            discussion: """
                Operators and clerks also see which publishers hold seats, and when their last holds expire.

                If the tariff affects the flight, an operator also sees the price steps by time and load, with an arrow \
                at the present step. Each step names the rules that begin (+) or end (−) with it.
                """)
        @Argument(help: "The flight's id.")
        var id: String
        @OptionGroup var broker: Broker

        func run() async throws {
            var shown: Flight?
            try await broker.ask(FlightQuery(flightID: id)) { flight in
                show(flight)
                shown = flight
            }
            guard let shown else { return }
            if shown.seatsHeld ?? 0 > 0 { try await broker.lookUp { await $0.listHolders(of: shown) } }
            if shown.hasOpenSale { try await broker.lookUp { await $0.explainPrice(of: shown) } }
        }

        private func show(_ flight: Flight) {
            let output = Output.standard
            output.line(flight.headline(on: output))
            // A cancelled flight has no seats.
            if flight.status == .cancelled {
                return output.line(
                    "To list the passengers to call: bookings flight passengers \(flight.flightID.printable)")
            }
            var facts = Table([.text(""), .text("")])
            flight.terms.addDetails(at: flight.airports, to: &facts)
            if let price = flight.totalPrice {
                facts.add(["Price", .init(Installation.amount(price), .bold)])
            } else if flight.awaitsPrice {
                facts.add(["Price", .init("none yet, so the flight is not on sale", .yellow)])
            }
            facts.write(to: output, indent: 4)
            let taken = NumberFormat.bar(flight.seatsTaken, of: flight.seats, width: 30)
            var seats =
                "\(NumberFormat.count(flight.seatsTaken)) of \(NumberFormat.count(flight.seats)) seats are taken"
            if let held = flight.seatsHeld, held > 0 { seats += ", \(NumberFormat.count(held)) held" }
            if let free = flight.seatsFree { seats += ", \(NumberFormat.count(free)) free" }
            output.line("\(output.styled(taken.padded(to: 30), .cyan)) \(seats)")
        }
    }
}

extension Flight {
    /// The seats that are taken or held.
    var seatsInUse: Int { seatsTaken + (seatsHeld ?? 0) }

    var isSaleClosed: Bool { status == .scheduled && saleEndsAt.map { $0 <= .now } == true }

    /// One line with the flight's id, route, departure time and status.
    func headline(on output: Output) -> String {
        let time = airports.origin.labeled(departsAt)
        let state =
            switch status {
            case .cancelled: output.styled("is cancelled", .yellow) + "; it was to depart at \(time)"
            case .departed: "departed at \(time)"
            case .scheduled: "departs at \(time)" + (isSaleClosed ? "; the sale is closed" : "")
            default: "departs at \(time)" + (status.map { " (\($0.rawValue.printable))" } ?? "")
            }
        return "\(output.styled(flightID.printable, .bold)) \(terms.route.printable), \(state)"
    }
}

extension SaleTerms {
    /// The route in words: `from Bogotá to Cali`, or `to Cali` if there is no origin.
    var route: String { (origin.map { "from \($0) " } ?? "") + "to \(destination ?? "")" }

    /// Adds a row for each optional time and amount that a flight has.
    func addDetails(at airports: FlightAirports, to facts: inout Table) {
        if let arrivesAt { facts.add(["Arrival", .init(airports.destination.inWords(arrivesAt))]) }
        if let saleEndsAt { facts.add(["Sale ends", .init(airports.origin.inWords(saleEndsAt))]) }
        for amount in FlightAmount.all {
            if let own = self[amount] { facts.add([.init("Own " + amount.term), .init(Installation.amount(own))]) }
        }
    }
}
