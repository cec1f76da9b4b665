import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

/// `bookings quote`
struct QuoteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "quote",
        abstract: "Show what a booking would cost, and whether a flight could be booked now; books nothing.")

    @OptionGroup var trip: Trip
    @OptionGroup var broker: Broker

    func run() async throws {
        let query = QuoteRequest(
            destination: trip.destination, hasPet: trip.pet, hasPromotion: trip.promotion, flightID: trip.flight)
        try await broker.ask(query, to: trip.destination) { quote in
            Output.standard.line(Output.standard.styled(quote.destination.printable, .bold))
            Price.table(
                fare: quote.baseFare, discount: quote.discount, tax: quote.tax, petTax: quote.petTax,
                total: quote.totalPrice, currency: quote.currency
            ).write(to: .standard, indent: 4)
            if let flight = trip.flight { Output.standard.line("Flight \(flight.printable) \(Self.answer(quote)).") }
        }
    }

    private static func answer(_ quote: Quote) -> String {
        if let reason = quote.rawReason { return "can't be booked: " + BookingOutcome.Reason.sentence(for: reason) }
        return "can be booked now"
    }
}
