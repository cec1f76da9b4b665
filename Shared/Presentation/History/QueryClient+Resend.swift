import CarameloClient
import CarameloContract

extension QueryClient {
    /// Returns the refusal of a person's `booking.resend` for a booking that is unknown or pending; nil for any other
    /// booking, or if the query fails. The command itself would wait for such a booking.
    package func refusal(ofResending requestID: String) async -> CommandReply? {
        switch await ask(BookingQuery(requestID: requestID)) {
        case .success(.pending): .failed(.notConfirmed, "the booking is still pending")
        case .failure(.rejected(let reply)) where reply.code == .notFound: reply
        default: nil
        }
    }
}
