import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import FoundationEssentials

/// The options that `request` and `quote` share.
struct Trip: ParsableArguments {
    @Option(help: "Where to.")
    var destination: String
    @Flag(help: "A pet comes along.")
    var pet = false
    @Flag(help: "The promotion applies: 10 % off the fare.")
    var promotion = false
    @Option(help: ArgumentHelp("A certain flight.", valueName: "flight-id"))
    var flight: String?
}

/// `bookings request`
struct Request: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Request a booking, and wait for its outcome.",
        discussion: """
            The request is sent as you type it, and the services say what is wrong with it. The same request with the \
            same --id books nothing more, and shows the booking as it is. An undeliverable address causes a warning, \
            and a question on a terminal.

            Examples:
              bookings request --name "Ana Gómez" --age 34 --email ana@example.com \\
                  --destination Cartagena
              bookings request --name Li --age 9 --email li@example.com \\
                  --destination Cali --pet --promotion --json
              bookings request --name "Ana Gómez" --age 34 --email ana@example.com \\
                  --destination Cali --with "Luis Gómez, 9" --with "Eva Gómez, 7"

            Exit status: 0 confirmed, 1 rejected, 2 no outcome in time (it may still come: bookings status ID).
            """)

    @Option(help: "The passenger's name.")
    var name: String
    @Option(parsing: .unconditional, help: "The passenger's age in years.")
    var age: String
    @Option(help: "The customer's e-mail address.")
    var email: String
    @OptionGroup var trip: Trip
    @Option(
        name: .customLong("with"),
        help: ArgumentHelp(
            "A further passenger on the same trip, who has no pet. All are booked, or nobody.", valueName: "name, age"))
    var companions: [Companion] = []
    @Option(help: ArgumentHelp("When the request expires, such as \"2040-11-21 10:00\".", valueName: "time"))
    var expires: String?
    @Option(help: "The request's id; by default a new one.")
    var id: String?
    @Flag(name: .customLong("no-wait"), help: "Only publish the request; don't wait for its outcome.")
    var noWait = false
    @OptionGroup var consent: Consent
    @OptionGroup var broker: Broker

    func run() async throws {
        let requestID = id ?? UUID().uuidString.lowercased()
        let expiry = try expires.map { try broker.time($0, for: "expires_at")?.description ?? $0 }
        let fields: [String: FieldValue?] = [
            "request_id": .text(requestID), "passenger_name": .text(name),
            "passenger_age": Int(age).map(FieldValue.number) ?? .text(age), "email": .text(email),
            "destination": .text(trip.destination), "has_pet": .flag(trip.pet), "has_promotion": .flag(trip.promotion),
            "flight_id": trip.flight.map(FieldValue.text), "expires_at": expiry.map(FieldValue.text),
        ]
        try consent.check(address: email, broker)
        if !companions.isEmpty {
            let first = fields.compactMapValues(\.self)
            let others = companions.map { companion in
                first.merging([
                    "passenger_name": .text(companion.name),
                    "passenger_age": Int(companion.age).map(FieldValue.number) ?? .text(companion.age),
                    "has_pet": .flag(false),
                ]) { $1 }
            }
            return try await broker.requestGroup(requestID, [first] + others, on: trip, isWaiting: !noWait)
        }
        let body = JSON.encode(fields.compactMapValues(\.self))
        try await broker.connected { client throws(ClientError) in
            if noWait {
                let message = ClientMessage(RoutingKey.bookingRequest, body, messageID: requestID)
                try await client.publish(message, timeout: broker.timeout)
                sayPublished(requestID)
                return .success
            }
            do throws(ClientError) {
                let reply = try await client.request(body, requestID: requestID, timeout: broker.timeout)
                return try await show(reply, by: client)
            } catch {
                Output.error.line("There is no outcome of request \(requestID.printable) yet.")
                throw error
            }
        }
    }

    private func show(_ reply: [UInt8], by client: BookingClient) async throws(ClientError) -> ExitCode {
        if broker.json { Output.standard.line(reply) }
        let answer = try Answer<BookingStatus>(reply)
        switch answer {
        case .answered(let booking) where !broker.json:
            await SideQueries(client, broker).summary(of: booking).show()
            if booking.outcome?.reason == .unknownDestination {
                await broker.suggestDestination(for: trip.destination, by: client)
            }
        case .failed(let refusal) where !broker.json: broker.explain(refusal)
        case .answered, .failed: break
        }
        return broker.conclude(answer)
    }

    private func sayPublished(_ requestID: String) {
        if broker.json {
            Output.standard.line(JSON.encode(["request_id": requestID]))
        } else {
            Output.standard.line("The broker has it. What became of it: bookings status \(requestID.printable)")
        }
    }
}
