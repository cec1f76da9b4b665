import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages

/// The subcommand `bookings quote`.
struct QuoteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "quote",
        abstract: "Show the price of a booking, and whether a flight can be booked now.")

    @Option(help: "The destination; needed only without --flight.", transform: singleValue())
    var destination: String?
    @Option(help: ArgumentHelp("The flight.", valueName: "flight-id"), transform: singleValue())
    var flight: String?
    @Option(help: "Show the price of each seat in a party of this size; requires --flight.")
    var seats: Int?
    @OptionGroup var fare: FareOptions
    @OptionGroup var broker: Broker

    func validate() throws {
        if flight == nil, destination == nil { throw ValidationError("Give --flight or --destination.") }
        guard let seats else { return }
        if flight == nil { throw ValidationError("--seats requires --flight.") }
        guard BookingGroup.sizes.contains(seats) else {
            throw ValidationError("--seats must be between 1 and \(BookingGroup.sizes.upperBound).")
        }
    }

    func run() async throws {
        if let destination { return try await quote(to: destination) }
        guard let flight else { return }
        guard let found = try await broker.fetch(FlightQuery(flightID: flight)) else {
            throw broker.report(.unknownFlight(flight))
        }
        try await quote(to: found.destination)
    }

    private func quote(to destination: String) async throws {
        var query = QuoteRequest(
            destination: destination, hasPet: fare.pet, hasPromotion: fare.promotion, flightID: flight)
        query.seats = seats
        try await broker.ask(query, to: destination) { quote in
            Output.standard.line(Output.standard.styled(quote.destination.printable, .bold))
            Price.table(
                fare: quote.baseFare, discount: quote.discount, tax: quote.tax, petTax: quote.petTax,
                total: quote.totalPrice, currency: quote.currency
            ).write(to: .standard, indent: 4)
            if let seats, seats > 1 { Output.standard.line("That is the price of one seat in a party of \(seats).") }
            if quote.reason == .noPromotion {
                Output.standard.line("There is no promotion for this sale. " + FareOptions.fullPriceAdvice)
            } else if let flight {
                Output.standard.line("Flight \(flight.printable) \(Self.availability(quote)).")
            }
        }
        if flight == nil { try await broker.noteFlights(to: destination) }
    }

    private static func availability(_ quote: Quote) -> String {
        if let reason = quote.reason { return "can't be booked: " + reason.sentence }
        return "can be booked now"
    }
}
