import CarameloContract
import CarameloLocking
import CarameloRuntime
import Synchronization

/// Keeps a replica from publishing `CANDY_COST`, which is in its own currency, for a booking in another currency.
final class CandyCurrency: Sendable {
    private struct WrongCurrency: Error, CustomStringConvertible {
        let description: String
    }

    private let mismatch: CurrencyMismatch
    /// The currency of the latest checkpoint.
    private let installationCurrency = Locked<Currency?>(nil)
    private let hasRefused = Atomic(false)

    init(_ mismatch: CurrencyMismatch) { self.mismatch = mismatch }

    var own: Currency { mismatch.own }

    /// - Returns: whether the checkpoint has this replica's currency.
    /// - Throws: as ``checkSetting()`` once a booking was refused, because the next replica needs the checkpoints too.
    func recordCurrency(of checkpoint: FiguresCheckpoint) throws -> Bool {
        installationCurrency.withLock { $0 = Currency(known: checkpoint.currency) }
        if mismatch.check(checkpoint.currency) { return true }
        // An old checkpoint may come from a database that has been replaced, and must not block the newer checkpoints.
        let isRecent = checkpoint.madeAt > Timestamp.now.advanced(bySeconds: -60)
        if isRecent, hasRefused.load(ordering: .relaxed) { try checkSetting() }
        return false
    }

    /// Fails like an unavailable server, so that the replica stops consuming if another replica can take over. Setting
    /// messages aside is not enough, because the broker keeps choosing the consumer with the highest priority.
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
        // Only a checkpoint shows whether the setting or the message is wrong.
        guard let found = installationCurrency.withLock({ $0 }) else { return .setAside }
        try checkSetting()
        let detail = "the booking \(foreign.bookingNumber) is not in the installation's currency, \(found)"
        return Disposition(failure: Unreadable(.unexpectedFields, detail))
    }
}
