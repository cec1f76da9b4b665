import ArgumentParser
import CarameloContract
import CarameloLanguages

/// An amount that the user has typed as an option's value. Its meaning may depend on the installation's currency.
struct TypedAmount: ExpressibleByArgument {
    private let text: String
    /// The value, if the text means the same in every currency.
    private let plainValue: Int?

    /// Refuses a text that is not an amount in any currency.
    init?(argument: String) {
        let (before, number, after) = Currency.parts(of: argument)
        let marks = [before, after == "." ? "" : after].filter { !$0.isEmpty }
        // The number is checked as Colombian pesos, because that currency accepts the most notations.
        guard marks.allSatisfy(Currency.isMark), let value = Currency.cop.read(typed: number) else { return nil }
        text = argument
        plainValue = marks.isEmpty && Currency(known: "USD").read(typed: argument) == value ? value : nil
    }

    /// Returns the amount in hundredths. The installation's currency is queried only if the result depends on it.
    func hundredths(of option: String, _ broker: Broker) async throws -> Int {
        if let plainValue { return plainValue }
        if !Installation.current.isKnown {
            _ = try await broker.requireDestinations(
                for: "the currency", advice: "Write \(option) without a currency and without thousands separators.")
        }
        let currency = Installation.currency
        do {
            return try currency.amount(text, from: .option)
        } catch {
            throw ValidationError("\(option) \(text.shown) \(currency.describe(error).printable).")
        }
    }
}
