import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory
import CarameloLanguages

/// The subcommand `bookings change`.
struct Change: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Correct a confirmed booking; its number, price and loyalty points don't change.",
        discussion: """
            Example:
              bookings change 1042 --name "Ana Gómez" --flight AV9302-2040-12-01

            The command changes one booking. `bookings trip` changes the bookings of a trip together, and can charge \
            a different price. The new flight must have the same route.
            A change to a pending booking waits for the booking's outcome.
            """)
    @Argument(help: BookingName.help)
    var booking: String
    @OptionGroup var naming: BookingName
    @Option(help: "The corrected name of the passenger.")
    var name: String?
    @Option(help: "The corrected e-mail address.")
    var email: String?
    @OptionGroup var contact: Contact
    @Option(help: ArgumentHelp("The new flight.", valueName: "flight-id"), transform: singleValue())
    var flight: String?
    @Option(help: "Set each field only if this revision is greater than the field's stored revision.")
    var revision: Int?
    @OptionGroup var secondSeats: SecondSeatCheck
    @OptionGroup var confirmation: ConfirmationPrompt
    @OptionGroup var broker: Broker

    func run() async throws {
        let target = try await naming.resolve(booking, for: confirmation, broker)
        if let email { try confirmation.check(address: email, broker) }
        let id = target.id
        let before = broker.json && flight == nil ? nil : try await stored(id)
        if let flight, let before { try await secondSeats.check(moving: [before], to: flight, broker) }
        try await checkTrip(of: target)
        let change = Unvalidated<BookingChange>([
            "request_id": .text(id), "passenger_name": name.map(FieldValue.text), "email": email.map(FieldValue.text),
            "flight_id": flight.map(FieldValue.text), "revision": revision.map(FieldValue.number),
            "phone": contact.phone.map(FieldValue.text), "language": contact.language.map(FieldValue.text),
        ])
        try await broker.execute(change) { queries in
            let booking = await queries.summary(ofID: id)
            Output.standard.line("\(booking?.title ?? "The booking") is changed.")
            booking?.writeFacts()
            guard let before, let booking else { return }
            let changes = HistoryFormatter.terminal(for: booking).details(from: before.details, to: booking.details)
            for line in changes { Output.standard.line(line.printable) }
        }
    }

    /// Fetches the booking; nil if it is unknown. The command continues without a reply, unless it must check for a
    /// second seat.
    private func stored(_ id: String) async throws -> BookingSummary? {
        try await broker.withClient { client throws(ClientError) -> BookingSummary? in
            let queries = broker.queries(on: client)
            switch await queries.ask(BookingQuery(requestID: id)) {
            case .success(let booking): return await queries.summary(of: booking)
            case .failure(.unanswered(let error)) where flight != nil && !secondSeats.doubles:
                Output.error.line(SecondSeatCheck.unavailable)
                throw error
            case .failure: return nil
            }
        }
    }

    private func checkTrip(of target: BookingTarget) async throws {
        let id = target.id
        var change = BookingChange(requestID: id, passengerName: name, email: email, flightID: flight)
        change.phone = contact.phone
        let lookup = try await broker.trip(TripQuery(requestID: id), before: RoutingKey.bookingChange)
        let warnings = lookup.warnings { $0.warnings(about: change) }
        let isPartOfTrip = lookup.trip != nil && !warnings.isEmpty
        try confirmation.confirm(isPartOfTrip ? "Change only" : "Change", target, despite: warnings, broker)
    }
}
