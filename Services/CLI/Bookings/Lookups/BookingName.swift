import ArgumentParser
import CarameloClient
import CarameloContract
import CarameloHistory
import CarameloLanguages

/// Decides whether a command's argument is a booking's number or its request id.
struct BookingName: ParsableArguments {
    enum Kind: String, ExpressibleByArgument, CaseIterable { case number, request }

    static let help = ArgumentHelp("The booking's number or request id.", valueName: "booking")

    @Option(
        help: ArgumentHelp(
            "What <booking> is. To act on a booking that is named by digits, a script needs this option, and so do "
                + "--yes and --json.",
            valueName: "kind"))
    var by: Kind?

    /// Resolves the argument of a command that shows the booking. Without `--by`, an existing id takes precedence over
    /// a number, and is the only meaning with `--json`.
    func resolve(_ text: String, _ broker: Broker) async throws -> BookingTarget {
        if by == .number { return try await require(number: text, broker) }
        guard by == nil, !broker.json, let number = BookingNumber.read(text) else { return BookingTarget(id: text) }
        return try await broker.withClient { client throws(ClientError) in
            guard let found = try? await Self.find(number: number, client, broker),
                await Self.isUnknown(BookingQuery(requestID: text), client, broker),
                await Self.isUnknown(TripQuery(groupID: text), client, broker)
            else { return BookingTarget(id: text) }
            return found
        }
    }

    /// Resolves the argument of a command that acts on the booking. The command must pass the result to `confirmation`.
    /// - Throws: status 64 for digits without `--by`, unless the user will be asked.
    func resolve(_ text: String, for confirmation: ConfirmationPrompt, _ broker: Broker) async throws -> BookingTarget {
        if by != nil { return try await resolve(text, broker) }
        if !confirmation.asksRoutinely(broker) {
            try await broker.reportingProblems { try BookingNumber.refuseDigits(text, kinds: Kind.allValueStrings) }
        }
        var target = try await resolve(text, broker)
        target.needsQuestion = BookingNumber.isDigits(text)
        // With `--json`, the lookup serves only to find a warning, which a plain id never has.
        if target.booking != nil || broker.json && PastedText.searchTerm(of: text) == text { return target }
        return try await broker.lookUp(target.lookedUp)
    }

    private func require(number text: String, _ broker: Broker) async throws -> BookingTarget {
        guard let number = BookingNumber.read(text) else {
            throw ValidationError("\(text.shown) is not a booking number.")
        }
        let found = try await broker.withClient { client throws(ClientError) in
            try await Self.find(number: number, client, broker)
        }
        guard let found else { throw broker.report(.notFound("No booking has the number \(number).")) }
        return found
    }

    /// Uses `query.trip`, because publishers may not send `query.find`.
    private static func find(
        number: Int, _ client: BookingClient, _ broker: Broker
    ) async throws(ClientError) -> BookingTarget? {
        let query = TripQuery(bookingNumber: number)
        guard case .answered(let trip) = try await client.trip(query, of: broker.publisher, timeout: broker.timeout),
            let booking = trip.bookings.first(where: { $0.number == number })
        else { return nil }
        return BookingTarget(id: booking.id, booking: BookingSummary(booking), needsQuestion: true)
    }

    private static func isUnknown(_ query: some Answerable, _ client: BookingClient, _ broker: Broker) async -> Bool {
        guard case .failure(let problem) = await broker.queries(on: client).ask(query) else {
            return false
        }
        return problem.code == .notFound || problem.code == .invalidRequest
    }
}
