/// Reads the `language` of a passenger's mails.
package enum PassengerLanguage {
    /// Stands for the installation's language in a request or a change. It is stored as no language.
    package static let ofInstallation = ""

    /// The ``code(of:)`` of a tag, ``ofInstallation`` for a tag of another language, and nil for any other text.
    package static func stored(for tag: String) -> String? {
        let parts = Text.trimmed(tag).split(omittingEmptySubsequences: false) { $0 == "-" || $0 == "_" }
        let isWellFormed =
            2...3 ~= parts[0].count && parts[0].allSatisfy(\.isLetter)
            && parts.allSatisfy { 1...8 ~= $0.count && $0.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber) } }
        return isWellFormed ? code(of: tag) ?? ofInstallation : nil
    }

    /// `es` or `en` for a language tag such as `en-US` or `es_CO`; nil for any other language.
    package static func code(of tag: String) -> String? {
        let code = Text.trimmed(tag).prefix { $0 != "-" && $0 != "_" }.lowercased()
        return ["es", "en"].contains(code) ? code : nil
    }
}
