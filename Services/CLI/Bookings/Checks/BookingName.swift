import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory
import CarameloLanguages

/// Decides whether a command's argument is a booking's number or its request id.
///
/// A request id always takes precedence, and is the only meaning with `--json`. Otherwise ``BookingNumber`` decides.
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
                + "but in a script or without a question only if no request or group id consists of digits, "
                + "and never with --json.",
            valueName: "kind"))
    var by: Kind?

    func resolve(_ text: String, actsUnasked: Bool, _ broker: Broker) async throws -> Target {
        if by == .number { return try await require(number: text, broker) }
        guard by == nil, !broker.json, let number = BookingNumber.read(text) else { return Target(id: text) }
        return try await broker.withClient { client throws(ClientError) in
            guard let found = try? await Self.find(number: number, client, broker) else { return Target(id: text) }
            if found.trip.hasNumericIDs == false { return found.target }
            guard await Self.isUnknown(BookingQuery(requestID: text), client, broker) else { return Target(id: text) }
            if BookingNumber.isMeant(in: found.trip, actsUnasked: actsUnasked, broker),
                await Self.isUnknown(TripQuery(groupID: text), client, broker)
            {
                return found.target
            }
            ConfirmationPrompt.warn([BookingNumber.advice(on: text)])
            return Target(id: text)
        }
    }

    /// Resolves the argument of a command that acts on the booking, and warns if it could also mean another booking.
    /// - Parameter confirmsNumber: whether the command asks before it acts on a booking that was named by its number.
    func resolve(
        _ text: String, before action: String, confirmsNumber: Bool = true, _ confirmation: ConfirmationPrompt,
        _ broker: Broker
    ) async throws -> Target {
        let target = try await resolve(text, actsUnasked: confirmation.yes || !confirmsNumber, broker)
        if by == nil, target.byNumber == nil { try await confirmation.check(id: text, before: action, broker) }
        return target
    }

    private func require(number text: String, _ broker: Broker) async throws -> Target {
        guard let number = BookingNumber.read(text) else {
            throw ValidationError("\(text.shown) is not a booking number.")
        }
        let found = try await broker.withClient { client throws(ClientError) in
            try await Self.find(number: number, client, broker)?.target
        }
        guard let found else { throw broker.report(.notFound("No booking has the number \(number).")) }
        return found
    }

    private static func find(
        number: Int, _ client: BookingClient, _ broker: Broker
    ) async throws(ClientError) -> (target: Target, trip: TripBookings)? {
        let query = BookingNumber.query(number)
        guard case .answered(let trip) = try await client.trip(query, of: broker.publisher, timeout: broker.timeout),
            let booking = trip.bookings.first(where: { $0.number == number })
        else { return nil }
        return (Target(id: booking.id, byNumber: BookingSummary(booking)), trip)
    }

    private static func isUnknown(_ query: some Answerable, _ client: BookingClient, _ broker: Broker) async -> Bool {
        guard case .failure(let problem) = await broker.queries(on: client).ask(query) else {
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
