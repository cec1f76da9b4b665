import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory

/// `bookings cancel`
struct Cancel: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Cancel a booking. A pending booking is cancelled as soon as it is confirmed.",
        discussion: "To cancel a leg, or only the part of a trip that has not been flown, use `bookings trip cancel`.")

    @Argument(help: "The request's id, which `bookings find` shows; with --group, the group's id.")
    var id: String
    @Flag(help: "Cancel all bookings of a group.")
    var group = false
    @OptionGroup var consent: Consent
    @OptionGroup var broker: Broker

    func run() async throws {
        if group { return try await cancelGroup() }
        try await consent.check(id: id, before: "Cancel", broker)
        try await consent.check(TripQuery(requestID: id), "Cancel this booking all the same?", broker) {
            $0.warnings(aboutCancelling: id)
        }
        try await broker.carryOut(BookingCancel(requestID: id)) { queries in
            let booking = await queries.summary(ofID: id)
            let proviso = booking?.outcome?.status == .cancelled ? "" : ", or will be as soon as it is confirmed"
            Output.standard.line("\(booking?.title ?? "The booking") is cancelled\(proviso).")
            booking?.writeFacts()
        }
    }

    private func cancelGroup() async throws {
        try await consent.check(TripQuery(groupID: id), "Cancel the whole group all the same?", broker) {
            $0.warnings(aboutRefunding: $0.confirmed)
        }
        try await broker.carryOut(GroupCancel(groupID: id)) { queries in
            Output.standard.line("The group is cancelled, or will be as soon as it is confirmed.")
            guard case .success(let members) = await queries.members(ofGroup: id), !members.isEmpty else { return }
            BookingSummary.table(of: await queries.summaries(of: members)).write(to: .standard, indent: 4)
        }
    }
}
