/// Reads the `language` of a passenger's mails.
package enum PassengerLanguage {
    /// `es` or `en` for a language tag such as `en-US` or `es_CO`; nil for any other language.
    package static func code(of tag: String) -> String? {
        let code = Text.trimmed(tag).prefix { $0 != "-" && $0 != "_" }.lowercased()
        return ["es", "en"].contains(code) ? code : nil
    }
}
