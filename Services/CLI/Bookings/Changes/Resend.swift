import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloHistory

/// The subcommand `bookings resend`.
struct Resend: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Send a booking's current details to its current e-mail address.",
        discussion: "`bookings status` shows whether the mail server has accepted the mail.")

    @Argument(help: BookingName.help)
    var booking: String
    @OptionGroup var naming: BookingName
    @OptionGroup var confirmation: ConfirmationPrompt
    @OptionGroup var broker: Broker

    func run() async throws {
        try broker.checkScope(of: BookingResend.routingKey)
        let target = try await naming.resolve(booking, for: confirmation, broker)
        let id = target.id
        if let refusal = try await broker.withClient({ await broker.queries(on: $0).refusal(ofResending: id) }) {
            ConfirmationPrompt.warn([target.warning].compactMap(\.self))
            throw broker.refuse(refusal)
        }
        try confirmation.confirm("Resend", target, broker)
        try await broker.execute(BookingResend(requestID: id)) { queries in
            let summary = await queries.summary(ofID: id)
            Output.standard.line("\(summary?.title ?? "The booking"): the mail is queued.")
            summary?.writeFacts()
        }
    }
}
