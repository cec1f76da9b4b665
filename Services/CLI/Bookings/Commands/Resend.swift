import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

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
        let id = try await naming.resolve(booking, before: "Resend", confirmsNumber: false, confirmation, broker).id
        try await broker.execute(BookingResend(requestID: id)) { queries in
            let summary = await queries.summary(ofID: id)
            Output.standard.line("\(summary?.title ?? "The booking") will be mailed again.")
            summary?.writeFacts()
        }
    }
}
