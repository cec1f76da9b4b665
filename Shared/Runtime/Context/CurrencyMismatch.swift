import CarameloContract
import CarameloLocking
import Logging

/// Compares the service's `CURRENCY` with the currency in booking-intake's messages, and logs a difference.
package final class CurrencyMismatch: Sendable {
    /// The currency in the service's settings.
    package let own: Currency
    private let logger: Logger
    /// The currency that was logged last. A difference is logged once, not for each message.
    private let logged = Locked<Currency?>(nil)

    package convenience init(_ service: ServiceContext) {
        self.init(own: service.settings.currency, logger: service.logger)
    }

    package init(own: Currency, logger: Logger) {
        self.own = own
        self.logger = logger
    }

    /// Returns whether a message's currency equals the service's currency, and logs an error if it does not.
    /// - Parameter code: `nil` in a waiting message from release 0.5 or earlier, which means COP.
    @discardableResult
    package func check(_ code: String?) -> Bool {
        let found = Currency(known: code)
        if found == own { return true }
        let isNew = logged.withLock { logged in
            defer { logged = found }
            return logged != found
        }
        if isNew { logger.error("\(Self.describe(own: own, installation: found))") }
        return false
    }

    /// Describes the mismatch and how to correct it, for logs and error replies.
    package static func describe(own: Currency, installation: Currency) -> String {
        "\(Currency.variable) is \(own) in this service, but the installation's currency is \(installation); "
            + "set \(Currency.variable)=\(installation) and restart the service"
    }
}
