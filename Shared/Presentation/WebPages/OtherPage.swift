import CarameloLanguages
import CarameloRuntime

/// The pages of other services that a menu can link to. Only the operator knows their public addresses.
package enum OtherPage: String {
    case statistics = "FIGURES_PAGE_URL"
    case letters = "LETTERS_PAGE_URL"

    /// The menu entry for the page; empty if the setting is not set.
    package func link(_ settings: Settings) throws(ConfigurationError) -> [(name: LocalizedText, path: String)] {
        let address = settings.text(rawValue, default: "")
        if address.isEmpty { return [] }
        guard address.hasPrefix("http://") || address.hasPrefix("https://") else {
            throw ConfigurationError(rawValue, "must be an address like https://caramelo.example.com/")
        }
        return [
            (
                self == .statistics
                    ? LocalizedText("Statistics", "Estadísticas") : LocalizedText("Dead letters", "Mensajes fallidos"),
                address
            )
        ]
    }
}
