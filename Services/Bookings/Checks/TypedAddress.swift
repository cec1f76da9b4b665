import ArgumentParser
import CarameloContract

extension Consent {
    /// Warns if mail is unlikely to reach a new address, and asks.
    func check(address: String, _ broker: Broker) throws(ExitCode) {
        let address = Text.trimmed(address)
        if AddressSyntax.isComplete(address) { return }
        let warning =
            AddressSyntax.isUsable(address)
            ? "mail to the address '\(address)' is probably undeliverable: its domain is incomplete."
            : "mail to the address '\(address)' is undeliverable: it must be \(AddressSyntax.expectation)."
        try require("Continue with this address?", despite: [warning], broker)
    }
}
