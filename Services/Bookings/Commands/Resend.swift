import ArgumentParser
import CarameloClient
import CarameloCommandLine
import CarameloContract

/// `bookings resend`
struct Resend: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Send a booking's current details to its current e-mail address.",
        discussion: "`bookings status ID` shows whether the mail server has accepted the mail.")

    @Argument(help: "The request's id; `bookings find` shows it.")
    var id: String
    @OptionGroup var consent: Consent
    @OptionGroup var broker: Broker

    func run() async throws {
        try broker.checkScope(of: BookingResend.routingKey)
        try await consent.check(id: id, before: "Mail", broker)
        try await broker.carryOut(BookingResend(requestID: id)) { queries in
            let booking = await queries.summary(ofID: id)
            Output.standard.line("\(booking?.title ?? "The booking") will be mailed again.")
            booking?.writeFacts()
        }
    }
}
