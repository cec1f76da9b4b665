import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory

/// The subcommand `bookings cancel`.
struct Cancel: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Cancel a booking. A pending booking is cancelled as soon as it is confirmed.",
        discussion: """
            A booking whose flight has departed is cancelled and refunded only with --force. To cancel a leg, or only \
            the part of a trip that has not been flown, use `bookings trip cancel`.
            """)

    @Argument(help: "The booking's number or request id; with --group, the group's id.")
    var booking: String
    @OptionGroup var naming: BookingName
    @Flag(help: "Cancel all bookings of a group.")
    var group = false
    @Flag(help: "Also cancel and refund bookings whose flight has departed; only for clerks and operators.")
    var force = false
    @OptionGroup var confirmation: ConfirmationPrompt
    @OptionGroup var broker: Broker

    func validate() throws {
        if group, naming.by != nil { throw ValidationError("Give either --group or --by.") }
    }

    func run() async throws {
        if group { return try await cancelGroup(booking) }
        let target = try await naming.resolve(booking, for: confirmation, broker)
        let id = target.id
        let lookup = try await broker.trip(TripQuery(requestID: id), before: RoutingKey.bookingCancel)
        try requireForce(if: lookup.trip?.objection(toRefunding: id))
        try confirmation.confirm(
            "Cancel", target, despite: lookup.warnings { $0.warnings(aboutCancelling: id) }, broker)
        try await broker.execute(BookingCancel(requestID: id, force: force ? true : nil), advice: advice) { queries in
            let booking = await queries.summary(ofID: id)
            let proviso = booking?.outcome?.status == .cancelled ? "" : ", or will be as soon as it is confirmed"
            Output.standard.line("\(booking?.title ?? "The booking") is cancelled\(proviso).")
            booking?.writeFacts()
        }
    }

    private func cancelGroup(_ id: String) async throws {
        let lookup = try await broker.trip(TripQuery(groupID: id), before: RoutingKey.bookingGroupCancel)
        try requireForce(if: lookup.trip?.objection(toRefunding: nil))
        try await broker.execute(GroupCancel(groupID: id, force: force ? true : nil), advice: advice) { queries in
            Output.standard.line("The group is cancelled, or will be as soon as it is confirmed.")
            guard case .success(let members) = await queries.members(ofGroup: id), !members.isEmpty else { return }
            BookingSummary.table(of: await queries.summaries(of: members)).write(to: .standard, indent: 4)
        }
    }

    /// Refuses flown bookings before the user is asked, and names them, which the refusal of booking-intake does not.
    private func requireForce(if objection: String?) throws(ExitCode) {
        guard !force, let objection else { return }
        throw broker.report(TripProblem(code: .flightDeparted, message: "\(Self.needsForce) \(objection)"))
    }

    private static let needsForce = "A flown booking is refunded only if a clerk or an operator adds --force."

    private var advice: [CommandReply.Code: String] {
        [.flightDeparted: force ? "A publisher can't cancel a flown booking, even with --force." : Self.needsForce]
    }
}
