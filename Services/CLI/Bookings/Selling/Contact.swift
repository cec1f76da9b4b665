import ArgumentParser
import CarameloContract

/// The contact options that `request` and `change` share.
struct Contact: ParsableArguments {
    @Option(help: "The passenger's phone number.")
    var phone: String?
    @Option(help: "The language of the passenger's mails: es or en.")
    var language: String?

    /// Whether the contract accepts a phone number.
    static func isValid(phone: String) -> Bool {
        (try? BookingChange.read(JSON.encode(["request_id": "-", "phone": phone]))) != nil
    }

    /// Is stricter than the services, which read an empty value as absent, and another language as the installation's.
    func validate() throws {
        if let phone, !Self.isValid(phone: phone) { throw ValidationError("--phone must have 1 to 32 characters.") }
        if let language, PassengerLanguage.code(of: language) == nil {
            throw ValidationError("--language must be es or en.")
        }
    }
}
