import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory
import CarameloLanguages

/// Decides whether a command's argument is a booking's number or its request id.
///
/// A request id may consist of digits, and always takes precedence. A script's command may arrive before the request
/// that it refers to, and must then not affect the unrelated booking with that number. In a script, digits are
/// therefore read as a number only if no request id in the installation consists of digits, and never with `--json`.
struct BookingName: ParsableArguments {
    enum Kind: String, ExpressibleByArgument, CaseIterable { case number, request }

    /// The booking that an argument names.
    struct Target {
        let id: String
        /// The booking, if it was found by its number.
        var byNumber: BookingSummary?
    }

    static let help = ArgumentHelp("The booking's number or request id.", valueName: "booking")

    @Option(
        help: ArgumentHelp(
            "What <booking> is. By default, digits are a number on a terminal if no booking has that id, "
                + "in a script if no request id consists of digits, and never with --json.",
            valueName: "kind"))
    var by: Kind?

    func resolve(_ text: String, _ broker: Broker) async throws -> Target {
        if by == .number { return try await require(number: text, broker) }
        guard by == nil, !broker.json, let number = Self.number(in: text) else { return Target(id: text) }
        return try await broker.withClient { client throws(ClientError) in
            guard let found = try? await Self.find(number: number, client, broker) else { return Target(id: text) }
            if found.hasNumericIDs == false { return found.target }
            guard await Self.isUnknown(id: text, client, broker) else { return Target(id: text) }
            if broker.isInteractive { return found.target }
            ConfirmationPrompt.warn([
                "\(text.printable) is read as a request id, because request ids may consist of digits here. "
                    + "For the booking with that number, add --by number."
            ])
            return Target(id: text)
        }
    }

    /// Resolves the argument of a command that acts on the booking, and warns if it could also mean another booking.
    func resolve(_ text: String, before action: String, _ confirmation: ConfirmationPrompt, _ broker: Broker)
        async throws
        -> Target
    {
        let target = try await resolve(text, broker)
        if by == nil, target.byNumber == nil { try await confirmation.check(id: text, before: action, broker) }
        return target
    }

    /// Extracts a booking number from a text such as `1042` or a line pasted from a mail. Digits with leading zeros,
    /// such as `0042`, can only be an id.
    static func number(in text: String) -> Int? {
        let digits = PastedText.name(in: text)
        return Int(digits).flatMap { $0 > 0 && "\($0)" == digits ? $0 : nil }
    }

    private func require(number text: String, _ broker: Broker) async throws -> Target {
        guard let number = Self.number(in: text) else {
            throw ValidationError("\(text.shown) is not a booking number.")
        }
        let found = try await broker.withClient { client throws(ClientError) in
            try await Self.find(number: number, client, broker)?.target
        }
        guard let found else { throw broker.report(.notFound("No booking has the number \(number).")) }
        return found
    }

    /// Looks up a booking by its number. It uses `query.trip`, because publishers may not send `query.find`.
    /// - Returns: the booking, and whether any request id consists of digits. Services up to release 1.0 omit that
    ///   flag.
    private static func find(
        number: Int, _ client: BookingClient, _ broker: Broker
    ) async throws(ClientError) -> (target: Target, hasNumericIDs: Bool?)? {
        var query = TripQuery(bookingNumber: number)
        query.withNumericIDs = true
        guard case .answered(let trip) = try await client.trip(query, of: broker.publisher, timeout: broker.timeout),
            let booking = trip.bookings.first(where: { $0.number == number })
        else { return nil }
        return (Target(id: booking.id, byNumber: BookingSummary(booking)), trip.hasNumericIDs)
    }

    private static func isUnknown(id: String, _ client: BookingClient, _ broker: Broker) async -> Bool {
        guard case .failure(let problem) = await broker.queries(on: client).ask(BookingQuery(requestID: id)) else {
            return false
        }
        return problem.code == .notFound || problem.code == .invalidRequest
    }
}

extension ConfirmationPrompt {
    /// Asks for confirmation if there are warnings, or if the booking was specified by its number, because a mistyped
    /// number selects a different booking.
    func confirm(_ action: String, _ target: BookingName.Target, despite warnings: [String], _ broker: Broker)
        throws(ExitCode)
    {
        let booking = target.byNumber.map { "booking \($0.numberAndName)" } ?? "this booking"
        try confirm("\(action) \(booking)?", despite: warnings, always: target.byNumber != nil, broker)
    }
}
