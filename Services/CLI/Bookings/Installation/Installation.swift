import CarameloClient
import CarameloCommandLine
import CarameloContract
import CarameloLanguages
import CarameloLocking
import CarameloTime

/// What the command has learned about the installation: its currency and its time zone.
///
/// A command asks only if it reads or shows an amount or a time. Until an answer arrives, the defaults apply.
final class Installation: Sendable {
    private struct State {
        var currency: Currency?
        var timeZone: String?
        var hasQueryFailed = false
        var printedNotes: Set<String> = []
    }

    /// A process talks to one installation. A test binds its own instance.
    @TaskLocal static var current = Installation()

    private let state = Locked(State())

    /// Whether the installation has answered.
    var isKnown: Bool { state.withLock { $0.timeZone != nil } }

    /// Whether the command has asked in vain.
    var hasQueryFailed: Bool { state.withLock { $0.hasQueryFailed && $0.timeZone == nil } }

    /// The name of the installation's time zone.
    var timeZone: String { state.withLock { $0.timeZone } ?? LocalClock.defaultName }

    /// The currency in which amounts are read.
    static var currency: Currency { current.state.withLock { $0.currency } ?? .cop }

    /// The replies of releases up to 0.5 have neither field.
    func adopt(_ list: DestinationList) {
        state.withLock {
            $0.currency = Currency(known: list.currency)
            $0.timeZone = list.timeZone ?? LocalClock.defaultName
        }
    }

    /// Takes the currency from another source than `query.destinations`.
    func adopt(_ currency: Currency) { state.withLock { $0.currency = currency } }

    func recordMissingReply() { state.withLock { $0.hasQueryFailed = true } }

    /// Prints a note, but only once.
    func printOnce(_ text: String) {
        if state.withLock({ $0.printedNotes.insert(text).inserted }) { Output.error.line("bookings: \(text)") }
    }

    /// An amount for people. It has no currency if the installation has not answered.
    static func amount(_ hundredths: Int) -> String {
        guard current.state.withLock({ $0.hasQueryFailed && $0.currency == nil }) else {
            return currency.write(hundredths)
        }
        current.printOnce("booking-intake has not answered, so amounts are shown without their currency.")
        return currency.number(hundredths)
    }
}
