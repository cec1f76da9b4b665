// Requests a quote, books, fetches the booking, and cancels it:
//     [FLIGHT_ID=FLIGHT] swift run booking [DESTINATION [AGE [EMAIL]]]
// Listens to outcomes, changes and cancellations until Ctrl-C:
//     swift run booking listen
//
// AMQP_URL names the broker, by default amqp://guest:guest@127.0.0.1:5672/. PUBLISHER is the name of your publisher's
// user, whose durable queue `listen` consumes. Without PUBLISHER, the program listens to the events of all bookings.
//
// Exit status: 0 for success, and 1 for a rejection or refusal. A higher status means that the result is unknown: run
// the program again with the same REQUEST_ID.
import CarameloClient  // BookingClient
import CarameloContract  // the messages
import Foundation

let publisher = ProcessInfo.processInfo.environment["PUBLISHER"]

do {
    let client = try BookingClient(name: publisher ?? "booking-example")
    // Connecting is optional. Without it, an unreachable broker is reported only when the first call times out.
    try await client.connect()
    if CommandLine.arguments.dropFirst().first == "listen" {
        if publisher == nil { try await listen(client) } else { try await consume(client) }
    } else {
        try await book(client, Array(CommandLine.arguments.dropFirst()))
    }
} catch let error as ClientError {
    print("unknown: \(error)")
    exit(error.exitCode)
}

func book(_ client: BookingClient, _ arguments: [String]) async throws {
    // Store the id with your order before you send the request. After any failure, send the same request again: it is
    // booked only once.
    let request = BookingRequest(
        requestID: ProcessInfo.processInfo.environment["REQUEST_ID"] ?? UUID().uuidString.lowercased(),
        passengerName: "Juan Pérez", passengerAge: arguments.count > 1 ? Int(arguments[1]) ?? 9 : 9,
        email: arguments.count > 2 ? arguments[2] : "juan@example.com", destination: arguments.first ?? "San Andrés",
        hasPet: true, flightID: ProcessInfo.processInfo.environment["FLIGHT_ID"])
    print("REQUEST_ID=\(request.requestID)")

    let price = try await client.ask(
        QuoteRequest(destination: request.destination, hasPet: request.hasPet, flightID: request.flightID))
    if case .answered(let quote) = price { print("price: \(amount(quote.totalPrice)) \(quote.currency)") }

    switch try await client.request(request) {
    case .answered(let outcome) where outcome.status == .rejected:
        let problems = (outcome.problems ?? []).map { "\($0.field) \($0.problem)" }
        print("rejected: \(outcome.reason ?? "") \(problems.joined(separator: ", "))")
        exit(1)
    case .answered(let outcome):
        let total = "\(amount(outcome.totalPrice ?? 0)) \(outcome.currency ?? "")"
        print("\(outcome.status): booking \(outcome.bookingNumber), \(total)")
    case .failed(let reply):
        print("refused: \(reply.code ?? "") \(reply.detail ?? "")")
        exit(1)
    }

    if case .answered(.decided(let booking)) = try await client.ask(BookingQuery(requestID: request.requestID)) {
        print("decided at \(booking.occurredAt)")
    }
    if case .answered = try await client.ask(BookingCancel(requestID: request.requestID)) { print("cancelled") }
    await client.close()
}

/// Consumes the publisher's durable queue, which keeps the events that are published while the program is not running.
func consume(_ client: BookingClient) async throws {
    printLine("listening")
    try await client.consumeOutcomes { event in
        // Store the event here. It is acknowledged when this closure returns, and stays in the queue if it throws.
        printLine(
            "\(event.booking.event) \(event.booking.requestID)" + (event.change.map { " change \($0.change)" } ?? ""))
    } unknown: { announcement in
        printLine("skipped the unknown message \(announcement.message.messageID ?? "without an id")")
    } onInterruption: { error in
        report(error)
    }
}

/// Listens on a temporary queue, and so misses the events that are published while the program is not connected.
func listen(_ client: BookingClient) async throws {
    let announcements = try await client.outcomes(onInterruption: report)
    printLine("listening")
    for await announcement in announcements {
        // The stream skips unknown events, but a known event may still have a status that this version cannot decode.
        guard let outcome = try? announcement.outcome() else { continue }
        // An event may arrive twice, with the same eventID. A booking's latest change has the highest number.
        let changed = try? JSONDecoder().decode(BookingChanged.self, from: Data(announcement.message.body))
        printLine("\(outcome.event) \(outcome.requestID)" + (changed.map { " change \($0.change)" } ?? ""))
    }
}

func report(_ error: ClientError?) { printLine(error.map { "interrupted: \($0)" } ?? "connected again") }

func printLine(_ line: String) {
    print(line)
    fflush(nil)
}

/// Formats an amount in minor units with two decimals, such as 395600.00.
func amount(_ hundredths: Int) -> String {
    "\(hundredths / 100).\(hundredths % 100 < 10 ? "0" : "")\(hundredths % 100)"
}
