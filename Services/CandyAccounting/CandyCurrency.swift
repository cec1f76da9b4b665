import CarameloContract
import CarameloLocking
import CarameloRuntime
import Synchronization

/// Prevents a replica from publishing a candy cost in the wrong currency. `CANDY_COST` is an amount in the replica's
/// own `CURRENCY`, so it does not apply to a booking in another currency.
final class CandyCurrency: Sendable {
    private struct WrongCurrency: Error, CustomStringConvertible {
        let description: String
    }

    private let mismatch: CurrencyMismatch
    /// The currency of the latest checkpoint.
    private let installationCurrency = Locked<Currency?>(nil)
    /// Whether this replica has received a confirmed booking in another currency.
    private let hasRefused = Atomic(false)

    init(_ mismatch: CurrencyMismatch) { self.mismatch = mismatch }

    /// The currency in this replica's settings.
    var own: Currency { mismatch.own }

    /// Records the checkpoint's currency as the installation's currency.
    /// - Returns: whether the checkpoint has this replica's currency.
    /// - Throws: the error of ``checkSetting()``, if this replica has already refused a booking. The replica that takes
    ///   over the bookings must then receive the checkpoints too.
    func recordCurrency(of checkpoint: FiguresCheckpoint) throws -> Bool {
        installationCurrency.withLock { $0 = Currency(known: checkpoint.currency) }
        if mismatch.check(checkpoint.currency) { return true }
        // An old checkpoint may come from a database that has since been replaced, so it must not block newer
        // checkpoints.
        let isRecent = checkpoint.madeAt > Timestamp.now.advanced(bySeconds: -60)
        if isRecent, hasRefused.load(ordering: .relaxed) { try checkSetting() }
        return false
    }

    /// Throws `DependencyUnavailable` if the installation's currency differs from this replica's currency. The replica
    /// then stops consuming if another replica can take over. Setting messages aside would not be enough, because the
    /// broker would keep delivering them to the consumer with the highest priority.
    func checkSetting() throws {
        guard let found = installationCurrency.withLock({ $0 }), found != own else { return }
        let problem = WrongCurrency(description: CurrencyMismatch.describe(own: own, installation: found))
        throw DependencyUnavailable("the cost of candies", problem)
    }

    /// The disposition for a message with a confirmed booking in another currency; nil if there is no such booking.
    func refusal(of outcomes: [BookingOutcome]) throws -> Disposition? {
        let foreign = outcomes.first { $0.status == .confirmed && Currency(known: $0.currency) != own }
        guard let foreign else { return nil }
        hasRefused.store(true, ordering: .relaxed)
        // Until a checkpoint has arrived, it is unknown whether the setting or the message is wrong.
        guard let found = installationCurrency.withLock({ $0 }) else { return .setAside }
        try checkSetting()
        let detail = "the booking \(foreign.bookingNumber) is not in the installation's currency, \(found)"
        return Disposition(failure: Unreadable(.unexpectedFields, detail))
    }
}
