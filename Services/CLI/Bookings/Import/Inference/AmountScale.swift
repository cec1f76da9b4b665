import ArgumentParser
import CarameloContract
import CarameloLanguages

/// The unit in which a file states its amounts.
enum AmountScale: String, CaseIterable, Sendable {
    case hundredths, units, thousands, millions
    /// The same as ``units``, but only in an installation whose currency is a peso.
    case pesos

    /// Whole units of the installation's currency.
    static var whole: AmountScale { Installation.currency == .cop ? .pesos : .units }

    var isWhole: Bool { factor == 100 }

    /// The name of the unit, for messages.
    var name: String { isWhole ? Installation.currency.name : rawValue }

    /// The value of one unit in hundredths of the currency.
    var factor: Int {
        switch self {
        case .hundredths: 1
        case .units, .pesos: 100
        case .thousands: 100_000
        case .millions: 100_000_000
        }
    }
}

extension AmountScale: ExpressibleByArgument {
    /// The help lists the values that every installation accepts.
    static var allValueStrings: [String] { allCases.filter { $0 != .pesos }.map(\.rawValue) }
}
