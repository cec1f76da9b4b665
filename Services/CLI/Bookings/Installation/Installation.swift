import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloLocking
import CarameloTime

/// Caches the installation's currency and time zone, which booking-intake reports.
///
/// A command queries them only if it reads or shows an amount or a time. Until a reply arrives, the defaults apply.
final class Installation: Sendable {
    private struct State {
        var currency: Currency?
        var timeZone: String?
        var isKnown = false
        var hasQueryFailed = false
        var printedNotes: Set<String> = []
    }

    /// A process talks to one installation. A test binds its own instance.
    @TaskLocal static var current = Installation()

    private let state = Locked(State())

    /// Whether a reply has supplied the currency and the time zone.
    var isKnown: Bool { state.withLock { $0.isKnown } }

    /// Whether a query has failed, and none has succeeded.
    var hasQueryFailed: Bool { state.withLock { $0.hasQueryFailed && !$0.isKnown } }

    /// The name of the installation's time zone.
    var timeZone: String { state.withLock { $0.timeZone } ?? LocalClock.defaultName }

    /// Whether ``timeZone`` is the installation's local time; see `LocalClock.isChosen`.
    var hasChosenZone: Bool {
        state.withLock { $0.timeZone != nil || LocalClock.isDefaultLocal(with: $0.currency ?? .cop) }
    }

    /// The currency in which amounts are read.
    static var currency: Currency { current.state.withLock { $0.currency } ?? .cop }

    /// Takes the currency and the time zone from a reply.
    func adopt(_ list: DestinationList) {
        state.withLock {
            $0.currency = Currency(known: list.currency)
            $0.timeZone = list.timeZone
            $0.isKnown = true
        }
    }

    /// Sets the currency from a source other than `query.destinations`.
    func adopt(_ currency: Currency) { state.withLock { $0.currency = currency } }

    func recordMissingReply() { state.withLock { $0.hasQueryFailed = true } }

    /// Prints a note to standard error, unless the same note has already been printed.
    func printOnce(_ text: String) {
        if state.withLock({ $0.printedNotes.insert(text).inserted }) { Output.error.line("bookings: \(text)") }
    }

    /// Formats an amount for display. The currency is omitted if the query for it has failed.
    static func amount(_ hundredths: Int) -> String {
        guard current.state.withLock({ $0.hasQueryFailed && $0.currency == nil }) else {
            return currency.write(hundredths)
        }
        current.printOnce("booking-intake has not answered, so amounts are shown without their currency.")
        return currency.number(hundredths)
    }
}
