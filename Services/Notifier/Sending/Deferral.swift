import CarameloAMQP
import CarameloRuntime

/// Why a mail is retried. The retry carries the cause as its error, so that every replica knows the mail's past.
enum Deferral: String {
    case server = "the mail server deferred the mail:"
    case hourlyLimit = "the address has reached its limit of"

    /// The error of a retry with this cause.
    func error(_ detail: String) -> String { "\(rawValue) \(detail)" }

    /// The detail of the last or the first failure of a message, if that failure had this cause.
    func detail(in delivery: Delivery) -> String? {
        guard delivery.isFromDefaultExchange else { return nil }
        let errors = [FailureHeader.lastError, FailureHeader.firstError].compactMap {
            delivery.message.headers[$0]?.text
        }
        return errors.first { $0.hasPrefix(rawValue) }.map { String($0.dropFirst(rawValue.count + 1)) }
    }
}
