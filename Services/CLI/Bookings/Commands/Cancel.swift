import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory

/// The subcommand `bookings cancel`.
struct Cancel: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Cancel a booking. A pending booking is cancelled as soon as it is confirmed.",
        discussion: "To cancel a leg, or only the part of a trip that has not been flown, use `bookings trip cancel`.")

    @Argument(help: "The booking's number or request id; with --group, the group's id.")
    var booking: String
    @OptionGroup var naming: BookingName
    @Flag(help: "Cancel all bookings of a group.")
    var group = false
    @OptionGroup var confirmation: ConfirmationPrompt
    @OptionGroup var broker: Broker

    func validate() throws {
        if group, naming.by != nil { throw ValidationError("Give either --group or --by.") }
    }

    func run() async throws {
        if group { return try await cancelGroup(booking) }
        let target = try await naming.resolve(booking, before: "Cancel", confirmation, broker)
        let id = target.id
        let warnings = try await broker.warnings(about: TripQuery(requestID: id)) { $0.warnings(aboutCancelling: id) }
        try confirmation.confirm("Cancel", target, despite: warnings, broker)
        try await broker.execute(BookingCancel(requestID: id)) { queries in
            let booking = await queries.summary(ofID: id)
            let proviso = booking?.outcome?.status == .cancelled ? "" : ", or will be as soon as it is confirmed"
            Output.standard.line("\(booking?.title ?? "The booking") is cancelled\(proviso).")
            booking?.writeFacts()
        }
    }

    private func cancelGroup(_ id: String) async throws {
        let warnings = try await broker.warnings(about: TripQuery(groupID: id)) {
            $0.warnings(aboutRefunding: $0.confirmed)
        }
        try confirmation.confirm("Cancel the whole group?", despite: warnings, broker)
        try await broker.execute(GroupCancel(groupID: id)) { queries in
            Output.standard.line("The group is cancelled, or will be as soon as it is confirmed.")
            guard case .success(let members) = await queries.members(ofGroup: id), !members.isEmpty else { return }
            BookingSummary.table(of: await queries.summaries(of: members)).write(to: .standard, indent: 4)
        }
    }
}
