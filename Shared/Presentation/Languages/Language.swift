/// A language for reports, pages and the assistant's answers.
package enum Language: String, Sendable, CaseIterable {
    case english = "en"
    case spanish = "es"
}

/// A text in English and in Spanish. A string literal is used for both languages.
package struct LocalizedText: Sendable, Equatable, ExpressibleByStringLiteral {
    private let english: String
    private let spanish: String

    package init(_ english: String, _ spanish: String) {
        self.english = english
        self.spanish = spanish
    }

    package init(stringLiteral text: String) {
        english = text
        spanish = text
    }

    package static func + (left: LocalizedText, right: LocalizedText) -> LocalizedText {
        LocalizedText(left.english + right.english, left.spanish + right.spanish)
    }

    package func callAsFunction(in language: Language) -> String { language == .spanish ? spanish : english }
}
