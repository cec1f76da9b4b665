import ArgumentParser
import CarameloContract

extension ConfirmationPrompt {
    /// Warns and asks for confirmation if a new address is probably undeliverable.
    func check(address: String, _ broker: Broker) throws(ExitCode) {
        guard let warning = Self.warning(aboutAddress: address) else { return }
        try confirm("Continue with this address?", despite: [warning], broker)
    }

    /// Returns a warning if the address is probably undeliverable; otherwise nil.
    static func warning(aboutAddress address: String) -> String? {
        let address = Text.trimmed(address)
        if AddressSyntax.isComplete(address) { return nil }
        return AddressSyntax.isUsable(address)
            ? "mail to the address '\(address)' is probably undeliverable: its domain is incomplete."
            : "mail to the address '\(address)' is undeliverable: it must be \(AddressSyntax.expectation)."
    }
}
