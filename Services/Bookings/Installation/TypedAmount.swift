import ArgumentParser
import CarameloCommandLine
import CarameloContract

/// An amount as people type it into an option.
struct TypedAmount: ExpressibleByArgument {
    private let text: String
    /// The value, if the text means the same in every currency.
    private let plainValue: Int?

    /// Refuses a text that is not an amount in any currency.
    init?(argument: String) {
        let marks = Currency.marks(around: argument)
        // Pesos allow the most notations.
        guard marks.allSatisfy(Currency.isMark),
            let value = Currency.cop.read(typed: Currency.parts(of: argument).number)
        else { return nil }
        text = argument
        plainValue = marks.isEmpty && Currency(known: "USD").read(typed: argument) == value ? value : nil
    }

    /// The amount in hundredths. The installation is asked for its currency only if the result depends on it.
    func hundredths(of option: String, _ broker: Broker) async throws -> Int {
        if let plainValue { return plainValue }
        if !Installation.current.isKnown {
            _ = try await broker.requireDestinations(
                for: "the currency", advice: "Write \(option) without a currency and without thousands separators.")
        }
        let currency = Installation.currency
        if let value = currency.read(typed: text) { return value }
        let problem = currency.problem(ofAmount: text) ?? "is not an amount in \(currency.name)"
        throw ValidationError("\(option) \(text.shown) \(problem).")
    }
}
