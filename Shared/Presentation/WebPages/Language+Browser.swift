import CarameloLanguages

extension Language {
    /// The language's name in the language itself.
    var ownName: String { self == .english ? "English" : "Español" }

    /// The cookie with the language that a visitor has chosen.
    static let cookie = "caramelo-language"

    /// The browser's most preferred language among `languages`; nil if it accepts none of them.
    /// - Parameter header: `Accept-Language`, such as `es-CO,es;q=0.9,en;q=0.8`. Browsers list the preferred one first.
    package static func preferred(in header: String, of languages: [Language]) -> Language? {
        header.split(separator: ",").lazy.compactMap { part in
            let code = part.drop { $0 == " " }.prefix(2).lowercased()
            return languages.first { $0.rawValue == code }
        }.first
    }
}
