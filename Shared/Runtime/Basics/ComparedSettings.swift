import CarameloContract
import CarameloLocking

/// The settings that change a service's results, with this replica's effective values. Health replies contain them, so
/// that the health check can name a replica with another value. A setting that is not listed here is never revealed.
package final class ComparedSettings: Sendable {
    /// The numbers, flags and names that are reported as they are.
    private static let plain: Set = [
        "REPORT_TIME_ZONE", "FAST_RETRY", "LOYALTY_POINT_AMOUNT", "REQUIRE_FLIGHT",
        "HOLD_MAX_SECONDS", "HOLD_MAX_SEATS", "BROKER_FAILOVER_SECONDS", "CANDY_MAX_AGE", "CANDIES_PER_CHILD",
        "CANDY_COST", "MAIL_HOURLY_LIMIT", "MAIL_TEST_BOOKINGS", "NOTIFY_LOCALE", "NOTIFY_TIME_ZONE",
        "DEAD_LETTER_RETENTION",
    ]
    /// The texts of mails, which can be long, and are therefore reported as fingerprints.
    private static let fingerprinted: Set = [
        "MAIL_FROM", "MAIL_CONTACT", "MAIL_FOOTER", "MAIL_FOOTER_ES", "MAIL_FOOTER_EN", "MAIL_COMMENT_URL",
    ]

    private let recorded = Locked<[String: String]>([:])

    /// The values by variable.
    var values: [String: String] { recorded.withLock { $0 } }

    /// Records a value if its variable is compared.
    func record(_ variable: String, _ value: String) {
        if Self.plain.contains(variable) {
            recorded.withLock { $0[variable] = value }
        } else if Self.fingerprinted.contains(variable) {
            recorded.withLock { $0[variable] = Self.fingerprint(of: value) }
        }
    }

    /// A short text that is equal for equal values. The hash is not cryptographic, so never pass a secret.
    package static func fingerprint(of value: String) -> String {
        ServiceHealth.fingerprintPrefix + String(ContentHash(of: [Array(value.utf8)]).bits, radix: 16)
    }
}
