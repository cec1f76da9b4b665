import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory

/// Decides whether a command's argument is a booking's number or its request id.
///
/// A request id may consist of digits, and always takes precedence. With `--json`, digits are an id even if no booking
/// has that id yet, because a script's command may overtake its request, and must not reach another customer's booking.
struct BookingName: ParsableArguments {
    enum Kind: String, ExpressibleByArgument, CaseIterable { case number, request }

    /// The booking that an argument names.
    struct Target {
        let id: String
        /// The booking, if it was found by its number.
        var byNumber: BookingSummary?
    }

    static let help = ArgumentHelp("The booking's number or request id.", valueName: "booking")

    /// The time for a request that is still in the broker to be stored, before its id counts as unknown.
    private static let requestDelay = Duration.seconds(2)

    @Option(
        help: ArgumentHelp(
            "What <booking> is. By default it is a number only if no booking has that id, and never with --json.",
            valueName: "kind"))
    var by: Kind?

    func resolve(_ text: String, _ broker: Broker) async throws -> Target {
        if by == .number { return try await require(number: text, broker) }
        guard by == nil, !broker.json, let number = Self.number(in: text) else { return Target(id: text) }
        return try await broker.value { client throws(ClientError) in
            guard let found = try? await Self.target(number: number, client, broker),
                await Self.isUnknown(id: text, client, broker)
            else { return Target(id: text) }
            if broker.isInteractive { return found }
            // Nobody confirms the booking. Where request ids are numbers too, a script means an id.
            if Int(found.id) != nil { return Target(id: text) }
            try? await Task.sleep(for: Self.requestDelay)
            return await Self.isUnknown(id: text, client, broker) ? found : Target(id: text)
        }
    }

    /// Resolves the argument of a command that acts on the booking, and warns if it could also mean another booking.
    func resolve(_ text: String, before action: String, _ consent: Consent, _ broker: Broker) async throws
        -> Target
    {
        let target = try await resolve(text, broker)
        if by == nil, target.byNumber == nil { try await consent.check(id: text, before: action, broker) }
        return target
    }

    /// The number that a text can mean: `1042`, or a line from a mail. `0042` can only be an id.
    static func number(in text: String) -> Int? {
        let digits = PastedText.name(in: text)
        return Int(digits).flatMap { $0 > 0 && "\($0)" == digits ? $0 : nil }
    }

    private func require(number text: String, _ broker: Broker) async throws -> Target {
        guard let number = Self.number(in: text) else {
            throw ValidationError("\(text.shown) is not a booking number.")
        }
        let found = try await broker.value { client throws(ClientError) in
            try await Self.target(number: number, client, broker)
        }
        guard let found else { throw broker.report(.notFound("No booking has the number \(number).")) }
        return found
    }

    /// Uses `query.trip`, because publishers may not send `query.find`.
    private static func target(number: Int, _ client: BookingClient, _ broker: Broker) async throws(ClientError)
        -> Target?
    {
        let query = TripQuery(bookingNumber: number)
        guard case .answered(let trip) = try await client.trip(query, of: broker.publisher, timeout: broker.timeout),
            let booking = trip.bookings.first(where: { $0.number == number })
        else { return nil }
        return Target(id: booking.id, byNumber: BookingSummary(booking))
    }

    private static func isUnknown(id: String, _ client: BookingClient, _ broker: Broker) async -> Bool {
        guard case .failure(let problem) = await broker.queries(on: client).ask(BookingQuery(requestID: id)) else {
            return false
        }
        return problem.code == .notFound || problem.code == .invalidRequest
    }
}

extension Consent {
    /// Asks if there are warnings, or if the booking was named by its number: a mistyped number is another booking.
    func confirm(_ action: String, _ target: BookingName.Target, despite warnings: [String], _ broker: Broker)
        throws(ExitCode)
    {
        let booking = target.byNumber.map { "booking \($0.numberAndName)" } ?? "this booking"
        try confirm("\(action) \(booking)?", despite: warnings, always: target.byNumber != nil, broker)
    }
}
